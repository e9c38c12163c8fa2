package io.e3fx.node.v3;

/** Filters range results by revision. The bounds are inclusive; 0 means unbounded. */
public record RevisionFilter(long minModRevision, long maxModRevision, long minCreateRevision, long maxCreateRevision) {
    public static final RevisionFilter NONE = new RevisionFilter(0, 0, 0, 0);

    boolean matches(KeyValue pair) {
        return isWithin(pair.modRevision(), minModRevision, maxModRevision)
                && isWithin(pair.createRevision(), minCreateRevision, maxCreateRevision);
    }

    private static boolean isWithin(long revision, long min, long max) {
        return (min == 0 || revision >= min) && (max == 0 || revision <= max);
    }
}
