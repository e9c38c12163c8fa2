package io.e3fx.keyspace.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.DirectoryTree;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Subtree;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.keyspace.plan.LocalFiles;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.os.NativeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Reads local files and folders into the entries that an import will write. Not thread-safe. */
public final class FileImportPlanner {

    /** The maximum folder depth. Deeper folders are skipped, because they are unlikely to be meant for import. */
    private static final int MAX_DEPTH = 16;

    private final Map<TreePath, Path> files = new LinkedHashMap<>();

    private final OperationLimits limits;

    private final List<String> omitted = new ArrayList<>();
    private int count;
    private long bytes;

    /** Creates a planner for drag-and-dropped files. */
    public FileImportPlanner(List<Path> dropped, OperationLimits limits) {
        this.limits = limits;
        for (Path file : dropped) {
            Path name = file.getFileName();
            if (name != null && !files.containsValue(file)) {
                TreePath key = TreePath.ROOT.child(name.toString());
                if (files.containsKey(key)) {
                    // Two files have the same name. Give this one a distinct path so that it does not replace the
                    // other. The transfer is later rejected with SAME_NAME.
                    key = TreePath.ROOT
                            .child(String.valueOf(file.toAbsolutePath().getParent()))
                            .child(name.toString());
                }
                files.put(key, file);
            }
        }
    }

    /**
     * Returns a path of the form {@code /NAME} for each file. If an earlier file has the same name, the path also
     * includes the file's folder.
     */
    public List<TreePath> names() {
        return List.copyOf(files.keySet());
    }

    /** Reads the files and folders that the transfer imports. Blocks. */
    public WantedEntries read(Transfer transfer, IntConsumer progress) throws TooLargeException, InterruptedException {
        omitted.clear();
        count = 0;
        bytes = 0;
        List<Subtree> sources = new ArrayList<>();
        for (Transfer.Route route : transfer.routes()) {
            List<KeyNode> listing = new ArrayList<>();
            Path file = files.get(route.source());
            if (file != null) {
                add(file, route.source(), 0, listing);
            }
            progress.accept(count);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (count > limits.maxFiles() || bytes > limits.readBounds().maxValueBytes()) {
                throw new TooLargeException(count);
            }
            sources.add(new DirectoryTree(listing, false));
        }
        return new WantedEntries(sources, omitted);
    }

    private void add(Path file, TreePath key, int depth, List<KeyNode> listing) {
        if (count > limits.maxFiles() || bytes > limits.readBounds().maxValueBytes()) {
            return;
        }
        count++;
        boolean isMetadata =
                depth > 0 && UserFiles.isMetadata(file.getFileName().toString());
        if (isMetadata || !NativeText.hasDecodableName(file)) {
            omitted.add(key.bytes().text().substring(1));
            return;
        }
        if (!UserFiles.isFolder(file)) {
            switch (LocalFiles.read(file, limits.maxFileBytes())) {
                case LocalFiles.Content.Data(Bytes value)
                when value.isText() -> {
                    listing.add(new KeyRow(key, Optional.of(value), Optional.empty(), Optional.empty(), 0, 0));
                    bytes += value.size();
                }
                case LocalFiles.Content.TooLarge _, LocalFiles.Content.Data _, LocalFiles.Content.Unreadable _ ->
                    omitted.add(key.bytes().text().substring(1));
            }
            return;
        }
        if (depth >= MAX_DEPTH) {
            omitted.add(key.bytes().text().substring(1));
            return;
        }
        listing.add(new DirectoryNode(key));
        try (Stream<Path> inside = Files.list(file)) {
            // Read enough to exceed the limit even without a volume's internal entries.
            List<Path> children =
                    inside.limit(2L * limits.maxFiles() + 1).sorted().toList();
            for (Path child : UserFiles.withoutVolumeData(children)) {
                add(child, key.child(child.getFileName().toString()), depth + 1, listing);
            }
        } catch (IOException _) {
            omitted.add(key.bytes().text().substring(1));
        }
    }
}
