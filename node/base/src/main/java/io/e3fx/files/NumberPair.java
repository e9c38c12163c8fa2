package io.e3fx.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32;

/** Two numbers in a file that is overwritten in place. Their CRC-32 follows them. */
record NumberPair(long first, long second) {
    private static final int NUMBERS_BYTES = 2 * Long.BYTES;
    static final int BYTES = NUMBERS_BYTES + Integer.BYTES;

    /** Returns empty if the file is missing, unreadable or too short, or if the pair is corrupt. */
    static Optional<NumberPair> read(Path file, int offset) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            if (bytes.limit() < offset + BYTES) {
                return Optional.empty();
            }
            bytes.position(offset);
            NumberPair pair = new NumberPair(bytes.getLong(), bytes.getLong());
            return Optional.of(pair).filter(_ -> bytes.getInt() == checksum(bytes, offset));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(first).putLong(second);
        return bytes.putInt(checksum(bytes, 0)).array();
    }

    private static int checksum(ByteBuffer bytes, int offset) {
        CRC32 crc = new CRC32();
        crc.update(bytes.slice(offset, NUMBERS_BYTES));
        return (int) crc.getValue();
    }
}
