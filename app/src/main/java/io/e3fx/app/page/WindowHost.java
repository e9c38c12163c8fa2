package io.e3fx.app.page;

import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Texts;
import io.e3fx.files.SaveTarget;
import java.nio.file.Path;
import javafx.beans.value.ObservableValue;
import javafx.stage.Window;

/** The services of the window that need no tab: messages, and an owner for dialogs. Confined to the FX thread. */
public interface WindowHost {

    /** Shows a message for a few seconds. */
    void toast(String message);

    /** Shows a message with a button, for longer than a plain toast. It closes when {@code isDone} becomes true. */
    void toastWithAction(String message, String action, Runnable run, ObservableValue<Boolean> isDone);

    /** Shows something that is neither a success nor an error. */
    void advise(String message);

    /** Like {@link #toastWithAction}, for a risk and its remedy. */
    void advise(String message, String action, Runnable run, ObservableValue<Boolean> isDone);

    /** Shows a warning toast. */
    void warn(String message);

    /** Shows a warning with a button. */
    void warn(String message, String action, Runnable run);

    /** Reports a saved file. The message is a warning if the file did not get the name that the user chose. */
    default void reportSaved(SaveTarget target, Path saved, String message, Texts texts) {
        String renamed = SavePrompt.renamed(target, saved, texts);
        if (renamed.isEmpty()) {
            toast(message);
        } else {
            warn(texts.join(renamed, message));
        }
    }

    /** Copies text to the clipboard and notifies the user. */
    void copy(String text, String what);

    /** The window that dialogs belong to. */
    Window window();
}
