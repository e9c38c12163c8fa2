package io.e3fx.app.formats;

import io.e3fx.launcher.client.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Reads what gzip has packed. Stateless. */
public final class Gzip {

    private Gzip() {}

    /** What is in the value; absent when it is damaged, or more than anybody reads. */
    public static Optional<Bytes> unpacked(Bytes value) {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(value.toArray()))) {
            byte[] bytes = in.readNBytes(Formats.MOST_CHARACTERS + 1);
            return bytes.length > Formats.MOST_CHARACTERS ? Optional.empty() : Optional.of(Bytes.of(bytes));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
