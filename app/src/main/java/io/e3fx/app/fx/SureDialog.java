package io.e3fx.app.fx;

import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Says what will happen before it does, and why it could not. */
public final class SureDialog extends RequestDialog {

    /**
     * What is asked. Immutable.
     *
     * @param sentence what happens, and why one would want it
     * @param action the button that has it done
     */
    public record Question(Icon icon, String title, String sentence, String action, Tone tone) {}

    /** What is at stake. */
    public enum Tone {
        /** Nothing is lost. */
        CALM,
        /** Data is deleted. */
        DANGER
    }

    /** What is done; it tells on the FX thread what went wrong, if anything did. */
    @FunctionalInterface
    public interface Work {
        void begin(Consumer<Optional<String>> done);
    }

    private final Work work;

    /** Asks. */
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
