package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.disk.TemporaryFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Makes the end of a CSV export in a pipe recognizable, although CSV has no end marker. Only the last write ends with a
 * row's newline, so the output of an export that fails or is killed ends inside a row. Not thread-safe.
 */
final class PipedCsv extends OutputStream {

    /** POSIX never splits a write of this size to a pipe. */
    private static final int MAX_WRITE_BYTES = 512;

    private final OutputStream pipe;
    private final byte[] pending = new byte[MAX_WRITE_BYTES];
    private int length;

    PipedCsv(OutputStream pipe) {
        this.pipe = pipe;
    }

    /** Whether the input starts as an export does, and lacks the newline with which an export ends. */
    static boolean isTruncated(TemporaryFile input) throws IOException {
        byte[] header = CsvFile.HEADER.getBytes(StandardCharsets.UTF_8);
        try (InputStream start = input.readFrom(0);
                InputStream end = input.readFrom(input.size() - 1)) {
            return Arrays.equals(start.readNBytes(header.length), header) && end.read() != '\n';
        }
    }

    @Override
    public void write(int next) throws IOException {
        if (length == pending.length) {
            writePending();
        }
        pending[length++] = (byte) next;
    }

    /** Holds a last newline back. One that precedes another is inside quotes, where a reader misses the closing one. */
    private void writePending() throws IOException {
        if (pending[length - 1] == '\n') {
            pipe.write(pending, 0, length - 1);
            pending[0] = '\n';
            length = 1;
        } else {
            pipe.write(pending, 0, length);
            length = 0;
        }
    }

    /** Writes the rest of an export that is complete. */
    void finish() throws IOException {
        pipe.write(pending, 0, length);
    }
}
