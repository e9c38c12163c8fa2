package io.e3fx.client.kv;

import io.e3fx.client.TooLargeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/** Collects the entries of a v3 scan in memory, and fails the scan if they exceed the bounds. Not thread-safe. */
public final class BoundedEntries<E extends Versioned> implements Scan.Sink<E> {
    private final List<E> entries = new ArrayList<>();
    private final ReadBounds bounds;
    private final IntConsumer progress;
    private long valueBytes;

    /** Creates a sink that passes the number of entries so far to {@code progress} after each page. */
    public BoundedEntries(ReadBounds bounds, IntConsumer progress) {
        this.bounds = bounds;
        this.progress = progress;
    }

    @Override
    public void entry(E entry) throws TooLargeException {
        entries.add(entry);
        valueBytes += entry.valueBytes();
        bounds.check(entries.size(), valueBytes);
    }

    @Override
    public void pageEnded(Scan.Page page) {
        progress.accept(entries.size());
    }

    public List<E> entries() {
        return List.copyOf(entries);
    }
}
