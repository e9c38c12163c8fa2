package io.e3fx.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32;

/** The positions in both keyspaces from which watches resume. A file has the two numbers, and their CRC-32. */
public record Revisions(long v3Revision, long v2Index) {
    public static final Revisions NONE = new Revisions(0, 0);

    private static final int NUMBERS_BYTES = 2 * Long.BYTES;
    private static final int FILE_BYTES = NUMBERS_BYTES + Integer.BYTES;

    /** Returns the file in which a member records the highest positions that it has reached. */
    public static Path memberFile(Path dataDirectory) {
        return dataDirectory.resolve("member").resolve("revisions");
    }

    /** Returns empty if the file is missing, unreadable or corrupt. */
    public static Optional<Revisions> read(Path file) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            if (bytes.limit() != FILE_BYTES || bytes.getInt(NUMBERS_BYTES) != checksum(bytes)) {
                return Optional.empty();
            }
            return Optional.of(new Revisions(bytes.getLong(), bytes.getLong()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Returns the content of a file, which always has the same length. */
    public byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES).putLong(v3Revision).putLong(v2Index);
        return bytes.putInt(checksum(bytes)).array();
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes.slice(0, NUMBERS_BYTES));
        return (int) crc.getValue();
    }

    public Revisions max(Revisions other) {
        return new Revisions(Math.max(v3Revision, other.v3Revision), Math.max(v2Index, other.v2Index));
    }
}
