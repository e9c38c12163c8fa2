package io.e3fx.app.connect;

import io.e3fx.app.ssh.SshPrompt;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextArea;
import javafx.stage.Stage;
import javafx.stage.Window;

/** Shows an ssh prompt: a host key to confirm, or a secret to enter. */
public final class SshPromptDialog extends RequestDialog {

    private final boolean isHostKey;
    private final TextArea hostKey = new FormArea();
    private final PasswordField secret = new PasswordField();
    private Optional<String> reply = Optional.empty();

    /** A reconnect can open this dialog while the user is typing, so Enter must not accept a host key. */
    private SshPromptDialog(Window owner, SshPrompt prompt, Texts texts, Consumer<Optional<String>> replied) {
        super(
                owner,
                prompt.isHostKey() ? Icon.WARNING : Icon.CONNECT,
                texts.get(prompt.isHostKey() ? "ssh.hostKey.title" : "ssh.secret.title", prompt.host()),
                prompt.isHostKey()
                        ? new ButtonType(texts.get("ssh.hostKey.action"), ButtonBar.ButtonData.APPLY)
                        : new ButtonType(texts.get("connect.action"), ButtonBar.ButtonData.OK_DONE),
                texts.get("cancel"));
        isHostKey = prompt.isHostKey();
        if (isHostKey) {
            widen();
            hostKey.setId("ssh-host-key");
            hostKey.setText(prompt.message());
            hostKey.setEditable(false);
            hostKey.setWrapText(true);
            hostKey.setPrefRowCount(5);
            content()
                    .getChildren()
                    .addAll(message(texts.get("ssh.hostKey.sentence")), field(texts.get("ssh.hostKey"), hostKey));
        } else {
            secret.setId("ssh-secret");
            content().getChildren().addAll(message(prompt.message()), field(texts.get("ssh.secret"), secret));
            secret.setAccessibleHelp(prompt.message());
        }
        onClosed(() -> {
            secret.clear();
            replied.accept(reply);
        });
    }

    /** Shows each prompt above the window, or above its open dialog. */
    public static SshPrompt.Handler handler(Supplier<Window> window, FxMailbox mailbox, Texts texts) {
        return prompt -> {
            BlockingQueue<Optional<String>> replies = new ArrayBlockingQueue<>(1);
            List<SshPromptDialog> shown = new ArrayList<>();
            mailbox.post(() -> {
                SshPromptDialog dialog = new SshPromptDialog(topmost(window.get()), prompt, texts, replies::offer);
                shown.add(dialog);
                dialog.show();
            });
            try {
                return replies.take();
            } catch (InterruptedException e) {
                mailbox.post(() -> shown.forEach(SshPromptDialog::close));
                throw e;
            }
        };
    }

    private static Window topmost(Window window) {
        return Window.getWindows().stream()
                .filter(other -> other instanceof Stage stage && window.equals(stage.getOwner()))
                .findFirst()
                .map(SshPromptDialog::topmost)
                .orElse(window);
    }

    @Override
    protected Node firstFocus() {
        return isHostKey ? hostKey : secret;
    }

    @Override
    protected void send() {
        reply = Optional.of(isHostKey ? SshPrompt.YES : secret.getText());
        close();
    }
}
