package io.e3fx.app.connect;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/** An open session with a store of passwords. Its methods block. */
public interface Keychain extends Closeable {

    /** Returns empty if the entry does not exist, or cannot be read. */
    Optional<String> find(String entry);

    void store(String entry, String password) throws IOException;

    void delete(String entry) throws IOException;
}
