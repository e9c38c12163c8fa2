package io.e3fx.app.operations;

import io.e3fx.app.files.UserFiles;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.LostBytes;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Makes files of keys, and folders of directories. Stateless. */
public final class OutgoingFiles {

    /** What can be written while a mouse button is held down; more is left to programs. */
    static final SubtreeReader.Bounds MOST = new SubtreeReader.Bounds(200, 4L * 1024 * 1024);

    /** What no name of a file may have on one system or another. */
    private static final String UNFIT = "[<>:\"/\\\\|?*\\p{Cntrl}\\p{Cs}]";

    /** The start of a name that Windows treats as a device, with or without an extension. */
    private static final String DEVICE =
            "(?i)^(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[0-9\u00b9\u00b2\u00b3])(?= *(\\.|$))";

    private OutgoingFiles() {}

    /**
     * Writes keys and directories with all that is listed below them; waits for the cluster and the disk.
     *
     * @param folder where, empty before
     * @return one file or folder for each; none at all if something could not be read, is too much, or has lost bytes
     * @throws IOException if the disk does not take it
     */
    public static List<Path> write(KeyAccess keys, List<Key> paths, Path folder, BooleanSupplier isCancelled)
            throws IOException {
        List<Subtree> subtrees = new ArrayList<>();
        int nodes = 0;
        long bytes = 0;
        for (Key path : paths) {
            Optional<Subtree> subtree = read(keys, path, isCancelled);
            if (subtree.isEmpty()) {
                return List.of();
            }
            nodes += subtree.get().nodes().size();
            bytes += subtree.get().valueBytes();
            if (nodes > MOST.maxNodes() || bytes > MOST.maxValueBytes()) {
                return List.of();
            }
            subtrees.add(subtree.get());
        }
        List<Path> written = new ArrayList<>();
        for (Subtree subtree : subtrees) {
            written.add(write(subtree, folder));
        }
        return written;
    }

    private static Optional<Subtree> read(KeyAccess keys, Key path, BooleanSupplier isCancelled) {
        return new SubtreeReader(keys, MOST).read(path, isCancelled, _ -> {})
                                instanceof SubtreeReader.Result.Read(Subtree subtree)
                        && subtree.nodes().stream()
                                .flatMap(node -> node.value().stream())
                                .noneMatch(LostBytes::areIn)
                ? Optional.of(subtree)
                : Optional.empty();
    }

    private static Path write(Subtree subtree, Path folder) throws IOException {
        Map<Key, Path> folders = new HashMap<>();
        Path first = folder;
        for (KeyNode node : subtree.nodes()) {
            boolean isFirst = folders.isEmpty() && first.equals(folder);
            Path parent = isFirst ? folder : folders.getOrDefault(node.key().parent(), folder);
            Path place = free(parent, fileName(node.key().name().text()));
            if (node.isDirectory()) {
                folders.put(node.key(), Files.createDirectory(place));
            } else {
                Files.write(place, node.value().orElse(Bytes.EMPTY).toArray());
            }
            if (isFirst) {
                first = place;
            }
        }
        return first;
    }

    /** A name that a file can have on every system, for something that is called so. */
    public static String fileName(String called) {
        String name = called.replaceAll(UNFIT, "_").replaceFirst(DEVICE, "$1_");
        if (UserFiles.isMetadata(name)) {
            // An import would skip it.
            return name + "_";
        }
        if (name.isBlank() || name.matches("\\.{1,2}")) {
            return "_";
        }
        // Windows drops trailing dots and spaces.
        return name.endsWith(".") || name.endsWith(" ") ? name + "_" : name;
    }

    /** Two keys may have the same name where signs are not told apart. */
    private static Path free(Path parent, String name) {
        Path place = parent.resolve(name);
        while (Files.exists(place)) {
            place = place.resolveSibling(place.getFileName() + "_");
        }
        return place;
    }
}
