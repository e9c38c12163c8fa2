package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Turns the entries of a file into keys of a cluster. Immutable.
 *
 * @param hasTextPaths whether keys are normalized absolute paths, as in v2
 */
public record KeyNaming(boolean hasTextPaths, char separator) {

    /**
     * Converts the directory name that the user typed into a key prefix. Blank input gives a prefix with which the
     * imported keys keep their names from the file.
     */
    public Bytes prefix(String typed) {
        String name = hasTextPaths ? ("/" + typed.strip()).replaceAll("/+", "/") : typed.strip();
        return Bytes.parse(name.isEmpty() || name.charAt(name.length() - 1) == separator ? name : name + separator);
    }

    /** Returns the path of the directory that a key prefix denotes, by removing the trailing separator. */
    public TreePath top(Bytes prefix) {
        return TreePath.of(prefix.slice(0, Math.max(0, prefix.size() - 1)), separator);
    }

    /**
     * The keys to import from a file.
     *
     * @param mayOmit tests whether the file may have omitted a key, so that the key's absence does not prove that the
     *     source cluster lacked it
     * @param emptyDirectories the file's empty mappings and lists, which an import to v2 skips
     */
    public record Wanted(
            Subtree subtree,
            Predicate<TreePath> mayOmit,
            FileLists lists,
            List<Key> emptyDirectories,
            Set<Key> unexpanded,
            Losses losses) {}

    /**
     * Maps the entries of a file to keys in this cluster.
     *
     * @param top the destination directory
     */
    public Wanted wanted(FileContents contents, SourceDirectory source, Bytes prefix, TreePath top, Instant now)
            throws InvalidFileException {
        Losses.Collector losses = new Losses.Collector();
        Placement placement = Placement.of(contents.naming(), contents.entries(), source, prefix, separator, losses);
        Set<Bytes> names = new HashSet<>();
        List<KeyRow> keys = new ArrayList<>();
        Set<TreePath> directories = new HashSet<>();
        for (FileEntry entry : contents.entries()) {
            Bytes name = placement.key(entry.name());
            if (name.isEmpty()) {
                losses.add(Loss.NAME, entry.name().toString());
            } else if (!names.add(name)) {
                throw new InvalidFileException(InvalidFileException.Fault.DUPLICATE_KEY, name.toString(), 0);
            } else {
                TreePath path = TreePath.of(name, separator);
                path.ancestors().stream()
                        .filter(above -> !above.isRoot())
                        .filter(above -> above.isAtOrBelow(top))
                        .forEach(directories::add);
                keys.add(new KeyRow(path, entry(path.key(), entry, now)));
            }
        }
        keys.replaceAll(key ->
                directories.contains(key.path()) ? key.withPath(key.path().asOwnKey()) : key);
        return new Wanted(
                Subtree.of(keys),
                mayOmit(contents, placement, top),
                new FileLists(placement.keys(contents.lists()), separator),
                placement.emptyDirectories(contents.losses()),
                placement.unexpanded(contents.losses()),
                losses.losses());
    }

    Predicate<TreePath> mayOmit(FileContents contents, Placement placement, TreePath top) {
        Losses losses = contents.losses();
        List<TreePath> skipped = new ArrayList<>();
        for (Loss loss : List.of(Loss.NO_VALUE, Loss.LIST)) {
            List<String> names = losses.names().getOrDefault(loss, List.of());
            names.stream()
                    .limit(Losses.MAX_NAMES)
                    .forEach(name -> skipped.add(TreePath.of(placement.key(Bytes.of(name)), separator)));
            if (losses.count(loss) > Losses.MAX_NAMES) {
                skipped.add(top);
            }
        }
        if (losses.count(Loss.PUT) > 0 || losses.count(Loss.LINE) > 0 || losses.count(Loss.UNFOLLOWED) > 0) {
            // A skipped command may write any key, and so may another program that the script runs.
            return _ -> true;
        }
        Set<Bytes> leased = losses.names().getOrDefault(Loss.LEASED, List.of()).stream()
                .map(name -> placement.key(Bytes.parse(name)))
                .collect(Collectors.toSet());
        if (leased.size() < losses.count(Loss.LEASED)) {
            skipped.add(top);
        }
        // If the file's names are relative to a directory "/a/", the file always omits the key "/a", which has no
        // relative name.
        return key -> losses.names().containsKey(Loss.PARTIAL)
                || (contents.naming() != FileContents.Naming.WHOLE
                        && key.bytes().equals(top.bytes()))
                || leased.contains(key.bytes())
                || skipped.stream().anyMatch(key::isAtOrBelow);
    }

    static KeyEntry entry(Key key, FileEntry entry, Instant now) {
        return new KeyEntry(key, Optional.of(entry.value()), entry.ttl().map(now::plus), entry.ttl(), 0, 0);
    }
}
