package io.e3fx.app.ui;

import atlantafx.base.controls.CustomTextField;
import atlantafx.base.theme.Styles;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Control;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

/**
 * Creates the controls of one feature, deriving each control's ID and texts from its name. For example, the control
 * {@code keep} of the feature {@code leases} gets the ID {@code leases-keep}. Its label or accessible name has the
 * bundle key {@code leases.keep}. Its optional tooltip has the key {@code leases.keep.tooltip}.
 */
public record Controls(Texts texts, String feature) {

    public String text(String name, Object... arguments) {
        return texts.get(feature + "." + name, arguments);
    }

    /** Sets the node's ID, without a label or tooltip. */
    public <N extends Node> N id(String name, N node) {
        node.setId((feature + "-" + name).replace('.', '-'));
        return node;
    }

    /**
     * Sets a control's ID and its label or accessible name. Also sets its tooltip and prompt text, if the bundle has
     * {@code NAME.tooltip} and {@code NAME.prompt}.
     */
    public <C extends Control> C named(String name, C control, String... styleClasses) {
        if (control instanceof Labeled labeled) {
            labeled.setText(text(name));
            labeled.setMnemonicParsing(false);
            labeled.setMinWidth(Control.USE_PREF_SIZE);
        } else {
            control.setAccessibleText(text(name));
        }
        if (control instanceof TextInputControl input && texts.has(feature + "." + name + ".prompt")) {
            input.setPromptText(text(name + ".prompt"));
        }
        if (texts.has(feature + "." + name + ".tooltip")) {
            control.setTooltip(new Tooltip(text(name + ".tooltip")));
        }
        control.getStyleClass().addAll(styleClasses);
        return id(name, control);
    }

    public Button button(String name, Icon icon, Runnable action, String... styleClasses) {
        return named(name, Nodes.button(icon, "", action, styleClasses), Styles.SMALL);
    }

    public Button button(String name, Runnable action, String... styleClasses) {
        return named(name, Nodes.button("", action, styleClasses), Styles.SMALL);
    }

    public Button iconButton(String name, Icon icon, Runnable action) {
        return id(name, Nodes.iconButton(icon, text(name), action, Styles.SMALL));
    }

    /** Creates an icon button whose name ends with its shortcut. {@code keys} are those of Linux. */
    public Button iconButton(String name, String keys, Icon icon, Runnable action) {
        return id(name, Nodes.iconButton(icon, Shortcuts.label(texts, text(name), keys), action, Styles.SMALL));
    }

    /** Puts a label above the input. {@code name} determines the label's text and the input's ID. */
    public VBox field(String name, Control input, String... styleClasses) {
        return RequestDialog.field(text(name), named(name, input, styleClasses));
    }

    public ToggleButton toggle(String name, BooleanProperty state) {
        ToggleButton toggle = named(name, new ToggleButton(), Styles.SMALL);
        toggle.selectedProperty().bindBidirectional(state);
        return toggle;
    }

    public CheckBox checkBox(String name, boolean isSelected) {
        CheckBox box = named(name, new CheckBox());
        box.setSelected(isSelected);
        return box;
    }

    /** A wrapping label for a status or an error, which takes no space while it is empty. */
    public Label label(String name, String... styleClasses) {
        Label label = id(name, Nodes.paragraph("", styleClasses));
        return Nodes.hiddenWhenEmpty(label);
    }

    public TextField input(String name, String prompt, String... styleClasses) {
        TextField field = named(name, new TextField(), styleClasses);
        field.setPromptText(prompt);
        return field;
    }

    /** A search field that Escape clears. */
    public TextField filter(String name) {
        CustomTextField field = named(name, new CustomTextField(), Styles.SMALL);
        field.setPromptText(text(name));
        field.setLeft(Icon.SEARCH.view());
        field.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ESCAPE && !field.getText().isEmpty()) {
                field.clear();
                press.consume();
            }
        });
        return field;
    }

    /**
     * Creates a drop-down list with the first value selected. Each value's label has the key {@code NAME.VALUE} in the
     * resource bundle.
     */
    public <T extends Enum<T>> ComboBox<T> choice(String name, List<T> values) {
        return choice(name, values, value -> text(name + "." + value.name()));
    }

    public <T> ComboBox<T> choice(String name, List<T> values, Function<T, String> label) {
        ComboBox<T> choice = named(name, new ComboBox<>(FXCollections.observableArrayList(values)));
        choice.setConverter(converter(label));
        choice.getSelectionModel().selectFirst();
        return choice;
    }

    /**
     * Creates a converter that supplies the labels of a drop-down list. It cannot parse text, so the list must not be
     * editable.
     */
    public static <T> StringConverter<T> converter(Function<T, String> label) {
        return new StringConverter<>() {
            @Override
            public String toString(T value) {
                return value == null ? "" : label.apply(value);
            }

            @Override
            public T fromString(String typed) {
                throw new UnsupportedOperationException("not editable");
            }
        };
    }

    /** Creates a list. On each update a cell is cleared, and {@code render} then fills it if it has an item. */
    public <T> ListView<T> list(String name, BiConsumer<Labeled, T> render) {
        ListView<T> list = named(name, new ListView<>());
        RowClicks.install(list, RowClicks::item, (_, _) -> {});
        redraw(list, render);
        return list;
    }

    /** Replaces all cells. {@link ListView#refresh} skips the spare ones, which then stay blank when the list grows. */
    public static <T> void redraw(ListView<T> list, BiConsumer<Labeled, T> render) {
        list.setCellFactory(_ -> new ListCell<>() {
            @Override
            protected void updateItem(T item, boolean isEmpty) {
                super.updateItem(item, isEmpty);
                setId(null);
                setText(null);
                setGraphic(null);
                setAccessibleText(null);
                if (!isEmpty && item != null) {
                    render.accept(this, item);
                }
            }
        });
    }

    /**
     * Creates a table. {@code title} is the bundle key of the table's accessible name, without the feature's prefix.
     */
    public <T> Table<T> table(String name, String title) {
        return id(name, named(title, new Table<>(this)));
    }
}
