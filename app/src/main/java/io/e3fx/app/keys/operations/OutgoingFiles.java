package io.e3fx.app.keys.operations;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.files.Folders;
import io.e3fx.keyspace.formats.UserFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The files and folders that represent keys and directories dragged out of the app. They are held in memory until they
 * are written. Not modified after {@link #read}.
 */
public final class OutgoingFiles {

    /**
     * The limits on the number and total size of the dragged keys. They are low, because the files must be written
     * during the drag.
     */
    static final ReadBounds BOUNDS = new ReadBounds(200, 4L * 1024 * 1024);

    private final Path folder;
    private final List<Path> roots = new ArrayList<>();
    private final List<Path> directories = new ArrayList<>();
    private final Map<Path, Bytes> files = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    private OutgoingFiles(Path folder) {
        this.folder = folder;
    }

    /**
     * Reads keys and directories recursively. Blocks on the cluster, but does not touch the disk.
     *
     * @param folder where the files will be written
     * @return empty if any key could not be read or has lost non-UTF-8 bytes, or if the data is too large
     */
    static Optional<OutgoingFiles> read(KeyAccess keys, List<TreePath> paths, Path folder) throws InterruptedException {
        OutgoingFiles outgoing = new OutgoingFiles(folder);
        int nodes = 0;
        long bytes = 0;
        for (TreePath path : paths) {
            Optional<Subtree> subtree = read(keys, path);
            if (subtree.isEmpty()) {
                return Optional.empty();
            }
            nodes += subtree.get().size(path);
            bytes += subtree.get().valueBytes();
            if (nodes > BOUNDS.maxNodes() || bytes > BOUNDS.maxValueBytes()) {
                return Optional.empty();
            }
            outgoing.add(DirectoryTree.of(subtree.get(), path));
        }
        return Optional.of(outgoing);
    }

    private static Optional<Subtree> read(KeyAccess keys, TreePath path) throws InterruptedException {
        try {
            return Optional.of(keys.subtree(path, BOUNDS, _ -> {}))
                    .filter(subtree -> subtree.keys().stream()
                            .flatMap(node -> node.value().stream())
                            .noneMatch(LostBytes::areIn));
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    private void add(List<KeyNode> tree) {
        Map<TreePath, Path> parents = new HashMap<>();
        for (KeyNode node : tree) {
            Path parent = parents.getOrDefault(node.path().parent(), folder);
            Path place =
                    uniquePath(parent, UserFiles.fileName(node.path().name().text()));
            if (node instanceof DirectoryNode) {
                parents.put(node.path(), place);
                directories.add(place);
            } else {
                files.put(place, node.value().orElse(Bytes.EMPTY));
            }
            if (node.equals(tree.getFirst())) {
                roots.add(place);
            }
        }
    }

    /** Returns the top-level file or folder for each dragged key or directory. */
    List<Path> roots() {
        return List.copyOf(roots);
    }

    /** Writes the files with owner-only permissions. */
    void write() throws IOException {
        for (Path directory : directories) {
            Folders.createPrivate(directory);
        }
        for (Map.Entry<Path, Bytes> file : files.entrySet()) {
            Folders.writePrivate(file.getKey(), file.getValue().toArray());
        }
    }

    /**
     * Returns a path that no other key uses, appending underscores if the name is taken. Names that differ only in case
     * or Unicode normalization count as equal, as they do on some file systems.
     */
    private Path uniquePath(Path parent, String name) {
        Path place = parent.resolve(name);
        while (!taken.add(
                Normalizer.normalize(place.toString(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT))) {
            place = place.resolveSibling(place.getFileName() + "_");
        }
        return place;
    }
}
