package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.FileContents.Naming;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The rule that turns a name in a file and a prefix into a key, and {@linkplain #name its inverse}. Immutable.
 *
 * <p>The key is the prefix followed by the name. If the name starts with a separator, that one and the prefix's last
 * count as one. In a name inside the {@link SourceDirectory}, the prefix replaces that directory.
 *
 * @param prefix empty, or a directory and its separator
 * @param doublesSeparator whether the prefix keeps its last separator in any case, as exports of release 1.0 need
 * @param replaced the start of the names that the prefix replaces; may be empty
 */
record Placement(Bytes prefix, char separator, Naming naming, boolean doublesSeparator, Bytes replaced) {

    /** Returns the placement of a file's names, and reports the keys that the user may not expect. */
    static Placement of(
            Naming naming,
            Iterable<FileEntry> entries,
            SourceDirectory source,
            Bytes prefix,
            char separator,
            Losses.Collector warnings) {
        Placement usual = new Placement(prefix, separator, naming, false, source.prefix());
        boolean prefixesAll = source.prefix().isEmpty();
        if (prefixesAll && !SourceDirectory.isRoot(prefix)) {
            usual.reportRepeatedDirectory(entries, warnings);
        }
        boolean mayDouble = prefixesAll && (naming == Naming.FLAT || naming == Naming.BELOW_EMPTY_NAME);
        boolean mayHaveSpecial = mayDouble || source.prefix().equals(prefix);
        if (prefix.isEmpty() || !mayHaveSpecial) {
            return usual;
        }
        boolean hasPlain = false;
        boolean hasSpecial = false;
        for (FileEntry entry : entries) {
            hasPlain |= !usual.isSpecial(entry.name());
            hasSpecial |= usual.isSpecial(entry.name());
        }
        if (mayDouble && !hasPlain && naming == Naming.BELOW_EMPTY_NAME && prefix.size() > 1) {
            warnings.add(
                    Loss.EMPTY_TOP,
                    prefix.concat(Bytes.of(String.valueOf(separator))).toString());
        }
        if (!hasPlain || !hasSpecial) {
            return usual;
        }
        Placement placement = new Placement(prefix, separator, naming, mayDouble, source.prefix());
        for (FileEntry entry : entries) {
            if (usual.isSpecial(entry.name())) {
                warnings.add(
                        mayDouble ? Loss.DOUBLED_SEPARATOR : Loss.ALREADY_INSIDE,
                        placement.key(entry.name()).toString());
            }
        }
        return placement;
    }

    private void reportRepeatedDirectory(Iterable<FileEntry> entries, Losses.Collector warnings) {
        Bytes example = Bytes.EMPTY;
        for (FileEntry entry : entries) {
            if (!isInside(entry.name(), prefix, separator)) {
                return;
            }
            if (example.isEmpty()) {
                example = key(entry.name());
            }
        }
        if (!example.isEmpty()) {
            warnings.add(Loss.REPEATED_DIRECTORY, example.toString());
        }
    }

    /**
     * Whether the name is a whole key inside the directory, or may be release 1.0's name for a key with a doubled
     * separator after the prefix. In a flat file, two separators show that {@link #name} wrote it.
     */
    private boolean isSpecial(Bytes name) {
        return replaced.equals(prefix)
                ? isInside(name, prefix, separator)
                : name.has(0, separator) && !(naming == Naming.FLAT && name.has(1, separator));
    }

    /** Returns the first name of a key or a list that is outside the replaced directory, if there is such a directory. */
    Optional<Bytes> firstOutside(Iterable<FileEntry> entries, List<Bytes> lists) {
        if (replaced.isEmpty()) {
            return Optional.empty();
        }
        return Stream.concat(StreamSupport.stream(entries.spliterator(), false).map(FileEntry::name), lists.stream())
                .filter(name -> !isInside(name, replaced, separator))
                .findFirst();
    }

    static boolean isInside(Bytes key, Bytes directory, char separator) {
        return TreePath.of(key, separator).isAtOrBelow(TreePath.ofPrefix(directory));
    }

    Bytes key(Bytes name) {
        if (!replaced.isEmpty() && isInside(name, replaced, separator)) {
            // Without the separators, so that the directory's own key moves too.
            return prefix.slice(0, prefix.size() - 1).concat(name.slice(replaced.size() - 1, name.size()));
        }
        if (prefix.isEmpty()) {
            return name;
        }
        return prefix.concat(name.has(0, separator) && !doublesSeparator ? name.slice(1, name.size()) : name);
    }

    List<Key> keys(List<Bytes> names) {
        return names.stream().map(name -> new Key(key(name))).toList();
    }

    List<Key> emptyDirectories(Losses losses) {
        return keys(Stream.of(Loss.EMPTY_DIRECTORY, Loss.EMPTY_LIST)
                .flatMap(loss -> losses.names().getOrDefault(loss, List.of()).stream())
                .map(Bytes::of)
                .toList());
    }

    Set<Key> unexpanded(Losses losses) {
        List<String> names = losses.names().getOrDefault(Loss.VARIABLE, List.of());
        return Set.copyOf(keys(names.stream().map(Bytes::of).toList()));
    }

    /** Returns the name that an export gives a key that starts with the prefix. */
    static Bytes name(Bytes key, Bytes prefix, char separator) {
        boolean isDoubled = !prefix.isEmpty() && key.has(prefix.size(), separator);
        return key.slice(prefix.size() - (isDoubled ? 1 : 0), key.size());
    }
}
