package io.e3fx.app.exchange;

import io.e3fx.app.exchange.FileContents.Naming;
import io.e3fx.app.keys.KeyPaths;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.LostBytes;
import io.e3fx.app.session.Subtree;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.ByteText;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.v3.KeyNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keys of a cluster as entries of a file, and back: other programs know nothing of the paths of our tree. Immutable. */
record KeyNaming(ApiVersion api, char separator) {

    static KeyNaming of(ClusterAccess access) {
        return new KeyNaming(access.api(), access.separator());
    }

    /**
     * What a file has of these.
     *
     * @param directory that the names are in
     */
    FileContents contents(List<Subtree> subtrees, String directory, Naming naming) {
        List<KeyNode> nodes =
                subtrees.stream().flatMap(tree -> tree.nodes().stream()).toList();
        String prefix = naming == Naming.WHOLE ? "" : prefix(directory, nodes);
        List<FileEntry> entries = new ArrayList<>();
        Losses.Collector losses = new Losses.Collector();
        Set<String> parents = new HashSet<>();
        nodes.forEach(node -> parents.add(KeyPaths.parent(node.key())));
        for (KeyNode node : nodes) {
            String key = KeyNames.text(node.key());
            if (node.isDirectory()) {
                if (!parents.contains(node.key())) {
                    losses.add(Loss.EMPTY_DIRECTORY, key);
                } else if (node.expiration().isPresent()) {
                    losses.add(Loss.TIME, key);
                }
            } else if (!key.startsWith(prefix)) {
                losses.add(Loss.OWN_VALUE, key);
            } else {
                String value = node.value().orElse("");
                if (LostBytes.areIn(value)) {
                    losses.add(Loss.DAMAGED, key);
                }
                if (node.expires() && node.remainingTtl().isEmpty()) {
                    losses.add(Loss.TIME, key);
                }
                entries.add(new FileEntry(key.substring(prefix.length()), value, node.remainingTtl()));
            }
        }
        return new FileContents(entries, naming, losses.losses());
    }

    /** What all keys in a directory begin with. In the root that is a slash only where all have it. */
    private String prefix(String directory, List<KeyNode> nodes) {
        String start = String.valueOf(separator);
        if (!directory.equals(KeyPaths.ROOT)) {
            return KeyNames.text(directory) + start;
        }
        boolean allHaveIt = nodes.stream()
                .filter(node -> !node.isDirectory())
                .allMatch(node -> KeyNames.text(node.key()).startsWith(start));
        return allHaveIt ? start : "";
    }

    /** What keys begin with that go into what somebody calls so; without any name they are called as in the file. */
    String prefix(String typed) {
        if (api == ApiVersion.V2) {
            String path = KeyPaths.normalize(typed);
            return path.equals(KeyPaths.ROOT) ? path : path + separator;
        }
        String name = typed.strip();
        return name.isEmpty() || name.charAt(name.length() - 1) == separator ? name : name + separator;
    }

    /** The path of the directory of which all keys begin with this. */
    String top(String prefix) {
        return prefix.length() < 2 ? KeyPaths.ROOT : KeyNames.path(prefix.substring(0, prefix.length() - 1), separator);
    }

    /** Keys that shall be made, after the directories that they are in, and what can not be. */
    record Wanted(Subtree subtree, Losses losses) {}

    /**
     * The keys that a file stands for here.
     *
     * @param top the directory into which all go, which is among them unless it is the root
     */
    Wanted wanted(FileContents contents, String prefix, String top, Instant now) {
        Losses.Collector losses = new Losses.Collector();
        List<KeyNode> keys = new ArrayList<>();
        Set<String> directories = new LinkedHashSet<>();
        for (FileEntry entry : contents.entries()) {
            String name = prefix + entry.name();
            if (name.isEmpty() || (api == ApiVersion.V2 && !isInV2(name))) {
                losses.add(Loss.NAME, entry.name());
            } else if (api == ApiVersion.V2 && ByteText.isBinary(entry.value())) {
                losses.add(Loss.BYTES, entry.name());
            } else {
                String path = KeyNames.path(name, separator);
                KeyPaths.ancestors(path).stream()
                        .filter(above -> !above.equals(KeyPaths.ROOT))
                        .filter(above -> KeyPaths.isAtOrBelow(above, top))
                        .forEach(directories::add);
                keys.add(node(path, entry, now));
            }
        }
        List<KeyNode> nodes = new ArrayList<>();
        directories.forEach(path -> nodes.add(directory(path)));
        for (KeyNode key : keys) {
            if (!directories.contains(key.key())) {
                nodes.add(key);
            } else if (api == ApiVersion.V2) {
                losses.add(Loss.ALSO_DIRECTORY, key.key());
            } else {
                nodes.add(called(key, KeyNames.own(key.key())));
            }
        }
        return new Wanted(new Subtree(nodes), losses.losses());
    }

    /** The v2 API cleans paths, so that other names would be those of other keys. */
    private static boolean isInV2(String name) {
        return name.startsWith("/")
                && KeyPaths.normalize(name).equals(name)
                && !ByteText.isBinary(name)
                && !(name + "/").contains("/./")
                && !(name + "/").contains("/../");
    }

    private static KeyNode node(String path, FileEntry entry, Instant now) {
        return new KeyNode(
                path, Optional.of(entry.value()), false, entry.ttl().map(now::plus), entry.ttl(), List.of(), 0, 0);
    }

    private static KeyNode called(KeyNode key, String path) {
        return new KeyNode(path, key.value(), false, key.expiration(), key.ttl(), List.of(), 0, 0);
    }

    private static KeyNode directory(String path) {
        return new KeyNode(path, Optional.empty(), true, Optional.empty(), Optional.empty(), List.of(), 0, 0);
    }
}
