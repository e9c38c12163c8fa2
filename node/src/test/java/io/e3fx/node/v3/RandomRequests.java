package io.e3fx.node.v3;

import io.e3fx.node.v3.V3Request.Op;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** Generates requests on a small set of keys and leases, so that they often interact. */
public final class RandomRequests {
    private static final List<String> KEYS = List.of("a", "a\0", "ab", "b", "\u00e9", "c");
    private static final Sort BY_REVISION = new Sort(Sort.Target.MOD, Sort.Order.ASCEND);

    private final Random random;

    public RandomRequests(Random random) {
        this.random = random;
    }

    /** Returns a random request for a store at {@code revision}. */
    public V3Request<?> next(long revision) {
        return switch (random.nextInt(40)) {
            case 0 -> new V3Request.Compact(revision - random.nextInt(12) + 1);
            case 1, 2 -> new V3Request.LeaseGrant(lease(), 60);
            case 3 -> new V3Request.LeaseRevoke(lease());
            default -> op(revision, 0);
        };
    }

    private Op<?> op(long revision, int depth) {
        return switch (random.nextInt(depth < 2 ? 12 : 8)) {
            case 0, 1, 2, 3 -> put();
            case 4 -> new V3Request.DeleteRange(keys(), some(EnumSet.of(Option.PREV_KV)));
            case 5, 6, 7 -> range(revision);
            default ->
                new V3Request.Txn(
                        random.nextInt(3) == 0 ? List.of() : List.of(compare()),
                        ops(revision, depth + 1),
                        ops(revision, depth + 1));
        };
    }

    private List<Op<?>> ops(long revision, int depth) {
        return IntStream.range(0, random.nextInt(4))
                .<Op<?>>mapToObj(_ -> op(revision, depth))
                .toList();
    }

    private V3Request.Put put() {
        Set<Option> options = random.nextInt(4) == 0
                ? some(EnumSet.of(Option.PREV_KV, Option.IGNORE_VALUE, Option.IGNORE_LEASE))
                : Set.of();
        long lease = random.nextInt(3) == 0 ? lease() : 0;
        return new V3Request.Put(key(), value(), lease, options);
    }

    private V3Request.Range range(long revision) {
        return new V3Request.Range(
                keys(),
                random.nextBoolean() ? 0 : revision - random.nextInt(10) + 1,
                random.nextInt(4),
                random.nextBoolean() ? Sort.NONE : BY_REVISION,
                RevisionFilter.NONE,
                some(EnumSet.of(Option.KEYS_ONLY, Option.COUNT_ONLY)));
    }

    private Compare compare() {
        Compare.Target target =
                random.nextBoolean() ? new Compare.Version(random.nextInt(3)) : new Compare.Value(value());
        return new Compare(keys(), Compare.Result.EQUAL, target);
    }

    public KeyRange keys() {
        return switch (random.nextInt(6)) {
            case 0 -> new KeyRange(key(), ByteString.of("\0"));
            case 1 -> new KeyRange(key(), key());
            default -> KeyRange.of(key());
        };
    }

    private Set<Option> some(EnumSet<Option> options) {
        options.removeIf(_ -> random.nextInt(3) > 0);
        return options;
    }

    private ByteString key() {
        return ByteString.of(KEYS.get(random.nextInt(KEYS.size())));
    }

    private ByteString value() {
        return ByteString.of("v" + random.nextInt(3));
    }

    private long lease() {
        return random.nextInt(5) - 5L;
    }
}
