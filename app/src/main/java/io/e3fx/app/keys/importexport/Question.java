package io.e3fx.app.keys.importexport;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.RadioButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.FlowPane;

/** A line that names a doubt, with a radio button for each answer. None is selected at first. Confined to the FX thread. */
final class Question<T extends Enum<T>> {

    record Answer<T>(T value, String label) {}

    private final Controls ui;
    private final String name;
    private final Consumer<T> onAnswer;
    private final FlowPane line = new FlowPane();
    private final ToggleGroup buttons = new ToggleGroup();
    private List<Answer<T>> answers = List.of();
    private boolean isUpdating;

    Question(Controls ui, String name, Consumer<T> onAnswer) {
        this.ui = ui;
        this.name = name;
        this.onAnswer = onAnswer;
        line.getStyleClass().add("preview-groups");
        hide();
    }

    Node node() {
        return line;
    }

    void ask(String sentence, List<Answer<T>> offered) {
        hide();
        answers = offered;
        Label label = Nodes.label(sentence, "field-name");
        line.getChildren().add(label);
        for (Answer<T> answer : offered) {
            RadioButton button = ui.id(name + "." + answer.value(), new RadioButton(answer.label()));
            button.setMnemonicParsing(false);
            button.setAccessibleHelp(sentence);
            button.setToggleGroup(buttons);
            button.selectedProperty().subscribe((_, isSelected) -> {
                if (isSelected && !isUpdating) {
                    onAnswer.accept(answer.value());
                }
            });
            line.getChildren().add(button);
        }
        Nodes.show(line, true);
    }

    /** Shows an answer that the user has given elsewhere. */
    void select(Optional<T> value) {
        isUpdating = true;
        for (int i = 0; i < answers.size(); i++) {
            buttons.getToggles()
                    .get(i)
                    .setSelected(value.equals(Optional.of(answers.get(i).value())));
        }
        isUpdating = false;
    }

    void hide() {
        answers = List.of();
        buttons.getToggles().clear();
        line.getChildren().clear();
        Nodes.show(line, false);
    }
}
