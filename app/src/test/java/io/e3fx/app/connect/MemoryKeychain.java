package io.e3fx.app.connect;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Replaces the user's keychain in tests. Thread-safe. */
public final class MemoryKeychain implements Keychain {

    private final Map<String, String> entries = new ConcurrentHashMap<>();

    public KeychainPasswords passwords() {
        return new KeychainPasswords(() -> this);
    }

    /** The stored passwords, by entry. */
    public Map<String, String> entries() {
        return Map.copyOf(entries);
    }

    @Override
    public Optional<String> find(String entry) {
        return Optional.ofNullable(entries.get(entry));
    }

    @Override
    public void store(String entry, String password) {
        entries.put(entry, password);
    }

    @Override
    public void delete(String entry) {
        entries.remove(entry);
    }

    @Override
    public void close() {}
}
