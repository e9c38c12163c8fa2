package io.e3fx.client.v3.range;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds large values before a scan's page reaches them. Even a keys-only request would make etcd load them, but a count
 * uses only its index. So the survey counts its way to slices of at most {@link #SLICE_KEYS} keys, and reads the first
 * values of each. A longer run of large values is thus always sampled, whatever its names.
 *
 * <p>It misses large values in many short runs, and it is skipped if the database's size seems to rule them out.
 *
 * <p>The survey only lowers a page's limit, so an outdated count cannot make a scan miss a key. Confined to one thread.
 */
final class SizeSurvey {
    private static final int SLICE_KEYS = 100;

    /** Slices tend to start where directories do, so one value is too few: each may begin with a small one. */
    private static final int SAMPLE_KEYS = 4;

    /** The survey looks this far ahead, so that many pages share its round trips. */
    private static final int HORIZON_KEYS = 100_000;

    private static final long HORIZON_BYTES = 256 << 20;

    /** The most rounds of splitting before one page. */
    private static final int MAX_ROUNDS = 12;

    /** One split tries this many lengths of a prefix, and this many values of a byte. */
    private static final int MAX_CUTS = 32;

    /** A split into at most this many ranges samples them all, which counts them too and saves a round trip. */
    private static final int MAX_UNCOUNTED_RANGES = 128;

    /** A range that starts at or just after an existing key, and the largest size among its first keys. */
    private record Slice(ByteRange range, long keys, long sampleBytes) {
        boolean isCoarse() {
            return keys > SLICE_KEYS;
        }
    }

    private final RangeReader reader;
    private final List<Slice> slices = new ArrayList<>();

    /** Prepares to survey the rest of a readable range, which has more than {@link #SLICE_KEYS} keys. */
    SizeSurvey(RangeReader reader, ByteRange range, long keys) {
        this.reader = reader;
        // A coarse slice is split before any page relies on its sample.
        slices.add(new Slice(range, keys, 1));
    }

    /** Returns how many of the wanted keys a page may read from this key on. Pages must come in order. */
    long limit(ByteString from, long wanted) throws EtcdException, InterruptedException {
        dropBefore(from);
        for (int round = 0; round < MAX_ROUNDS && isCoarseWithin(wanted + SLICE_KEYS); round++) {
            split();
            dropBefore(from);
        }
        long keys = 0;
        long bytes = 0;
        for (int i = 0; i < slices.size() && keys < wanted; i++) {
            Slice slice = slices.get(i);
            // The values may turn large anywhere between two samples.
            long bytesPerKey = Math.max(
                    slice.sampleBytes(),
                    slices.get(Math.min(i + 1, slices.size() - 1)).sampleBytes());
            long fitting = (PageSize.SAFE_BYTES - bytes) / bytesPerKey;
            if (slice.isCoarse() || fitting < slice.keys()) {
                return Math.clamp(keys + Math.min(fitting, PageSize.FIRST_KEYS), 1, wanted);
            }
            bytes += slice.keys() * bytesPerKey;
            // It is unknown how many keys of the first slice are still unread.
            keys += i == 0 ? 0 : slice.keys();
        }
        return wanted;
    }

    private void dropBefore(ByteString from) {
        slices.removeIf(slice -> !slice.range().startingAt(from).contains(from));
    }

    private boolean isCoarseWithin(long wanted) {
        long keys = 0;
        for (int i = 0; i < slices.size() && keys < wanted; i++) {
            if (slices.get(i).isCoarse()) {
                return true;
            }
            keys += slices.get(i).keys();
        }
        return false;
    }

    /** Splits the coarse slices up to the horizon, and at least one. A failure leaves the slices unchanged. */
    private void split() throws EtcdException, InterruptedException {
        Set<Slice> coarse = new LinkedHashSet<>();
        long keys = 0;
        long bytes = 0;
        for (Slice slice : slices) {
            boolean isNear = keys < HORIZON_KEYS && bytes < HORIZON_BYTES;
            if (slice.isCoarse() && (isNear || coarse.isEmpty())) {
                coarse.add(slice);
            }
            keys += slice.keys();
            bytes += slice.keys() * slice.sampleBytes();
        }
        List<ByteRange> parts =
                coarse.stream().flatMap(slice -> parts(slice).stream()).toList();
        List<Slice> finer = sampled(parts.size() <= MAX_UNCOUNTED_RANGES ? parts : counted(parts));
        slices.removeAll(coarse);
        slices.addAll(finer);
        slices.sort(Comparator.comparing(slice -> slice.range().from(), ByteRange.ORDER));
    }

    /** Counts the ranges, and joins adjacent ones that have few keys. */
    private List<ByteRange> counted(List<ByteRange> ranges) throws EtcdException, InterruptedException {
        List<RangeResponse> counts = reader.probe(ranges.stream()
                .map(range -> RangeReader.request(range).setCountOnly(true))
                .toList());
        List<Slice> joined = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            ByteRange range = ranges.get(i);
            long keys = counts.get(i).getCount();
            boolean joins = !joined.isEmpty()
                    && joined.getLast().range().end().equals(range.from())
                    && joined.getLast().keys() + keys <= SLICE_KEYS;
            if (joins) {
                Slice last = joined.removeLast();
                joined.add(new Slice(range.startingAt(last.range().from()), last.keys() + keys, 0));
            } else if (keys > 0) {
                joined.add(new Slice(range, keys, 0));
            }
        }
        return joined.stream().map(Slice::range).toList();
    }

    private List<Slice> sampled(List<ByteRange> ranges) throws EtcdException, InterruptedException {
        List<RangeResponse> samples = reader.probe(ranges.stream()
                .map(range -> RangeReader.request(range).setLimit(SAMPLE_KEYS))
                .toList());
        List<Slice> found = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            List<KeyValue> sample = samples.get(i).getKvsList();
            if (!sample.isEmpty()) {
                long maxBytes = sample.stream()
                        .mapToLong(KeyValue::getSerializedSize)
                        .max()
                        .orElseThrow();
                found.add(new Slice(
                        ranges.get(i).startingAt(sample.getFirst().getKey()),
                        samples.get(i).getCount(),
                        maxBytes));
            }
        }
        return found;
    }

    /** Cuts a slice where each prefix of its first key ends, and then by the first byte in which its keys may differ. */
    private static List<ByteRange> parts(Slice slice) {
        ByteRange range = slice.range();
        ByteString first = range.from();
        int shared = PageSize.sharedLength(first, range.end());
        while (shared < first.size() && endOfPrefix(first, shared + 1).equals(range.end())) {
            shared++;
        }
        NavigableSet<ByteString> cuts = new TreeSet<>(ByteRange.ORDER);
        for (int length = shared + 1; length <= Math.min(first.size(), shared + MAX_CUTS); length++) {
            cuts.add(endOfPrefix(first, length));
        }
        if (shared == first.size()) {
            cuts.add(ByteRange.after(first));
        } else {
            int start = Byte.toUnsignedInt(first.byteAt(shared));
            for (int next = start + 1; next <= lastCut(start); next++) {
                cuts.add(first.substring(0, shared).concat(ByteString.copyFrom(new byte[] {(byte) next})));
            }
        }
        cuts.removeIf(cut -> !range.contains(cut));
        List<ByteRange> parts = new ArrayList<>();
        ByteString from = first;
        for (ByteString cut : cuts) {
            parts.add(new ByteRange(from, cut));
            from = cut;
        }
        parts.add(range.startingAt(from));
        return parts;
    }

    /** A digit's neighbors are likely to be digits, and a letter's to be letters. */
    private static int lastCut(int start) {
        if (start >= '0' && start <= '9') {
            return '9' + 1;
        }
        return start >= 'a' && start <= 'z' ? 'z' : Math.min(start + MAX_CUTS, 0xff);
    }

    private static ByteString endOfPrefix(ByteString key, int length) {
        return ByteRange.withPrefix(key.substring(0, length)).end();
    }
}
