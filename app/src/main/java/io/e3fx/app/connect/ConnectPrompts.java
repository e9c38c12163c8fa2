package io.e3fx.app.connect;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ssh.Route;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.SshPrompt;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PromptQueue;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.control.CheckBox;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextArea;
import javafx.stage.Window;
import javafx.util.Subscription;

/** The dialogs that ask the user for a connection's passwords, or to approve its SSH host key or tunnel command. */
public final class ConnectPrompts {

    private ConnectPrompts() {}

    /**
     * Prompts for the password. It may be empty, because the cluster may no longer require one.
     *
     * @param isRejected whether the cluster has just rejected the connection's password
     * @param canRemember whether to offer the keychain
     * @param closed receives the connection with the password and the choice of where to store it, or empty if the user
     *     cancels
     */
    public static void askPassword(
            Window owner,
            Connection connection,
            boolean isRejected,
            boolean canRemember,
            Texts texts,
            Consumer<Optional<Connection>> closed) {
        ConnectForm form = connection.form();
        boolean isSaved = !connection.name().isEmpty();
        // An unsaved connection has this choice only from the previous prompt.
        boolean hasChoice = canRemember && (isSaved || isRejected);
        boolean usesKeychain = hasChoice && connection.secrets() == Connection.Secrets.KEYCHAIN;
        String missing = usesKeychain ? texts.get("connection.ask.missing") : "";
        PasswordField password = new PasswordField();
        password.setId("ask-password");
        CheckBox keychain = new Controls(texts, "connection").checkBox(isSaved ? "keychain" : "remember", usesKeychain);
        Nodes.show(keychain, canRemember);
        new Form(
                        owner,
                        Icon.CONNECT,
                        texts,
                        "connection.ask",
                        isSaved ? connection.name() : form.user(),
                        form.user(),
                        form.withTunnel(form.addresses()))
                .paragraph(isRejected ? texts.get("accounts.SIGN_IN.rejected", form.user()) : missing)
                .input(texts.get("connect.password"), password)
                .add(keychain)
                .ask(
                        () -> connection
                                .with(form.withPasswords(
                                        password.getText(), form.passwords().key()))
                                .with(keychain.isSelected() ? Connection.Secrets.KEYCHAIN : Connection.Secrets.ASKED),
                        closed);
    }

    /**
     * Asks the user to approve the commands that the imported connections would run, then runs {@code allowed}. Does
     * not ask if there are no commands.
     */
    public static void confirmImport(Window owner, List<Connection> imported, Texts texts, Runnable allowed) {
        List<String> commands = new ArrayList<>();
        for (Connection connection : imported) {
            ConnectForm form = connection.form();
            if (!form.command().isEmpty()) {
                commands.add(form.command());
            }
            if (form.location() != ConnectForm.Location.LOCAL) {
                String cat = form.location() == ConnectForm.Location.SUDO ? "sudo -n cat" : "cat";
                commands.add(String.join(
                        " ",
                        "ssh",
                        form.ssh(),
                        cat,
                        form.text(FormText.CA),
                        form.text(FormText.CERTIFICATE),
                        form.text(FormText.KEY)));
            }
        }
        if (commands.isEmpty()) {
            allowed.run();
            return;
        }
        Form form = new Form(owner, Icon.WARNING, texts, "connections.commands", commands.size());
        commands.forEach(command -> form.add(Nodes.paragraph("$ " + command, "dialog-path")));
        form.widen();
        form.withoutDefaultButton().focusingCancel().confirm(allowed);
    }

    /**
     * Returns a handler that shows each SSH prompt in a dialog, when it is its turn.
     *
     * @param selectedTab supplies the connection of the selected tab
     */
    public static SshPrompt.Handler sshHandler(
            PromptQueue queue, Supplier<Optional<ConnectionSettings>> selectedTab, FxMailbox mailbox, Texts texts) {
        return new SshPrompt.Handler() {
            private final Map<SshHost, Subscription> logins = new HashMap<>();

            @Override
            public Optional<String> ask(SshPrompt prompt) throws InterruptedException {
                BlockingQueue<Optional<String>> replies = new ArrayBlockingQueue<>(1);
                Subscriptions asking = new Subscriptions();
                mailbox.post(() -> asking.add(queue.add(
                        prompt.host(), dialog -> needsLogin(dialog, prompt.host(), selectedTab.get()), owner -> {
                            logins.computeIfAbsent(prompt.host(), host -> queue.reserve(Set.of(host)));
                            asking.add(showSsh(owner, prompt, texts, replies::offer)::close);
                        })));
                try {
                    return replies.take();
                } catch (InterruptedException e) {
                    mailbox.post(asking::close);
                    throw e;
                }
            }

            @Override
            public void loginEnded(SshHost host) {
                mailbox.post(() -> Optional.ofNullable(logins.remove(host)).ifPresent(Subscription::unsubscribe));
            }
        };
    }

    private static boolean needsLogin(Window dialog, SshHost host, Optional<ConnectionSettings> selectedTab) {
        if (ConnectDialog.isChecking(dialog, host)) {
            return true;
        }
        // The user may have paused in the middle of another password.
        if (dialog.getScene().lookup(".password-field") != null) {
            return false;
        }
        // A dialog of the selected tab cannot send its input while that tab's tunnel is down.
        return selectedTab
                .flatMap(ConnectionSettings::via)
                .filter(tunnel ->
                        tunnel.route() instanceof Route.Ssh ssh && ssh.host().equals(host))
                .isPresent();
    }

    private static Form showSsh(Window owner, SshPrompt prompt, Texts texts, Consumer<Optional<String>> replied) {
        Controls ui = new Controls(texts, "ssh");
        if (prompt.isHostKey()) {
            TextArea hostKey = ui.id("host-key", FormArea.readOnly(prompt.message()));
            hostKey.setPrefRowCount(5);
            Form form = new Form(owner, Icon.WARNING, texts, "ssh.hostKey", prompt.host());
            form.widen();
            form.withoutDefaultButton().input(ui.text("hostKey"), hostKey).ask(() -> SshPrompt.YES, replied);
            return form;
        }
        PasswordField secret = ui.id("secret", new PasswordField());
        secret.setAccessibleHelp(prompt.message());
        Form form = new Form(owner, Icon.CONNECT, texts, "ssh.secret", prompt.host());
        form.onClosed(secret::clear);
        form.paragraph(prompt.message()).input(ui.text("secret"), secret).ask(secret::getText, replied);
        return form;
    }
}
