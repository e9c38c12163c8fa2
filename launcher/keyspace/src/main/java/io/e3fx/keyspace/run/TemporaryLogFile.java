package io.e3fx.keyspace.run;

import io.e3fx.files.TemporaryPath;
import io.e3fx.keyspace.disk.TemporaryFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The log of a run that nobody resumes, such as that of a command. */
final class TemporaryLogFile implements LogFile {
    private static final int MAX_MEMORY_BYTES = 1 << 20;

    private final Path folder = TemporaryPath.root();
    private byte[] start = new byte[0];
    private @Nullable TemporaryFile rest;
    private long size;

    @Override
    public Path location() {
        return folder.resolve("e3fx");
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public long freeBytes() {
        return rest == null ? Long.MAX_VALUE : folder.toFile().getUsableSpace();
    }

    @Override
    public void write(long offset, byte[] bytes) throws IOException {
        if (rest == null && offset + bytes.length <= MAX_MEMORY_BYTES) {
            start = Arrays.copyOf(start, (int) offset + bytes.length);
            System.arraycopy(bytes, 0, start, (int) offset, bytes.length);
        } else {
            TemporaryFile file = rest == null ? new TemporaryFile() : rest;
            rest = file;
            file.write(offset - start.length, bytes);
        }
        size = offset + bytes.length;
    }

    @Override
    public byte[] read(long offset, int length) throws IOException {
        return offset < start.length
                ? Arrays.copyOfRange(start, (int) offset, (int) offset + length)
                : Objects.requireNonNull(rest).readFrom(offset - start.length).readNBytes(length);
    }

    @Override
    public void keep() {
        // Nothing outlives the process.
    }

    @Override
    public void release() {
        // Nothing was kept.
    }

    @Override
    public void close() {
        if (rest != null) {
            rest.close();
        }
    }
}
