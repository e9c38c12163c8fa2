package io.e3fx.app.keys.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The settings that a table can show as columns. Immutable.
 *
 * @param paths in the order in which they were found
 * @param keyCount the number of keys that they are from
 * @param isFinal whether no more keys will be read
 */
public record ColumnOffer(List<String> paths, int keyCount, boolean isFinal) {

    /** Some values have IDs as names, and so bring new paths with every row. */
    public static final int MAX_PATHS = 1_000;

    public static final ColumnOffer NONE = new ColumnOffer(List.of(), 0, false);

    /** Returns this offer with the settings of further keys. Blocks. See {@link RowReads#read} for the limit and {@code isFlat}. */
    ColumnOffer with(KeyAccess access, List<TreePath> keys, boolean isFlat, boolean isLast)
            throws EtcdException, InterruptedException {
        Set<String> all = new LinkedHashSet<>(paths);
        AtomicInteger count = new AtomicInteger(keyCount);
        boolean isComplete = RowReads.read(access, keys, isFlat, entry -> {
            if (all.size() < MAX_PATHS) {
                RowSettings.of(entry).ifPresent(outline -> RowSettings.addPaths(outline, all, MAX_PATHS));
                count.incrementAndGet();
            }
        });
        return new ColumnOffer(List.copyOf(all), count.get(), isLast || !isComplete || all.size() >= MAX_PATHS);
    }
}
