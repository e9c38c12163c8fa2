package io.e3fx.app.connect;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.stage.Window;

/** Asks for the password of a connection's user. */
public final class PasswordDialog extends RequestDialog {

    private final Connection connection;
    private final PasswordField password = new PasswordField();
    private Optional<Connection> result = Optional.empty();

    /**
     * Creates the dialog.
     *
     * @param onResult receives the connection with its password, or empty if the user cancels
     */
    public PasswordDialog(Window owner, Connection connection, Texts texts, Consumer<Optional<Connection>> onResult) {
        super(
                owner,
                Icon.CONNECT,
                texts.get("connection.ask.title", connection.form().user()),
                texts.get("connect.action"),
                texts.get("cancel"));
        this.connection = connection;
        boolean isMissing = connection.secrets() == Connection.Secrets.KEYCHAIN;
        Label message = Nodes.paragraph(
                texts.get(
                        isMissing ? "connection.ask.missing" : "connection.ask.sentence",
                        connection.form().withSshHost(connection.form().addresses())),
                "dialog-sentence");
        password.setId("ask-password");
        content().getChildren().addAll(message, field(texts.get("connect.password"), password));
        onClosed(() -> onResult.accept(result));
    }

    @Override
    protected Node firstFocus() {
        return password;
    }

    @Override
    protected void send() {
        result = Optional.of(connection.with(connection
                .form()
                .with(password.getText(), connection.form().files().password())));
        close();
    }
}
