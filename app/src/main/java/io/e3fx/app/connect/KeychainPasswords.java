package io.e3fx.app.connect;

import com.github.javakeyring.Keyring;
import com.github.javakeyring.PasswordAccessException;
import io.e3fx.app.session.connection.ShownErrors;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Stores connection passwords in the system keychain. Blocks, so do not use it on the FX thread. Stateless. */
// Suppresses the warning that Keyring.close(), which declares Exception, could throw InterruptedException.
@SuppressWarnings("try")
public final class KeychainPasswords {

    private static final String APPLICATION = "e3fx";

    public KeychainPasswords() {}

    /** Returns the form with its missing passwords filled in from the keychain. */
    public ConnectForm fill(ConnectForm form) {
        try (Keyring keychain = Keyring.create()) {
            return form.withPasswords(
                    KeychainEdit.userEntry(form)
                            .filter(_ -> form.password().isEmpty())
                            .flatMap(entry -> find(keychain, entry))
                            .orElse(form.password()),
                    KeychainEdit.keyEntry(form)
                            .filter(_ -> form.files().password().isEmpty())
                            .flatMap(entry -> find(keychain, entry))
                            .orElse(form.files().password()));
        } catch (Exception | LinkageError _) {
            return form;
        }
    }

    /**
     * Applies the edit. An entry that does not exist counts as deleted.
     *
     * @return the deleted passwords by entry; empty if the keychain is locked or unavailable
     */
    public Optional<Map<String, String>> apply(KeychainEdit edit) {
        if (edit.isEmpty()) {
            return Optional.of(Map.of());
        }
        try (Keyring keychain = Keyring.create()) {
            for (var entry : edit.stored().entrySet()) {
                keychain.setPassword(APPLICATION, entry.getKey(), entry.getValue());
            }
            Map<String, String> deleted = new HashMap<>();
            for (String entry : edit.deleted()) {
                Optional<String> password = find(keychain, entry);
                if (password.isEmpty()) {
                    continue;
                }
                String newName = edit.moved().get(entry);
                if (newName != null && find(keychain, newName).isEmpty()) {
                    keychain.setPassword(APPLICATION, newName, password.get());
                }
                keychain.deletePassword(APPLICATION, entry);
                // The library ignores the Secret Service's errors.
                if (find(keychain, entry).isPresent()) {
                    return Optional.empty();
                }
                deleted.put(entry, password.get());
            }
            return Optional.of(Map.copyOf(deleted));
        } catch (Exception | LinkageError failure) {
            ShownErrors.logCause(failure);
            return Optional.empty();
        }
    }

    private static Optional<String> find(Keyring keychain, String account) {
        try {
            return Optional.ofNullable(keychain.getPassword(APPLICATION, account));
        } catch (PasswordAccessException _) {
            return Optional.empty();
        }
    }
}
