package io.e3fx.app.connect;

import io.e3fx.app.session.connection.ConnectionEvent;
import io.e3fx.app.session.connection.ShownErrors;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Stores connection passwords in the system keychain. Blocks, so do not use it on the FX thread. Stateless. */
public final class KeychainPasswords {

    private final Callable<Keychain> open;

    public KeychainPasswords() {
        this(SystemKeychain::new);
    }

    KeychainPasswords(Callable<Keychain> open) {
        this.open = open;
    }

    /** Returns the form with its missing passwords filled in from the keychain. */
    public ConnectForm fill(ConnectForm form) {
        try (Keychain keychain = open.call()) {
            ConnectForm filled = form.withPasswords(
                    KeychainEdit.userEntry(form)
                            .filter(_ -> form.password().isEmpty())
                            .flatMap(entry -> findIfReadable(keychain, entry))
                            .orElse(form.password()),
                    KeychainEdit.keyEntry(form)
                            .filter(_ -> form.passwords().key().isEmpty())
                            .flatMap(entry -> findIfReadable(keychain, entry))
                            .orElse(form.passwords().key()));
            // Some keychains report an unreadable entry as missing.
            if (filled.lacksPassword()) {
                ConnectionEvent.KEYCHAIN_READ_FAILED.log();
            }
            return filled;
        } catch (Exception | LinkageError _) {
            ConnectionEvent.KEYCHAIN_READ_FAILED.log();
            return form;
        }
    }

    private static Optional<String> findIfReadable(Keychain keychain, String entry) {
        try {
            return keychain.find(entry);
        } catch (IOException _) {
            // The user is asked for this password instead.
            return Optional.empty();
        }
    }

    /**
     * Applies the edit. An entry that does not exist counts as deleted.
     *
     * @param saved the connections that are saved now
     * @return the deleted passwords by entry; empty if the keychain is locked or unavailable, or denies access
     */
    public Optional<Map<String, String>> apply(KeychainEdit edit, List<Connection> saved) {
        if (edit.isEmpty()) {
            return Optional.of(Map.of());
        }
        try (Keychain keychain = open.call()) {
            for (var entry : edit.stored().entrySet()) {
                keychain.store(entry.getKey(), entry.getValue());
            }
            Map<String, String> deleted = new HashMap<>();
            for (String entry : edit.deleted()) {
                if (keychain.ignoresCase() && KeychainEdit.isUsedOnlyInAnotherCase(entry, saved)) {
                    continue;
                }
                Optional<String> password = keychain.find(entry);
                if (password.isEmpty()) {
                    continue;
                }
                String newName = edit.moved().get(entry);
                if (newName != null && keychain.find(newName).isEmpty()) {
                    keychain.store(newName, password.get());
                }
                keychain.delete(entry);
                // The library ignores the Secret Service's errors.
                if (keychain.find(entry).isPresent()) {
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
}
