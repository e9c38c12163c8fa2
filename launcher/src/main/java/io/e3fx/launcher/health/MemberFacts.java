package io.e3fx.launcher.health;

import java.util.OptionalLong;

/**
 * A member's quota, certificates and recent metrics. Each is empty if it could not be read.
 *
 * @param quotaBytes the space quota; {@link Long#MAX_VALUE} if disabled
 */
public record MemberFacts(
        OptionalLong quotaBytes,
        MemberCertificates certificates,
        MetricsWindow metrics,
        ProcessHistory process,
        Presence presence) {

    /** How the member appeared when it was last read. */
    public enum Presence {
        RESPONDING,
        /** Only its metrics listener responds, and reports no leader. A started etcd stays so until it joins a quorum. */
        WAITING,
        SILENT
    }

    public static final MemberFacts NONE = new MemberFacts(
            OptionalLong.empty(), MemberCertificates.NONE, MetricsWindow.EMPTY, ProcessHistory.EMPTY, Presence.SILENT);

    /** The fraction of the quota at which a database is reported as nearly full. */
    public static final double QUOTA_WARNING = 0.8;

    public static final double QUOTA_CRITICAL = 0.95;

    /** Whether the metrics are those of an e3fx member, which has no database file and reports the cluster's quota. */
    public boolean isE3fxMember() {
        return process.last()
                .filter(scrape -> scrape.compactRevision().isEmpty())
                .isPresent();
    }
}
