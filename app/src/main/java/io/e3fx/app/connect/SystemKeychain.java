package io.e3fx.app.connect;

import com.github.javakeyring.BackendNotSupportedException;
import com.github.javakeyring.Keyring;
import com.github.javakeyring.PasswordAccessException;
import java.io.IOException;
import java.util.Optional;

/** The app's entries in the operating system's keychain. */
final class SystemKeychain implements Keychain {

    private static final String APPLICATION = "e3fx";

    private final Keyring keyring;

    SystemKeychain() throws BackendNotSupportedException {
        keyring = Keyring.create();
    }

    @Override
    public Optional<String> find(String entry) {
        try {
            return Optional.ofNullable(keyring.getPassword(APPLICATION, entry));
        } catch (PasswordAccessException _) {
            return Optional.empty();
        }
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
