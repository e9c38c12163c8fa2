package io.e3fx.app.session;

import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Test fixtures: settings and draft files that were saved in format versions 1 and 2. */
public final class RecordedFiles {

    /**
     * The keys in the recorded files. Together they cover every kind of key encoding in version 1 of the file format.
     */
    public static final List<TreePath> KEYS = List.of(
            TreePath.of("/config/db"),
            TreePath.of("foo"),
            TreePath.of("/a//b/"),
            TreePath.parse("\"/\"", '/'),
            TreePath.of("/config").asOwnKey(),
            TreePath.parse("app:web/one", ':'),
            TreePath.parse("\"/\\xff\\x00\"", '/'),
            TreePath.of("/\u2060\ud83d\udc80"));

    /**
     * The keys in the recorded settings files. The last two of {@link #KEYS} are omitted, because version 1 of the
     * settings format could not store them.
     */
    public static final List<TreePath> KEYS_IN_SETTINGS = KEYS.subList(0, 6);

    private RecordedFiles() {}

    /** Copies the files of a test resource folder to the target directory. */
    public static void copy(String folder, Path target) throws IOException, URISyntaxException {
        Path source = Path.of(RecordedFiles.class.getResource("/" + folder).toURI());
        Files.createDirectories(target);
        try (Stream<Path> files = Files.list(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, target.resolve(file.getFileName().toString()));
            }
        }
    }
}
