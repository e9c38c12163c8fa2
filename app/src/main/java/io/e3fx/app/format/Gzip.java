package io.e3fx.app.format;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.syntax.Formats;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Decompresses gzip data. Stateless. */
public final class Gzip {

    private Gzip() {}

    /** Returns the decompressed value; absent if the data is corrupt or too large to display. */
    public static Optional<Bytes> decompress(Bytes value) {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(value.toArray()))) {
            byte[] bytes = in.readNBytes(Formats.MAX_CHARACTERS + 1);
            return bytes.length > Formats.MAX_CHARACTERS ? Optional.empty() : Optional.of(Bytes.of(bytes));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
