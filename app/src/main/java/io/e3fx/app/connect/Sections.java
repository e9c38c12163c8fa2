package io.e3fx.app.connect;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Pane;

/** The tabs of the Connect dialog. Each is marked if it has a setting or an error, and all have the same height. */
final class Sections extends TabPane {

    private record Section(Tab tab, List<Node> inputs, Label mark) {}

    private final Controls ui;
    private final List<Section> sections = new ArrayList<>();
    private Optional<Node> invalid = Optional.empty();
    private Runnable onEdit = () -> {};

    Sections(Controls ui) {
        this.ui = ui;
        ui.named("sections", this, "connect-sections");
        setTabClosingPolicy(TabClosingPolicy.UNAVAILABLE);
        setMinHeight(USE_PREF_SIZE);
    }

    void add(String name, Node... rows) {
        Tab tab = new Tab(ui.text("section." + name), Nodes.column("connect-section", rows));
        Section section = new Section(tab, new ArrayList<>(), Nodes.label("", "section-mark"));
        tab.setId("connect-" + name);
        tab.setGraphic(section.mark());
        collectInputs(tab.getContent(), section.inputs());
        sections.add(section);
        getTabs().add(tab);
    }

    /** Calls back after any input has changed. */
    void onEdit(Runnable edited) {
        onEdit = edited;
    }

    /** Opens the input's section, and focuses the input. */
    void reveal(Node input) {
        for (Section section : sections) {
            if (section.inputs().contains(input)) {
                getSelectionModel().select(section.tab());
            }
        }
        input.requestFocus();
    }

    /** Marks the input's section as having an error, until one of its inputs changes. */
    void markInvalid(Optional<Node> input) {
        invalid = input;
        sections.forEach(this::mark);
    }

    private void collectInputs(Node node, List<Node> inputs) {
        Runnable changed = () -> {
            markInvalid(invalid.filter(input -> !inputs.contains(input)));
            onEdit.run();
        };
        switch (node) {
            case TextInputControl text -> text.textProperty().subscribe((_, _) -> changed.run());
            case CheckBox box -> box.selectedProperty().subscribe((_, _) -> changed.run());
            case ComboBox<?> choice -> choice.valueProperty().subscribe((_, _) -> changed.run());
            case Pane pane -> pane.getChildren().forEach(child -> collectInputs(child, inputs));
            default -> {}
        }
        inputs.add(node);
    }

    private static boolean isSet(Node input) {
        return switch (input) {
            case TextInputControl text -> !text.getText().isBlank();
            case CheckBox box -> box.isSelected();
            case ComboBox<?> choice -> choice.isVisible() && choice.getItems().indexOf(choice.getValue()) > 0;
            default -> false;
        };
    }

    private void mark(Section section) {
        String meaning = null;
        Node symbol = null;
        if (invalid.isPresent() && section.inputs().contains(invalid.get())) {
            meaning = ui.text("section.invalid");
            symbol = Icon.ERROR.view();
        } else if (section.inputs().stream().anyMatch(Sections::isSet)) {
            meaning = ui.text("section.set");
            symbol = Nodes.row("section-dot");
        }
        section.mark().setGraphic(symbol);
        section.mark().setAccessibleText(meaning);
        section.tab().setTooltip(meaning == null ? null : new Tooltip(meaning));
    }
}
