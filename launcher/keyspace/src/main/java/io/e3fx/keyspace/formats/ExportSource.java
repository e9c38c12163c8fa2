package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LostBytes;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.TreeSink;
import io.e3fx.client.tree.Walk;
import io.e3fx.keyspace.disk.Spool;
import io.e3fx.keyspace.formats.FileContents.Naming;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The keys of an export, which are read from the cluster once and can then be written in any format.
 *
 * <p>An exported file lists a directory's keys first, then its subdirectories in descending order. Do not change this
 * order, so that exports from different releases can be compared. {@link ExportAdapter} sorts YAML and properties again.
 *
 * <p>One thread fills the source; after that any thread may read it.
 */
public final class ExportSource implements TreeSink, AutoCloseable {

    /** The offset that makes a key such as {@code /a} sort after the keys in the directory {@code /a}. */
    private static final long OWN_RANK = 1L << Integer.SIZE;

    private static final int KEYS_PER_PROGRESS_UPDATE = 1_000;

    /** Is notified on the reading thread. */
    public interface Progress {
        /** Reports the number of keys so far, and the total as far as it is known. The total is 0 for v2. */
        void read(int keys, long knownKeys);
    }

    private final List<TreePath> selection;
    private final char separator;
    private final boolean arrivesInKeyOrder;
    private final Spool<FileEntry> spool = FileEntryCodec.newSpool();
    private final BitSet discarded = new BitSet(0);
    private Losses.Collector losses = new Losses.Collector();
    private Losses markedLosses = Losses.NONE;
    private Optional<Bytes> exactPrefix = Optional.empty();
    private Progress progress = (_, _) -> {};
    private boolean wantsTtls;
    private boolean hasSkippedTtls;
    private long knownKeys;
    private int markedCount;
    private int count;
    private int selected;
    private boolean isOneKey;
    private boolean haveLeadingSeparator = true;
    private Bytes leastKey = Bytes.EMPTY;
    private Bytes greatestKey = Bytes.EMPTY;

    /**
     * Creates an empty source.
     *
     * @param selection non-overlapping keys and directories, in the order in which they are read
     * @param arrivesInKeyOrder true if the keys arrive sorted by key and must be reordered for the export; false if
     *     they already arrive in export order
     */
    public ExportSource(List<TreePath> selection, char separator, boolean arrivesInKeyOrder) {
        this.selection = selection;
        this.separator = separator;
        this.arrivesInKeyOrder = arrivesInKeyOrder;
    }

    /**
     * Creates a source for the v3 keys with the given prefix, which may be empty. An export with relative names strips
     * exactly this prefix from each key.
     */
    public static ExportSource below(Bytes prefix, char separator) {
        ExportSource source = new ExportSource(List.of(TreePath.ofPrefix(prefix)), separator, true);
        source.exactPrefix = Optional.of(prefix);
        return source;
    }

    /**
     * Reads the selected keys into this source, and returns the revision at which they were read; empty if the keyspace
     * has no revisions. Blocks.
     *
     * @param withTtls whether to read the TTLs of v3 keys, which takes a request for each lease
     */
    public OptionalLong read(KeyAccess keys, boolean withTtls, Progress listener)
            throws EtcdException, InterruptedException {
        wantsTtls = withTtls;
        progress = listener;
        Scan.Coverage coverage = keys.walk(Walk.atOneRevision(selection), this);
        Bytes prefix = exactPrefix.orElse(Bytes.EMPTY);
        coverage.unreadable().stream()
                .filter(range -> range.from().startsWith(prefix) || range.contains(new Key(prefix)))
                .forEach(range -> losses.add(Loss.UNREADABLE, range.toString()));
        return coverage.revision();
    }

    /** Whether some keys have TTLs that were not read. */
    public boolean hasSkippedTtls() {
        return hasSkippedTtls;
    }

    @Override
    public boolean wantsTtl(KeyRow node) {
        hasSkippedTtls |= !wantsTtls;
        return wantsTtls;
    }

