package io.e3fx.keyspace.disk;

import io.e3fx.files.TemporaryPath;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;

/**
 * A file that only the user can read. Where the operating system allows it, the file is unlinked at once, so that a
 * crash leaves no values on disk. One thread writes it; after that any thread may read.
 */
public final class TemporaryFile implements AutoCloseable {

    private final TemporaryPath temporary;

    /** Not a {@code FileChannel}, because interrupting one reader would close a channel for all readers. */
    private final RandomAccessFile file;

    public TemporaryFile() throws IOException {
        temporary = TemporaryPath.file("keys");
        try {
            file = new RandomAccessFile(temporary.path().toFile(), "rw");
        } finally {
            temporary.tryDelete();
        }
    }

    public long size() throws IOException {
        return file.length();
    }

    /** Returns a stream that the caller must flush but not close, because that would close the file. */
    public OutputStream append() throws IOException {
        return new BufferedOutputStream(new FileOutputStream(file.getFD()));
    }

    public void write(long offset, byte[] bytes) throws IOException {
        synchronized (file) {
            file.seek(offset);
            file.write(bytes);
        }
    }

    /** Names the folder, because the user must free space there. */
    static UncheckedIOException failure(IOException cause) {
        return new UncheckedIOException("temporary folder " + TemporaryPath.root() + ": " + cause.getMessage(), cause);
    }

    public InputStream readFrom(long offset) {
        return new BufferedInputStream(new Section(file, offset));
    }

    @Override
    public void close() {
        try {
            file.close();
            temporary.close();
        } catch (IOException _) {
            // Safe to ignore: the file is deleted when the JVM exits, at the latest.
        }
    }

    /** A stream over the shared file that keeps its own read position. */
    private static final class Section extends InputStream {
        private final RandomAccessFile file;
        private long offset;

        Section(RandomAccessFile file, long offset) {
            this.file = file;
            this.offset = offset;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            synchronized (file) {
                file.seek(offset);
                int count = file.read(into, from, length);
                offset += Math.max(0, count);
                return count;
            }
        }
    }
}
