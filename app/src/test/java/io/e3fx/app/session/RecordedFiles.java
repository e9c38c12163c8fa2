package io.e3fx.app.session;

import io.e3fx.client.Key;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The recorded settings and drafts of formats 1 and 2. */
public final class RecordedFiles {

    /** The keys in the recorded files: one for each way in which format 1 encodes a key. */
    public static final List<Key> KEYS = List.of(
            Key.of("/config/db"),
            Key.of("foo"),
            Key.of("/a//b/"),
            Key.parse("\"/\"", '/'),
            Key.of("/config").own(),
            Key.parse("app:web/one", ':'),
            Key.parse("\"/\\xff\\x00\"", '/'),
            Key.of("/\u2060\ud83d\udc80"));

    /** The keys in the recorded settings. Format 1 settings could not store the last two of {@link #KEYS}. */
    public static final List<Key> KEYS_IN_SETTINGS = KEYS.subList(0, 6);

    private RecordedFiles() {}

    /** Copies the files of a recorded folder. */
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
