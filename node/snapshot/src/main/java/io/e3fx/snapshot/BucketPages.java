package io.e3fx.snapshot;

import io.e3fx.snapshot.BoltReader.Entry;
import io.e3fx.snapshot.BoltReader.Page;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.function.IntFunction;

/**
 * The sound leaves of a bucket, and the gaps between them. A lost write leaves a page with a valid header and earlier
 * content, so each page must also fit the keys that its branch gives it.
 */
final class BucketPages {
    private static final byte[] UNBOUNDED = {};

    /** Fewer zeros at the end of a value are no evidence of a zeroed page. */
    private static final int MIN_ZEROS = 64;

    /** The keys of a bad page, excluding {@code end}. An empty key is no bound. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    record Gap(byte[] first, byte[] end, String cause) {}

    private final DatabaseFile file;
    private final BoltReader reader;
    private final String name;
    private final List<Page> leaves = new ArrayList<>();
    private final List<Gap> gaps = new ArrayList<>();
    private final BitSet used = new BitSet();
    private final Set<Long> tornValues = new HashSet<>();
    private long rowCount;

    /** Walks the bucket that an element of the root page names. */
    BucketPages(DatabaseFile file, Entry bucket) throws IOException, InterruptedException {
        this.file = file;
        reader = new BoltReader(file);
        name = new String(bucket.key(), StandardCharsets.UTF_8);
        try {
            descend(reader.root(bucket), UNBOUNDED, UNBOUNDED, 0);
        } catch (SnapshotException bad) {
            gaps.add(new Gap(UNBOUNDED, UNBOUNDED, bad.detail()));
        }
        gaps.sort(Comparator.comparing(Gap::first, Arrays::compareUnsigned));
    }

    List<Gap> gaps() {
        return gaps;
    }

    long rowCount() {
        return rowCount;
    }

    boolean uses(long page) {
        return used.get((int) page);
    }

    /** Whether a page within the value is zeroed, or is the start of another leaf or branch. */
    boolean isTorn(Entry entry) {
        return tornValues.contains(entry.valueOffset());
    }

    Optional<String> firstProblem() {
        return gaps.stream()
                .map(Gap::cause)
                .findFirst()
                .or(() -> tornValues.stream()
                        .findAny()
                        .map(offset -> "the value at byte " + offset + " has lost a page"));
    }

    void forEach(DoubleConsumer progress, BoltReader.Visitor visitor) throws IOException, InterruptedException {
        for (int i = 0; i < leaves.size(); i++) {
            Page leaf = leaves.get(i);
            ByteBuffer head = leaf.read(leaf.start(), Math.min(leaf.end() - leaf.start(), DatabaseFile.BUFFER_BYTES));
            reader.forEach(new Page(file, leaf.start(), leaf.end(), head), _ -> {}, visitor);
            progress.accept((double) i / leaves.size());
        }
    }

    /** Returns the number of levels from this page to its deepest sound leaf, or 0 if it has none. */
    private int descend(Page page, byte[] first, byte[] end, int depth) throws IOException, InterruptedException {
        if (depth > BoltReader.MAX_DEPTH || uses(number(page.start()))) {
            throw SnapshotException.corrupt("its pages form a cycle");
        }
        if (BoltReader.isLeaf(page)) {
            List<Entry> entries = reader.entries(page);
            claim(page, entries.stream().map(Entry::key).toList(), first, end);
            leaves.add(new Page(file, page.start(), page.end(), ByteBuffer.allocate(0)));
            rowCount += entries.size();
            for (Entry entry : entries) {
                if (hasLostPage(file, entry)) {
                    tornValues.add(entry.valueOffset());
                }
            }
            return 1;
        }
        List<BoltReader.Child> children = BoltReader.children(page);
        claim(page, children.stream().map(BoltReader.Child::key).toList(), first, end);
        int[] heights = new int[children.size()];
        IntFunction<byte[]> endOf =
                i -> i + 1 < children.size() ? children.get(i + 1).key() : end;
        for (int i = 0; i < children.size(); i++) {
            BoltReader.Child child = children.get(i);
            try {
                heights[i] = descend(reader.page(child.page()), child.key(), endOf.apply(i), depth + 1);
            } catch (SnapshotException bad) {
                gaps.add(new Gap(child.key(), endOf.apply(i), bad.detail()));
            }
        }
        // All leaves have the same depth, so a lower child has taken the place of a branch.
        int height = Arrays.stream(heights).max().orElseThrow();
        for (int i = 0; i < heights.length; i++) {
            if (heights[i] > 0 && heights[i] < height) {
                gaps.add(new Gap(
                        children.get(i).key(),
                        endOf.apply(i),
                        "page " + children.get(i).page() + " has fewer levels than its neighbours"));
            }
        }
        return height == 0 ? 0 : height + 1;
    }

    private void claim(Page page, List<byte[]> keys, byte[] first, byte[] end) throws SnapshotException {
        boolean fits = first.length == 0 || (!keys.isEmpty() && Arrays.equals(keys.getFirst(), first));
        for (int i = 0; i < keys.size() && fits; i++) {
            byte[] next = i + 1 < keys.size() ? keys.get(i + 1) : end;
            fits = Buckets.mayHold(name, keys.get(i))
                    && (next.length == 0 || Arrays.compareUnsigned(keys.get(i), next) < 0);
        }
        if (!fits) {
            throw SnapshotException.corrupt(
                    "page " + number(page.start()) + " does not have the keys that belong there");
        }
        used.set(number(page.start()), number(page.end()));
    }

    private int number(long offset) {
        return (int) (offset / file.meta().pageBytes());
    }

    /** The pages that continue a value have no header. Zeros count only if they start and end exactly with pages. */
    static boolean hasLostPage(DatabaseFile file, Entry entry) throws IOException {
        int pageBytes = file.meta().pageBytes();
        long end = entry.valueOffset() + entry.valueBytes();
        for (long at = (entry.valueOffset() / pageBytes + 1) * pageBytes; at + MIN_ZEROS <= end; at += pageBytes) {
            ByteBuffer around = entry.page().read(at - 1, 1 + BoltMeta.PAGE_HEADER_BYTES);
            short kind = around.getShort(1 + Long.BYTES);
            if (around.getLong(1) == at / pageBytes && (kind == BoltMeta.LEAF || kind == BoltMeta.BRANCH)) {
                return true;
            }
            if (around.get(0) != 0 && around.getLong(1) == 0) {
                int zeros = entry.page().read(at, end - at).mismatch(ByteBuffer.allocate((int) (end - at)));
                if (zeros < 0 || zeros % pageBytes == 0) {
                    return true;
                }
            }
        }
        return false;
    }
}
