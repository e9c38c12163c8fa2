package io.e3fx.node.v3;

import java.util.Comparator;
import java.util.List;

/** The sort order of range results. */
public record Sort(Target target, Order order) {
    /** The store's natural order, by key. */
    public static final Sort NONE = new Sort(Target.KEY, Order.NONE);

    /** etcd's sort targets. */
    public enum Target {
        KEY,
        VERSION,
        CREATE,
        MOD,
        VALUE
    }

    /**
     * etcd's sort orders. {@code NONE} still sorts ascending by the sort target. However, it sorts only the first
     * {@code limit + 1} keys of the range, unless the request has a revision filter (recorded case
     * range-sort-target-alone-limit).
     */
    public enum Order {
        NONE,
        ASCEND,
        DESCEND
    }

    /** Sorts {@code pairs}, which must be in key order. */
    List<KeyValue> sorted(List<KeyValue> pairs) {
        if (target == Target.KEY) {
            return order == Order.DESCEND ? pairs.reversed() : pairs;
        }
        Comparator<KeyValue> ascending = switch (target) {
            case KEY -> Comparator.comparing(KeyValue::key);
            case VERSION -> Comparator.comparingLong(KeyValue::version);
            case CREATE -> Comparator.comparingLong(KeyValue::createRevision);
            case MOD -> Comparator.comparingLong(KeyValue::modRevision);
            case VALUE -> Comparator.comparing(KeyValue::value);
        };
        return pairs.stream()
                .sorted(order == Order.DESCEND ? ascending.reversed() : ascending)
                .toList();
    }
}
