package io.e3fx.node.v3;

/** Which revisions a pair must have to come in a range. The bounds are included; 0 is none. */
public record RevisionFilter(long minModRevision, long maxModRevision, long minCreateRevision, long maxCreateRevision) {
    /** Lets all through. */
    public static final RevisionFilter NONE = new RevisionFilter(0, 0, 0, 0);

    boolean letsThrough(KeyValue pair) {
        return isWithin(pair.modRevision(), minModRevision, maxModRevision)
                && isWithin(pair.createRevision(), minCreateRevision, maxCreateRevision);
    }

    private static boolean isWithin(long revision, long min, long max) {
        return (min == 0 || revision >= min) && (max == 0 || revision <= max);
    }
}
