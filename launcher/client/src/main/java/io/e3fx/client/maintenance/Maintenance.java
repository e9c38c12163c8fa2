package io.e3fx.client.maintenance;

import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Maintenance operations on members. Thread-safe. Calls block, like those of {@code ClusterClient}. While
 * authentication is enabled, most operations require the root role, and fail with {@link Reason#PERMISSION_DENIED}
 * without it.
 */
public interface Maintenance {

    /** An alarm, which stays until it is disarmed. */
    record Alarm(String memberId, Kind kind) {

        /** The member ID of an alarm that names no member. etcd 3.4 and 3.5 raise CORRUPT with it. */
        public static final String NO_MEMBER = "0";

        public enum Kind {
            /** The database has reached its quota, so writes are rejected. */
            NOSPACE,
            /** The member's data differs from that of the others. */
            CORRUPT
        }
    }

    /**
     * The errors that a member reports, other than a missing leader. Immutable.
     *
     * @param alarms the alarms of all members
     * @param unknown the text of each error that is not a known alarm
     */
    record Errors(List<Alarm> alarms, List<String> unknown) {

        public static final Errors NONE = new Errors(List.of(), List.of());

        /**
         * Matches an alarm among the errors of a Status response, which is in protobuf's text format and so omits a member
         * ID of 0. Polls read alarms from Status because each call of the Alarm RPC writes to the Raft log.
         */
        private static final Pattern ALARM =
                Pattern.compile("(?:memberID:\\s*([0-9]{1,20})\\s+)?alarm:\\s*(NOSPACE|CORRUPT)");

        public Errors {
            alarms = List.copyOf(alarms);
            unknown = List.copyOf(unknown);
        }

        /** Parses the errors of a Status response. */
        public static Errors parse(List<String> texts) {
            List<Alarm> alarms = new ArrayList<>();
            List<String> unknown = new ArrayList<>();
            for (String text : texts) {
                Matcher alarm = ALARM.matcher(text.strip());
                if (alarm.matches()) {
                    String id = alarm.group(1) == null ? Alarm.NO_MEMBER : new BigInteger(alarm.group(1)).toString(16);
                    alarms.add(new Alarm(id, Alarm.Kind.valueOf(alarm.group(2))));
                } else if (FailureCause.ofServerText(text) != FailureCause.NO_LEADER) {
                    unknown.add(text.strip());
                }
            }
            return new Errors(alarms, unknown);
        }
    }

    /**
     * The status of a member's database. Immutable.
     *
     * @param version the server version
     * @param bytes the allocated size of the database
     * @param bytesInUse the part that holds data; the rest is reusable, and {@link #defragment} releases it
     * @param quotaBytes the maximum size; absent if the member does not report it, as before etcd 3.6
     * @param downgradeTarget the version of an enabled downgrade, which etcd reports since 3.6
     */
    record Status(
            String version,
            long bytes,
            long bytesInUse,
            OptionalLong quotaBytes,
            boolean isLearner,
            Errors errors,
            Optional<String> downgradeTarget) {

        public List<Alarm> alarms() {
            return errors.alarms();
        }

        /** Returns this status with a quota from another source, unless the member has reported one. */
        public Status orQuota(OptionalLong other) {
            return quotaBytes.isPresent()
                    ? this
                    : new Status(version, bytes, bytesInUse, other, isLearner, errors, downgradeTarget);
        }
    }

    /**
     * A hash of a member's keys and their history. Two hashes can be compared only if they have the same
     * {@code revision} and the same {@code compactRevision}.
     */
    record KeysHash(long revision, long compactRevision, int hash) {}

    /** Receives a snapshot in chunks. */
    @FunctionalInterface
    interface ChunkSink {
        /**
         * Receives the next chunk.
         *
         * @param remainingBytes the number of bytes still to come, excluding a short trailer
         * @return whether to continue
         */
        boolean accept(byte[] part, long remainingBytes) throws IOException;
    }

    Status status(Endpoint member) throws EtcdException, InterruptedException;

    /** Hashes the keys up to a revision, where 0 means the newest. The member reads its whole database. */
    KeysHash hashKeys(Endpoint member, long revision) throws EtcdException, InterruptedException;

    /** The cluster's revision, by a linearizable read; absent if no quorum responds. */
    OptionalLong revision() throws EtcdException, InterruptedException;

    /** Waits until the member has applied all acknowledged writes. Fails if it is partitioned from the leader. */
    void catchUp(Endpoint member) throws EtcdException, InterruptedException;

    /**
     * Discards superseded versions and deleted keys before the given revision, which itself stays readable.
     *
     * @throws RejectedException with {@link Reason#COMPACTED} if the revision is already compacted
     */
    void compact(long index) throws EtcdException, InterruptedException;

    /**
     * Compacts, and waits until the member has removed the history from its database, so that {@link #defragment} can
     * free the space. If the revision is already compacted, this method still waits, and then fails as {@link #compact}
     * does.
     */
    void compactPhysically(Endpoint member, long revision) throws EtcdException, InterruptedException;

    /**
     * Fails if auth is enabled and the user lacks the root role. Call this first if you will compact and then
     * defragment. etcd lets any user compact, so a non-root user would otherwise lose the history and then fail to
     * defragment.
     */
    void requireRoot() throws EtcdException, InterruptedException;

    /**
     * Releases the free space in a member's database. This may take minutes, during which the member may not respond.
     */
    void defragment(Endpoint member) throws EtcdException, InterruptedException;

    /** Disarms an alarm. It is raised again if its cause persists. */
    void disarm(Alarm alarm) throws EtcdException, InterruptedException;

    /**
     * Transfers leadership.
     *
     * @param leader the current leader
     * @param memberId the ID of the new leader
     */
    void moveLeader(Endpoint leader, String memberId) throws EtcdException, InterruptedException;

    /**
     * Streams a member's database in the file format of {@code etcdctl snapshot save}.
     *
     * @throws IOException if {@code parts} throws it
     * @throws UnexpectedReplyException with the cause {@code UNIMPLEMENTED} if the member does not support snapshots
     */
    void snapshot(Endpoint member, ChunkSink parts) throws EtcdException, IOException, InterruptedException;
}
