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
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The keys of an export, which are read from the cluster once and can then be written in any format. They are sorted
 * by key; {@link ExportAdapter} groups them by directory for a nested format.
 *
 * <p>One thread fills the source; after that any thread may read it.
 */
public final class ExportSource implements TreeSink, AutoCloseable {

    private static final int KEYS_PER_PROGRESS_UPDATE = 1_000;

    /** Is notified on the reading thread. */
    public interface Progress {
        /** Reports the number of keys so far, and the total as far as it is known. The total is 0 for v2. */
        void read(int keys, long knownKeys);
    }

    private final List<TreePath> selection;
    private final char separator;
    private final Set<TreePath> selectedPaths;
    private final Spool<FileEntry> spool = FileEntryCodec.newSpool();
    private final BitSet discarded = new BitSet(0);
    private final BitSet expiring = new BitSet(0);
    private final BitSet selectedSingly = new BitSet(0);
    private final Set<TreePath> expiringDirectories = new HashSet<>();
    private Losses.Collector losses = new Losses.Collector();
    private Losses markedLosses = Losses.NONE;
    private Optional<Bytes> exactPrefix = Optional.empty();
    private Progress progress = (_, _) -> {};
    private boolean wantsTtls;
    private boolean hasSkippedTtls;
    private long knownKeys;
    private int markedCount;
    private int count;
    private boolean isOneKey;
    private boolean haveLeadingSeparator = true;
    private Bytes leastKey = Bytes.EMPTY;
    private Bytes greatestKey = Bytes.EMPTY;

    /**
     * Creates an empty source.
     *
     * @param selection non-overlapping keys and directories, in the order in which they are read
     */
    public ExportSource(List<TreePath> selection, char separator) {
        this.selection = selection;
        this.separator = separator;
        selectedPaths = Set.copyOf(selection);
    }

    /**
     * Creates a source for the v3 keys with the given prefix, which may be empty. An export with relative names strips
     * exactly this prefix from each key.
     */
    public static ExportSource below(Bytes prefix, char separator) {
        ExportSource source = new ExportSource(List.of(TreePath.ofPrefix(prefix)), separator);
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
        expiring.set(count, node.expires());
        selectedSingly.set(count, selectedPaths.contains(key));
        isOneKey = key.equals(selection.getFirst());
        haveLeadingSeparator &= key.bytes().indexOf(separator, 0) == 0;
        if (count == 0 || key.bytes().compareTo(leastKey) < 0) {
            leastKey = key.bytes();
        }
        if (key.bytes().compareTo(greatestKey) > 0) {
            greatestKey = key.bytes();
        }
        spool.add(key.bytes(), count, new FileEntry(key.bytes(), value, node.remainingTtl()));
        if (++count % KEYS_PER_PROGRESS_UPDATE == 0) {
            progress.read(count, knownKeys);
        }
    }

    @Override
    public void omitted(TreePath path, TreeSink.Omission omission) {
        switch (omission) {
            case EMPTY_DIRECTORY -> losses.add(Loss.EMPTY_DIRECTORY, path.toString());
            case DIRECTORY_TTL -> expiringDirectories.add(path);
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
     * Visits the entries in key order.
     *
     * @param report receives the keys that are omitted, or lose their TTLs
     */
    void forEach(
            Naming naming,
            FileFormat format,
            LeasedKeys leased,
            Consumer<FileEntry> named,
            BiConsumer<Loss, String> report) {
        Bytes prefix = naming == Naming.WHOLE ? Bytes.EMPTY : strippedPrefix();
        for (Spool.Item<FileEntry> item : spool) {
            Bytes key = item.entry().name();
            int position = (int) item.rank();
            if (discarded.get(position)) {
                continue;
            }
            boolean losesTtl = losesTtl(item, format);
            if (losesTtl && leased == LeasedKeys.SKIP && !selectedSingly.get(position)) {
                report.accept(Loss.LEASED, key.toString());
            } else if (!key.startsWith(prefix)) {
                report.accept(Loss.OWN_VALUE, key.toString());
            } else {
                named.accept(item.entry().withName(Placement.name(key, prefix, separator)));
                if (losesTtl) {
                    report.accept(Loss.TTL, key.toString());
                }
            }
        }
    }

    /** No format has the TTL of a v2 directory, with which its keys expire. */
    private boolean losesTtl(Spool.Item<FileEntry> item, FileFormat format) {
        if (expiring.get((int) item.rank())) {
            return !format.supportsTtl() || item.entry().ttl().isEmpty();
        }
        return !expiringDirectories.isEmpty()
                && TreePath.of(item.entry().name(), separator).ancestors().stream()
                        .anyMatch(expiringDirectories::contains);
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
