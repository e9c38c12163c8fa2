package io.e3fx.keyspace.plan;

import io.e3fx.client.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads local files for use as values. Stateless. */
public final class LocalFiles {

    /** The result of reading a file. Immutable. */
    public sealed interface Content {
        record Data(Bytes bytes) implements Content {}

        /** The file exceeds the maximum value size. */
        record TooLarge(int maxBytes) implements Content {}

        record Unreadable(String details) implements Content {}
    }

    private LocalFiles() {}

    /** Reads a file of at most {@code maxBytes}. Blocks on disk I/O. */
    public static Content read(Path file, int maxBytes) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            return bytes.length > maxBytes ? new Content.TooLarge(maxBytes) : new Content.Data(Bytes.of(bytes));
        } catch (IOException failure) {
            return new Content.Unreadable(String.valueOf(failure.getMessage()));
        }
    }
}
