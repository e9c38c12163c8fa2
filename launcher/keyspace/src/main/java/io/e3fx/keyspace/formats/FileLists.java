package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** The prefixes of the lists in a file. A list inside another is part of that one. Immutable. */
public final class FileLists {
    private final NavigableSet<Bytes> prefixes = new TreeSet<>();

    /** Takes the keys that name the lists. */
    public FileLists(Collection<Key> names, char separator) {
        Bytes end = Bytes.of(String.valueOf(separator));
        for (Bytes prefix :
                names.stream().map(name -> name.bytes().concat(end)).sorted().toList()) {
            if (prefixes.isEmpty() || !prefix.startsWith(prefixes.last())) {
                prefixes.add(prefix);
            }
        }
    }

    /** In order. */
    public List<Bytes> prefixes() {
        return List.copyOf(prefixes);
    }

    public boolean isEmpty() {
        return prefixes.isEmpty();
    }

    /** Returns the prefix of the list that the key is in. */
    public Optional<Bytes> prefixOf(Key key) {
        return Optional.ofNullable(prefixes.floor(key.bytes())).filter(key.bytes()::startsWith);
    }
}
