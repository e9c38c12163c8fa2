package io.e3fx.app.connect;

import java.util.Optional;
import javafx.scene.control.PasswordField;

/** Keeps a password that the app has filled in out of its field while the form means another user or cluster. */
final class KnownPassword {

    private final PasswordField field;
    private Optional<ConnectForm> owner = Optional.empty();
    private String filledIn = "";

    KnownPassword(PasswordField field) {
        this.field = field;
        field.textProperty().subscribe(text -> {
            if (!text.equals(filledIn)) {
                forget();
            }
        });
    }

    /** Shows the form's password. Once the user edits the field, it is left alone. */
    void show(ConnectForm form) {
        owner = Optional.of(form);
        fill(form.password());
    }

    void follow(ConnectForm edited) {
        // An address that is half typed leads nowhere.
        if (owner.isPresent() && !edited.storageKeys().isEmpty()) {
            fill(edited.mayReusePasswordOf(owner.get()) ? owner.get().password() : "");
        }
    }

    void forget() {
        owner = Optional.empty();
        filledIn = "";
    }

    private void fill(String password) {
        filledIn = password;
        field.setText(password);
    }
}
