package io.e3fx.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** A snapshot from etcd 3.5.30 with sample data, and the responses that etcd gave when all of its keys were read. */
final class Samples {
    static final Path FOLDER = Path.of("src/test/resources/samples");
    static final Path FEATURES = FOLDER.resolve("features.db.gz");

    private Samples() {}

    static byte[] gunzip(Path file) throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return in.readAllBytes();
        }
    }

    static SnapshotFile open(Path file) throws IOException, InterruptedException {
        return SnapshotFile.open(file, _ -> {});
    }

    static List<Change> changes(SnapshotFile file) throws IOException, InterruptedException {
        List<Change> changes = new ArrayList<>();
        file.forEachChange(_ -> {}, changes::add);
        return changes;
    }
}
