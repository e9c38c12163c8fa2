package io.e3fx.app.ui.value;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.FindViewModel.Findings;
import io.e3fx.icons.Icon;
import javafx.beans.property.BooleanProperty;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The find and replace bar. Hidden until it is opened. */
final class FindBar extends VBox implements AutoCloseable {

    private final FindViewModel model;
    private final Texts texts;
    private final Runnable back;
    private final TextField query = new TextField();
    private final TextField replacement = new TextField();
    private final Label count = Nodes.label("", "find-count");
    private final HBox second;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * Creates a hidden bar.
     *
     * @param back returns the focus to the text
     */
    FindBar(FindViewModel model, Texts texts, Runnable back) {
        this.model = model;
        this.texts = texts;
        this.back = back;
        getStyleClass().add("find-bar");
        field(query, "find.query", "find-query");
        field(replacement, "find.replacement", "find-replacement");
        query.textProperty().bindBidirectional(model.queryProperty());
        replacement.textProperty().bindBidirectional(model.replacementProperty());
        count.setMinWidth(USE_PREF_SIZE);
        HBox first = new HBox(
                query,
                toggle("find.case", "find-case", model.matchesCaseProperty()),
                toggle("find.expression", "find-expression", model.expressionProperty()),
                count,
                small(Icon.CHEVRON_UP, "find.previous", model::previous),
                small(Icon.CHEVRON_DOWN, "find.next", model::next),
                small(Icon.CLOSE, "find.close", this::dismiss));
        Button one = button("find.replace", "find-replace", model::replace);
        Button all = button("find.replaceAll", "find-replace-all", model::replaceAll);
        second = new HBox(replacement, one, all);
        for (HBox row : new HBox[] {first, second}) {
            row.getStyleClass().add("find-row");
            row.setAlignment(Pos.CENTER_LEFT);
        }
        getChildren().addAll(first, second);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        query.setOnAction(_ -> model.next());
        replacement.setOnAction(_ -> model.replace());
        subscriptions.add(model.findingsProperty().subscribe(this::showFindings));
        Nodes.show(this, false);
    }

    /**
     * Opens the bar.
     *
     * @param withReplacement whether to show the replacement row
     */
    void prompt(boolean withReplacement) {
        Nodes.show(second, withReplacement);
        Nodes.show(this, true);
        model.open();
        query.requestFocus();
        query.selectAll();
    }

    /** Hides the replacement row if the text is read-only. */
    void setEditable(boolean isEditable) {
        if (!isEditable) {
            Nodes.show(second, false);
        }
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Closes the bar and returns the focus to the text. */
    void dismiss() {
        Nodes.show(this, false);
        model.end();
        back.run();
    }

    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.ESCAPE) {
            dismiss();
            press.consume();
        } else if (press.getCode() == KeyCode.ENTER && press.isShiftDown()) {
            model.previous();
            press.consume();
        }
    }

    private void showFindings(Findings now) {
        boolean isFailed = now.failure().isPresent();
        Nodes.style(count, "field-problem", isFailed);
        String text = now.failure().map(this::errorText).orElseGet(() -> counted(now));
        count.setText(text);
        count.setTooltip(
                now.failure().orElse(null) instanceof TextSearch.Result.InvalidPattern invalid
                        ? new Tooltip(invalid.message())
                        : null);
    }

    private String errorText(TextSearch.Result result) {
        return texts.get(result instanceof TextSearch.Result.InvalidPattern ? "find.wrong" : "find.tooMuch");
    }

    private String counted(Findings now) {
        if (model.queryProperty().get().isEmpty()) {
            return "";
        }
        int found = now.matches().count();
        String total = now.isTruncated() ? texts.get("find.orMore", found) : String.valueOf(found);
        if (found == 0) {
            return now.isRunning() ? "" : texts.get("find.none");
        }
        return now.current() < 0
                ? texts.get("find.found", total)
                : texts.get("find.of", String.valueOf(now.current() + 1), total);
    }

    private void field(TextField field, String name, String id) {
        field.setId(id);
        field.setPromptText(texts.get(name));
        field.setAccessibleText(texts.get(name));
        field.getStyleClass().add(Styles.SMALL);
        field.setMinWidth(80);
        field.setPrefWidth(220);
        field.setMaxWidth(420);
        HBox.setHgrow(field, Priority.ALWAYS);
    }

    private ToggleButton toggle(String name, String id, BooleanProperty property) {
        ToggleButton toggle = new ToggleButton(texts.get(name + ".sign"));
        toggle.setId(id);
        toggle.getStyleClass().addAll(Styles.SMALL, "find-option");
        toggle.setTooltip(new Tooltip(texts.get(name)));
        toggle.setAccessibleText(texts.get(name));
        toggle.selectedProperty().bindBidirectional(property);
        toggle.setMinWidth(USE_PREF_SIZE);
        return toggle;
    }

    private Button small(Icon icon, String name, Runnable action) {
        return Nodes.iconButton(icon, texts.get(name), action, Styles.SMALL);
    }

    private Button button(String name, String id, Runnable action) {
        Button button = new Button(texts.get(name));
        button.setId(id);
        button.setOnAction(_ -> action.run());
        button.getStyleClass().add(Styles.SMALL);
        button.setMinWidth(USE_PREF_SIZE);
        return button;
    }
}
