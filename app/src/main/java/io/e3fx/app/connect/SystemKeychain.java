package io.e3fx.app.connect;

import com.github.javakeyring.BackendNotSupportedException;
import com.github.javakeyring.Keyring;
import com.github.javakeyring.KeyringStorageType;
import com.github.javakeyring.PasswordAccessException;
import java.io.IOException;
import java.util.Optional;

/**
 * The app's entries in the operating system's keychain.
 *
 * <p>Windows' Credential Manager ignores case, so connections whose users and addresses differ only in case share one
 * password.
 */
final class SystemKeychain implements Keychain {

    private static final String APPLICATION = "e3fx";

    private final Keyring keyring;

    SystemKeychain() throws BackendNotSupportedException {
        keyring = Keyring.create();
    }

    @Override
    public boolean ignoresCase() {
        return keyring.getKeyringStorageType() == KeyringStorageType.WINDOWS_CREDENTIAL_STORE;
    }

    @Override
    public Optional<String> find(String entry) throws IOException {
        try {
            return Optional.ofNullable(keyring.getPassword(APPLICATION, entry));
        } catch (PasswordAccessException e) {
            if (isMissing(keyring.getKeyringStorageType(), String.valueOf(e.getMessage()))) {
                return Optional.empty();
            }
            throw new IOException(e);
        }
    }

    /** The library throws one exception without a cause for all failures, so only its message tells them apart. */
    static boolean isMissing(KeyringStorageType store, String message) {
        return switch (store) {
            case OSX_KEYCHAIN, GNOME_KEYRING -> message.startsWith("No stored credentials match");
            case LEGACY_OSX_KEYCHAIN -> message.contains("could not be found");
            // The library gives no reliable reason for these. Windows never prompts.
            case WINDOWS_CREDENTIAL_STORE, KWALLET -> true;
        };
    }

    @Override
    public void store(String entry, String password) throws IOException {
        try {
            keyring.setPassword(APPLICATION, entry, password);
        } catch (PasswordAccessException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void delete(String entry) throws IOException {
        try {
            keyring.deletePassword(APPLICATION, entry);
        } catch (PasswordAccessException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            keyring.close();
        } catch (Exception e) {
            throw new IOException(e);
        }
    }
}
