package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.stage.Window;

/** Asks the user to confirm an action, runs it, and shows the error if it fails. */
public final class ConfirmDialog extends RequestDialog {

    /**
     * The content of the dialog. Immutable.
     *
     * @param message explains the effect and purpose of the action
     * @param action the label of the confirm button
     */
    public record Prompt(Icon icon, String title, String message, String action, Tone tone) {}

    /** Whether the action is destructive. */
    public enum Tone {
        /** Nothing is lost. */
        NEUTRAL,
        /** Data is deleted. */
        DANGER
    }

    /** The confirmed action. It calls {@code done} on the FX thread with an error message, or with empty on success. */
    @FunctionalInterface
    public interface Work {
        void begin(Consumer<Optional<String>> done);
    }

    private final Work work;

    public ConfirmDialog(Window owner, Prompt prompt, Texts texts, Work work) {
        super(owner, prompt.icon(), prompt.title(), prompt.action(), texts.get("cancel"));
        this.work = work;
        if (prompt.tone() == Tone.DANGER) {
            markDestructive();
        }
        Label message = Nodes.paragraph(prompt.message(), "dialog-sentence");
        content().getChildren().add(message);
    }

    @Override
    protected void send() {
        action().setDisable(true);
        work.begin(problem -> problem.ifPresentOrElse(this::showError, this::close));
    }
}
