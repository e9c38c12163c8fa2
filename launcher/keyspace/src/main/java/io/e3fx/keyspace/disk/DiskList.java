package io.e3fx.keyspace.disk;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An append-only list in a {@link TemporaryFile}, which needs 8 bytes of heap per element. A small list never touches
 * the disk. I/O errors and interruption surface as {@link UncheckedIOException}. Thread-safe; {@link #size} never blocks.
 */
public final class DiskList<T> extends AbstractList<T> implements RandomAccess, AutoCloseable {
    private static final int MAX_TAIL_BYTES = 1 << 20;
    private static final int WINDOW_BYTES = 32 << 10;

    private final Codec<T> codec;

    /** The elements after those in the file. */
    private final ByteArrayOutputStream tail = new ByteArrayOutputStream();

    private final DataOutputStream out = new DataOutputStream(tail);

    /** Where each element starts, and where the last one ends. */
    private long[] offsets = new long[16];

    private volatile int size;
    private @Nullable TemporaryFile file;
    private long fileBytes;

    /** The bytes that were read last, which usually contain the next element too. */
    private byte[] window = new byte[0];

    private long windowOffset;

    public DiskList(Codec<T> codec) {
        this.codec = codec;
    }

    @Override
    public synchronized boolean add(T element) {
        try {
            if (tail.size() > MAX_TAIL_BYTES) {
                spill();
            }
            codec.write(out, element);
        } catch (IOException e) {
            throw TemporaryFile.failure(e);
        }
        int count = size + 1;
        if (count == offsets.length) {
            offsets = Arrays.copyOf(offsets, count + count / 2);
        }
        offsets[count] = fileBytes + tail.size();
        size = count;
        return true;
    }

    private void spill() throws IOException {
        TemporaryFile target = file == null ? new TemporaryFile() : file;
        file = target;
        target.write(fileBytes, tail.toByteArray());
        fileBytes += tail.size();
        tail.reset();
    }

    @Override
    public synchronized T get(int index) {
        long from = offsets[Objects.checkIndex(index, size)];
        int length = (int) (offsets[index + 1] - from);
        try {
            if (from < windowOffset || from + length > windowOffset + window.length) {
                moveWindow(from, length);
            }
            return codec.read(
                    new DataInputStream(new ByteArrayInputStream(window, (int) (from - windowOffset), length)));
        } catch (IOException e) {
            throw TemporaryFile.failure(e);
        }
    }

    private void moveWindow(long from, int length) throws IOException {
        if (file == null || from >= fileBytes) {
            window = tail.toByteArray();
            windowOffset = fileBytes;
            return;
        }
        byte[] bytes = new byte[(int) Math.min(Math.max(length, WINDOW_BYTES), fileBytes - from)];
        new DataInputStream(file.readFrom(from)).readFully(bytes);
        window = bytes;
        windowOffset = from;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public synchronized void close() {
        if (file != null) {
            file.close();
        }
    }
}
