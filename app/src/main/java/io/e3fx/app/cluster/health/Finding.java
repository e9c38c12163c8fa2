package io.e3fx.app.cluster.health;

import io.e3fx.app.session.members.MemberRoute;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import java.time.Instant;
import java.util.List;

/** A problem of a cluster, or a check that could not be made. Members are given by name. */
sealed interface Finding {

    /** In descending order. */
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

    /** No member that responds has a leader. */
    record NoQuorum(int responding, int voters) implements Finding {
        @Override
        public Severity severity() {
            return Severity.CRITICAL;
        }
    }

    /** An alarm is active for these members. */
    record AlarmActive(Alarm.Kind kind, List<String> members) implements Finding {
        @Override
        public Severity severity() {
            return Severity.CRITICAL;
        }
    }

    /** The fullest database is close to its quota. */
    record NearQuota(String member, long bytes, long bytesInUse, long quotaBytes, Severity severity)
            implements Finding {}

    /** These members do not respond, and nothing suggests that they are running. */
    record Down(List<String> members) implements Finding {}

    /**
     * These members cannot be reached from this computer, all for one reason.
     *
     * @param advertised their client URLs
     * @param areRunning whether their peers report all of them as connected
     */
    record Unreachable(List<String> members, MemberRoute.Kind route, List<String> advertised, boolean areRunning)
            implements Finding {
        @Override
        public Severity severity() {
            return areRunning ? Severity.UNCHECKED : Severity.WARNING;
        }
    }

    /** These members have stopped responding at their known addresses. Their peers keep a connection even to a frozen process. */
    record Unresponsive(List<String> members) implements Finding {}

    /** These members are reached only at the entered addresses, and not at the URLs that they advertise. */
    record AdvertisedUrlsUnreachable(List<String> members, List<String> entered, List<String> advertised)
            implements Finding {
        @Override
        public Severity severity() {
            return Severity.INFO;
        }
    }

    /** These members were added and have never started. */
    record Unstarted(List<String> members) implements Finding {}

    /** These members respond, but are cut off from the leader. */
    record Isolated(List<String> members) implements Finding {}

    /** A member follows the leader, but is this many Raft entries behind. */
    record Lagging(String member, long entries) implements Finding {}

    /** There were {@code count} elections within {@link HealthHistory#ELECTION_WINDOW}. */
    record FrequentElections(int count) implements Finding {}

    /** The certificates of these members expire soon, the first one at this time. */
    record ServerCertificate(List<String> members, Instant notAfter, Severity severity) implements Finding {}

    /** The certificate of this connection expires soon. */
    record ClientCertificate(Instant notAfter, Severity severity) implements Finding {}

    /** A check was not possible for these members. */
    record Unchecked(Check check, List<String> members) implements Finding {
        @Override
        public Severity severity() {
            return Severity.UNCHECKED;
        }
    }

    /** The checks whose result can be unknown. */
    enum Check {
        /** Everything, because no member responds. */
        MEMBERS,
        /** The leader, during an election. */
        LEADER,
        /** Alarms and database sizes. */
        STATUS,
        QUOTA,
        LAG,
        CERTIFICATE,
        /** Quotas and certificates, until the first probe has finished. */
        PENDING
    }
}
