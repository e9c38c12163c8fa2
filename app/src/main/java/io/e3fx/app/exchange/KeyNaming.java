package io.e3fx.app.exchange;

import io.e3fx.app.exchange.FileContents.Naming;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.LostBytes;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.Trait;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keys of a cluster as entries of a file, and back: other programs know nothing of the paths of our tree. Immutable. */
record KeyNaming(boolean hasTextPaths, char separator) {

    static KeyNaming of(ClusterAccess access) {
        return new KeyNaming(access.has(Trait.TEXT_PATHS), access.separator());
    }

    /**
     * What a file has of these.
     *
     * @param directory that the names are in
     */
    FileContents contents(List<Subtree> subtrees, Key directory, Naming naming) {
        List<KeyNode> nodes =
                subtrees.stream().flatMap(tree -> tree.nodes().stream()).toList();
        Bytes prefix = naming == Naming.WHOLE ? Bytes.EMPTY : prefix(directory, nodes);
        List<FileEntry> entries = new ArrayList<>();
        Losses.Collector losses = new Losses.Collector();
        Set<Key> parents = new HashSet<>();
        nodes.forEach(node -> parents.add(node.key().parent()));
        for (KeyNode node : nodes) {
            String key = node.key().toString();
            Bytes name = node.key().bytes();
            if (node.isDirectory()) {
                if (!parents.contains(node.key())) {
                    losses.add(Loss.EMPTY_DIRECTORY, key);
                } else if (node.expiration().isPresent()) {
                    losses.add(Loss.TIME, key);
                }
            } else if (!name.startsWith(prefix)) {
                losses.add(Loss.OWN_VALUE, key);
            } else {
                Bytes value = node.value().orElse(Bytes.EMPTY);
                if (LostBytes.areIn(value)) {
                    losses.add(Loss.DAMAGED, key);
                }
                if (node.expires() && node.remainingTtl().isEmpty()) {
                    losses.add(Loss.TIME, key);
                }
                entries.add(new FileEntry(name.slice(prefix.size(), name.size()), value, node.remainingTtl()));
            }
        }
        return new FileContents(entries, naming, losses.losses());
    }

    /** What all keys in a directory begin with. In the root that is a slash only where all have it. */
    private Bytes prefix(Key directory, List<KeyNode> nodes) {
        Bytes start = Bytes.of(String.valueOf(separator));
        if (!directory.isRoot()) {
            return directory.prefix();
        }
        boolean allHaveIt = nodes.stream()
                .filter(node -> !node.isDirectory())
                .allMatch(node -> node.key().bytes().startsWith(start));
        return allHaveIt ? start : Bytes.EMPTY;
    }

    /** What keys begin with that go into what somebody calls so; without any name they are called as in the file. */
    Bytes prefix(String typed) {
        String name = hasTextPaths ? ("/" + typed.strip()).replaceAll("/+", "/") : typed.strip();
        return Bytes.parse(name.isEmpty() || name.charAt(name.length() - 1) == separator ? name : name + separator);
    }

    /** The directory with this prefix. */
    Key top(Bytes prefix) {
        return Key.of(prefix.slice(0, Math.max(0, prefix.size() - 1)), separator);
    }

    /** Keys that shall be made, after the directories that they are in, and what can not be. */
    record Wanted(Subtree subtree, Losses losses) {}

    /**
     * The keys that a file stands for here.
     *
     * @param top the directory into which all go, which is among them unless it is the root
     */
    Wanted wanted(FileContents contents, Bytes prefix, Key top, Instant now) {
        Losses.Collector losses = new Losses.Collector();
        List<KeyNode> keys = new ArrayList<>();
        Set<Key> directories = new LinkedHashSet<>();
        for (FileEntry entry : contents.entries()) {
            Bytes name = prefix.concat(entry.name());
            if (name.isEmpty() || (hasTextPaths && !isInV2(name))) {
                losses.add(Loss.NAME, entry.name().toString());
            } else if (hasTextPaths && !entry.value().isText()) {
                losses.add(Loss.BYTES, entry.name().toString());
            } else {
                Key path = Key.of(name, separator);
                path.ancestors().stream()
                        .filter(above -> !above.isRoot())
                        .filter(above -> above.isAtOrBelow(top))
                        .forEach(directories::add);
                keys.add(node(path, entry, now));
            }
        }
        List<KeyNode> nodes = new ArrayList<>();
        directories.forEach(path -> nodes.add(directory(path)));
        for (KeyNode key : keys) {
            if (!directories.contains(key.key())) {
                nodes.add(key);
            } else if (hasTextPaths) {
                losses.add(Loss.ALSO_DIRECTORY, key.key().toString());
            } else {
                nodes.add(called(key, key.key().own()));
            }
        }
        return new Wanted(new Subtree(nodes), losses.losses());
    }

    /** The v2 API cleans paths, so that other names would be those of other keys. */
    private static boolean isInV2(Bytes name) {
        String path = name.text() + "/";
        return name.isText()
                && path.startsWith("/")
                && !path.contains("//")
                && !path.contains("/./")
                && !path.contains("/../");
    }

    private static KeyNode node(Key path, FileEntry entry, Instant now) {
        return new KeyNode(
                path, Optional.of(entry.value()), false, entry.ttl().map(now::plus), entry.ttl(), List.of(), 0, 0);
    }

    private static KeyNode called(KeyNode key, Key path) {
        return new KeyNode(path, key.value(), false, key.expiration(), key.ttl(), List.of(), 0, 0);
    }

    private static KeyNode directory(Key path) {
        return new KeyNode(path, Optional.empty(), true, Optional.empty(), Optional.empty(), List.of(), 0, 0);
    }
}
