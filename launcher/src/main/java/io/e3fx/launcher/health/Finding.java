package io.e3fx.launcher.health;

import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.tls.Validity;
import io.e3fx.client.transport.CertificateProblem;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A problem of a cluster, or a check that could not be made. Members are given by name. */
public sealed interface Finding {

    /** How serious a finding is. The constants are declared from most to least severe. */
    enum Severity {
        /** Requests fail, or soon will. Shown on every page. */
        CRITICAL,
        WARNING,
        /** The check could not be made, which is not a problem in itself. */
        UNCHECKED,
        /** For information only. */
        INFO
    }

    default Severity severity() {
        return Severity.WARNING;
    }

    /** Whether this finding reports a member that is not running. */
    default boolean isDown() {
        return this instanceof Down
                || (this instanceof Impaired impaired
                        && switch (impaired.cause()) {
                            case KILLED, STOPPED, FAILED, CLUSTER_STOPPED -> true;
                            case PAUSED, ISOLATED, PARTITIONED, DELAYED, STARTING, STOPPING -> false;
                        });
    }

    /** Whether this finding reports a member that runs, but is cut off from the leader. */
    default boolean isIsolated() {
        return this instanceof Isolated
                || (this instanceof Impaired impaired && impaired.cause() == KnownCause.ISOLATED);
    }

    /** Whether this finding disproves the check. */
    default boolean fails(HealthCheck check) {
        boolean lacksLeader = this instanceof NoQuorum || isIsolated();
        return switch (check) {
            case CLUSTER -> this instanceof DifferentClusters || this instanceof Replaced;
            case LEADER -> lacksLeader || this instanceof SeveralLeaders;
            case READS -> lacksLeader || this instanceof ReadsFail;
            case COMMITS -> this instanceof NoQuorum || this instanceof CommitsFail;
            case ALARMS -> this instanceof AlarmActive || this instanceof UnknownErrors;
            case REVISIONS -> this instanceof Diverged;
        };
    }

    /** A finding that is always {@link Severity#CRITICAL}. */
    sealed interface Critical extends Finding {
        @Override
        default Severity severity() {
            return Severity.CRITICAL;
        }
    }

    /** A finding that is always {@link Severity#INFO}. */
    sealed interface Informational extends Finding {
        @Override
        default Severity severity() {
            return Severity.INFO;
        }
    }

    /** The entered addresses and the members' addresses lead to these different clusters. */
    record DifferentClusters(List<AddressSurvey.Cluster> clusters) implements Critical {}

    /** These members all lead in the same term, which is impossible within one cluster. */
    record SeveralLeaders(List<String> members) implements Critical {}

    /** Linearizable reads keep failing at these members. That is critical if they succeed at no other member. */
    record ReadsFail(List<String> members, String problem, Severity severity) implements Finding {}

    /** Proposals keep failing. */
    record CommitsFail(String problem) implements Critical {}

    /** Members that have applied the same entries are at these different revisions. */
    record Diverged(Map<String, Long> revisions) implements Critical {}

    /** Members report these errors, which this release does not know. */
    record UnknownErrors(List<String> errors) implements Finding {}

    /** None of the responding members reports a leader. */
    record NoQuorum(int responding, int voters) implements Critical {}

    /** An alarm is active for these members; the list is empty if the alarm names none. */
    record AlarmActive(Alarm.Kind kind, List<String> members) implements Critical {}

    /** The fullest database is close to its quota. */
    record NearQuota(String member, long bytes, long bytesInUse, long quotaBytes, Severity severity)
            implements Finding {
        public long percent() {
            return MemberQuotas.percent(bytes, quotaBytes);
        }
    }

    /** The disk of a local cluster has no space for the next Raft log segments. */
    record DiskFull() implements Finding {}

    /** Less than half of these members' databases is in use. */
    record Fragmented(List<String> members) implements Finding {}

    /** The members have different quotas, given in ascending order. {@link Long#MAX_VALUE} is a disabled quota. */
    record UnequalQuotas(Map<Long, List<String>> membersByQuotaBytes) implements Finding {}

    /** The history is large, and was never compacted. */
    record Uncompacted(long revision, long bytesInUse) implements Informational {}

    /** The cluster has two voters, and so needs both. */
    record TwoVoters() implements Informational {}

    /** The member is connected to these peers, but they report it as disconnected, as they do if they cannot dial it. */
    record OneWayLinks(String member, List<String> peers) implements Finding {}

    /** The members of each pair run and reach other peers, but not each other. */
    record BrokenLinks(List<String> pairs) implements Finding {}

    /** A local member is impaired for a known reason. Reported instead of the symptoms, such as being down. */
    record Impaired(String member, KnownCause cause) implements Finding {}

    /** These members do not respond, and nothing suggests that they are running. */
    record Down(List<String> members) implements Finding {}

    /** These members run, but serve no client because they have not joined a quorum. */
    record Waiting(List<String> members) implements Finding {}

    /** These members have left the cluster, and another cluster accepts their clients' requests. */
    record Replaced(List<String> members) implements Critical {}

