package io.e3fx.app.fx;

import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Asks the user to confirm an action, runs it, and shows the error if it fails. */
public final class SureDialog extends RequestDialog {

    /**
     * The content of the dialog. Immutable.
     *
     * @param sentence explains the effect and purpose of the action
     * @param action the label of the confirm button
     */
    public record Question(Icon icon, String title, String sentence, String action, Tone tone) {}

    /** Whether the action is destructive. */
    public enum Tone {
        /** Nothing is lost. */
        CALM,
        /** Data is deleted. */
        DANGER
    }

    /** The confirmed action. It calls {@code done} on the FX thread with an error message, or with empty on success. */
    @FunctionalInterface
    public interface Work {
        void begin(Consumer<Optional<String>> done);
    }

    private final Work work;

    public SureDialog(Window owner, Question question, Texts texts, Work work) {
        super(owner, question.icon(), question.title(), question.action(), texts.get("cancel"));
        this.work = work;
        if (question.tone() == Tone.DANGER) {
            markDestructive();
        }
        Label sentence = Nodes.paragraph(question.sentence(), "dialog-sentence");
        content().getChildren().add(sentence);
    }

    @Override
    protected void send() {
        action().setDisable(true);
        work.begin(problem -> problem.ifPresentOrElse(this::refuse, this::close));
    }
}
