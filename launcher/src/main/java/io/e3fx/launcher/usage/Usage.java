package io.e3fx.launcher.usage;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The space usage of a database at one revision.
 *
 * @param root the usage of the prefix that was read
 * @param largest the existing keys, ranked by their current size
 * @param mostRewritten the existing keys that were written more than once, ranked by their number of writes
 * @param member the member that reported {@code space}; absent for a snapshot
 * @param isRestricted whether the user may read only part of the prefix; only that part is counted
 * @param space the database size and quota; absent if the member does not report them to this user, or if a
 *     recovery does not show them
 */
public record Usage(
        long revision,
        UsageNode root,
        List<UsageNode> largest,
        List<UsageNode> mostRewritten,
        Optional<Endpoint> member,
        boolean isRestricted,
        Optional<Space> space) {

    /** The maximum length of {@link #largest} and {@link #mostRewritten}. */
    public static final int MAX_RANKED_KEYS = 100;

    public Usage {
        largest = List.copyOf(largest);
        mostRewritten = List.copyOf(mostRewritten);
    }

    /**
     * Returns a copy with the database size and quota of a member whose size is known. If it reports no quota, the
     * previous quota is kept.
     */
    public Usage withSizeOf(ObservedMember reporter) {
        long bytesInUse = reporter.dbSizeInUseBytes().orElseThrow();
        OptionalLong quota =
                reporter.status().map(Maintenance.Status::quotaBytes).orElse(OptionalLong.empty());
        return new Usage(
                revision,
                root,
                largest,
                mostRewritten,
                Optional.of(reporter.address()),
                isRestricted,
                space.map(old -> Space.ofMember(
                        reporter.dbSizeBytes().orElseThrow(),
                        bytesInUse,
                        Math.min(root.bytes(), bytesInUse),
                        root.name().isEmpty() && !isRestricted,
                        quota.isPresent() ? quota : old.quotaBytes())));
    }

    /** Returns whether the usage was read from a file, in which case the history size of each prefix is known. */
    public boolean isSnapshot() {
        return member.isEmpty();
    }
}