    /**
     * These members cannot be reached from this computer, all for the same reason.
     *
     * @param advertised their client URLs
     * @param areRunning whether their peers report all of them as connected
     * @param isSuspect whether one of them has responded before, or a peer reports it as disconnected
     */
    record Unreachable(
            List<String> members,
            MemberRoute.Kind route,
            List<String> advertised,
            boolean areRunning,
            boolean isSuspect)
            implements Finding {
        @Override
        public Severity severity() {
            return isSuspect ? Severity.WARNING : Severity.UNCHECKED;
        }
    }

    /**
     * No address is known for these members, and at least as many entered addresses do not respond. Which address
     * belongs to which member is not known.
     *
     * @param isSuspect whether a peer reports one of them as disconnected
     */
    record EnteredAddressesSilent(List<String> members, List<String> addresses, boolean isSuspect) implements Finding {
        @Override
        public Severity severity() {
            return isSuspect ? Severity.WARNING : Severity.UNCHECKED;
        }
    }

    /**
     * These members have stopped responding at their known addresses. Their peers may still report them as connected,
     * because a connection to a frozen process stays open.
     */
    record Unresponsive(List<String> members) implements Finding {}

    /** These members are reachable only at the addresses that the user entered, not at their advertised URLs. */
    record AdvertisedUrlsUnreachable(List<String> members, List<String> entered, List<String> advertised)
            implements Informational {}

    /** These members were added and have never started. */
    record Unstarted(List<String> members, boolean areLearners) implements Finding {
        @Override
        public Severity severity() {
            return areLearners ? Severity.INFO : Severity.WARNING;
        }
    }

    /** These learners are running or starting, and have not been promoted. */
    record Learners(List<String> members) implements Informational {}

    /** These members respond, but are cut off from the leader. */
    record Isolated(List<String> members) implements Finding {}

    /** A member follows the leader, but is this many Raft entries behind. */
    record Lagging(String member, long entries) implements Finding {}

    /** There were {@code count} elections within {@link HealthHistory#ELECTION_WINDOW}. */
    record FrequentElections(int count) implements Finding {}

    /** A member has seen {@code count} leader changes since its process started, which is many for that time. */
    record PastElections(String member, long count, Instant startedAt) implements Finding {}

    /** A member has restarted at least {@code count} times within {@link HealthHistory#ELECTION_WINDOW}. */
    record Restarts(String member, int count) implements Finding {}

    /** A member is close to its limit of open file descriptors. */
    record Descriptors(String member, long open, long max, Severity severity) implements Finding {}

    /**
     * Certificates expire soon, have expired or are not yet valid.
     *
     * @param names the members, or the subjects of client and CA certificates
     * @param validity that of the most urgent certificate
     */
    record Certificate(CertificateProblem.Role role, List<String> names, Validity validity, Severity severity)
            implements Finding {}

    /** A certificate that is within its validity period prevents connections to a member. */
    record HandshakeFails(String member, String problem) implements Finding {}

    /**
     * A performance metric exceeds its threshold.
     *
     * @param members the affected members, or pairs of members for {@link Signal#ROUND_TRIP}
     */
    record Slow(Signal signal, List<String> members, double worst, Severity severity) implements Finding {}

    record MixedVersions(Map<String, List<String>> membersByVersion) implements Finding {}

    record DowngradeEnabled(String targetVersion) implements Finding {}

    /**
     * The result of comparing the members' key hashes.
     *
     * @param groups the members, grouped by hash, largest group first
     */
    record Compared(long revision, List<List<String>> groups) implements Finding {
        @Override
        public Severity severity() {
            return groups.size() > 1 ? Severity.CRITICAL : Severity.INFO;
        }
    }

    /** A check was not possible for these members. */
    record Unchecked(Check check, List<String> members) implements Finding {
        @Override
        public Severity severity() {
            return Severity.UNCHECKED;
        }
    }

    /** The checks whose result can be unknown. */
    enum Check {
        /** Nothing could be checked, because no member responds. */
        MEMBERS,
        /** The leader could not be determined, because an election is in progress. */
        LEADER,
        /** Entered addresses do not respond, so they may belong to any cluster. */
        ADDRESSES,
        /** Reads could not be checked at each member, because a proxy selects a member for each request. */
        PROXIED,
        /** Hashes were not requested, for the same reason. */
        PROXIED_HASHES,
        /** The members could not be checked, because a gRPC proxy lists only itself. */
        GRPC_PROXY,
        /** The members were asked without a login, which reads, proposals and alarms need. */
        LOGIN,
        /** Database sizes could not be checked. */
        STATUS,
        QUOTA,
        LAG,
        CERTIFICATE,
        METRICS,
        /**
         * Consistency could not be checked, because fewer than two members are ready or the current revision is
         * unknown.
         */
        CONSISTENCY,
        /** The members' hashes cannot be compared, because they cover different revisions. */
        COMPACTION,
        /**
         * Quotas and certificates could not be checked yet, because the first probe of the members has not finished.
         */
        PENDING
    }
}
