package io.e3fx.app.connect;

import com.github.javakeyring.Keyring;
import com.github.javakeyring.PasswordAccessException;
import java.util.Optional;

/** Stores connection passwords in the system keychain. Blocks, so do not use it on the FX thread. Stateless. */
// Suppresses the warning that Keyring.close(), which declares Exception, could throw InterruptedException.
@SuppressWarnings("try")
public final class KeychainPasswords {

    private static final String APPLICATION = "e3fx";

    public KeychainPasswords() {}

    /** Returns the form with its passwords filled in from the keychain. */
    public ConnectForm fill(ConnectForm form) {
        try (Keyring keychain = Keyring.create()) {
            return form.withPasswords(
                    form.user().isBlank() ? "" : find(keychain, user(form)).orElse(""),
                    form.files().certificate().isBlank()
                            ? ""
                            : find(keychain, key(form)).orElse(""));
        } catch (Exception | LinkageError _) {
            return form;
        }
    }

    /** Stores the form's passwords. Returns false if no keychain is available. */
    public boolean store(ConnectForm form) {
        try (Keyring keychain = Keyring.create()) {
            if (!form.password().isEmpty()) {
                keychain.setPassword(APPLICATION, user(form), form.password());
            }
            if (!form.files().password().isEmpty()) {
                keychain.setPassword(APPLICATION, key(form), form.files().password());
            }
            return true;
        } catch (Exception | LinkageError _) {
            return false;
        }
    }

    private static Optional<String> find(Keyring keychain, String account) {
        try {
            return Optional.ofNullable(keychain.getPassword(APPLICATION, account));
        } catch (PasswordAccessException _) {
            return Optional.empty();
        }
    }

    private static String user(ConnectForm form) {
        return form.user() + " at " + form.withTunnel(form.addresses());
    }

    private static String key(ConnectForm form) {
        return "key "
                + (form.files().key().isBlank()
                        ? form.files().certificate()
                        : form.files().key());
    }
}