    @Override
    public void entry(KeyRow node) {

        TreePath key = node.path();
        if (selection.getFirst().isRoot() && !key.bytes().startsWith(exactPrefix.orElse(Bytes.EMPTY))) {
            return;
        }
        if (KeyEntry.isMarker(node)) {
            losses.add(Loss.MARKER, key.toString());
            return;
        }
        Bytes value = node.value().orElse(Bytes.EMPTY);
        if (LostBytes.areIn(value)) {
            losses.add(Loss.LOST_BYTES, key.toString());
        }
        if (node.expires() && node.remainingTtl().isEmpty()) {
            losses.add(Loss.TTL, key.toString());
        }
        isOneKey = key.equals(selection.getFirst());
        haveLeadingSeparator &= key.bytes().indexOf(separator, 0) == 0;
        if (count == 0 || key.bytes().compareTo(leastKey) < 0) {
            leastKey = key.bytes();
        }
        if (key.bytes().compareTo(greatestKey) > 0) {
            greatestKey = key.bytes();
        }
        spool.add(
                arrivesInKeyOrder ? sortKey(key) : Bytes.EMPTY,
                count + (key.isOwnKey() ? OWN_RANK : 0),
                new FileEntry(key.bytes(), value, node.remainingTtl()));
        if (++count % KEYS_PER_PROGRESS_UPDATE == 0) {
            progress.read(count, knownKeys);
        }
    }

    /**
     * Returns a sort key for the directory that contains {@code key}. In an export, a directory precedes its
     * subdirectories, and sibling directories are in descending order. Inverting the bytes of the directory's prefix
     * gives that order.
     */
    private Bytes sortKey(TreePath key) {
        while (selected < selection.size() - 1 && !key.isAtOrBelow(selection.get(selected))) {
            selected++;
        }
        byte[] prefix = key.parent().prefix().toArray();
        ByteBuffer order = ByteBuffer.allocate(Integer.BYTES + prefix.length).putInt(selected);
        for (byte b : prefix) {
            order.put((byte) ~b);
        }
        return Bytes.of(order.array());
    }

    @Override
    public void omitted(TreePath path, TreeSink.Omission omission) {
        switch (omission) {
            case EMPTY_DIRECTORY -> losses.add(Loss.EMPTY_DIRECTORY, path.toString());
            case DIRECTORY_TTL -> losses.add(Loss.TTL, path.toString());
            case DELETED -> {}
        }
    }

    @Override
    public void pageEnded(Scan.Page page) {
        knownKeys = page.knownKeys();
        progress.read(count, knownKeys);
        markedCount = count;
        markedLosses = losses.losses();
    }

    @Override
    public void pageDiscarded() {
        discarded.set(markedCount, count);
        losses = new Losses.Collector(markedLosses);
    }

    /** Returns what the export cannot preserve in any file format, such as unreadable keys or empty directories. */
    Losses losses() {
        return losses.losses();
    }

    /**
     * Visits the entries in output order.
     *
     * @param unnamed receives the keys that cannot be given a relative name, because they do not start with the
     *     exported prefix
     */
    void forEach(Naming naming, Consumer<FileEntry> named, Consumer<Bytes> unnamed) {
        Bytes prefix = naming == Naming.WHOLE ? Bytes.EMPTY : strippedPrefix();
        for (Spool.Item<FileEntry> item : spool) {
            Bytes key = item.entry().name();
            if (discarded.get((int) item.rank())) {
                continue;
            }
            if (key.startsWith(prefix)) {
                named.accept(item.entry().withName(Placement.name(key, prefix, separator)));
            } else {
                unnamed.accept(key);
            }
        }
    }

    /** Whether the exported directory is a key itself. */
    boolean hasKeyWithoutRelativeName() {
        Bytes prefix = strippedPrefix();
        // The keys that begin with a prefix are adjacent.
        boolean allHavePrefix = leastKey.startsWith(prefix) && greatestKey.startsWith(prefix);
        return count > 0 && !allHavePrefix;
    }

    /** Returns the prefix that relative names lack. */
    public Bytes strippedPrefix() {
        return exactPrefix.orElseGet(this::prefix);
    }

    /**
     * Returns the prefix to strip from the keys. When the root is exported, the leading separator is stripped only if
     * all keys have it.
     */
    private Bytes prefix() {
        TreePath directory = selection.size() == 1 && !isOneKey ? selection.getFirst() : commonDirectory();
        return directory.isRoot() && haveLeadingSeparator ? Bytes.of(String.valueOf(separator)) : directory.prefix();
    }

    private TreePath commonDirectory() {
        TreePath directory = selection.getFirst().asPlainPath().parent();
        for (TreePath key : selection) {
            while (!key.isAtOrBelow(directory)) {
                directory = directory.parent();
            }
        }
        return directory;
    }

    @Override
    public void close() {
        spool.close();
    }
}
