package io.e3fx.launcher.client;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Reads and maintains the data of members. Thread-safe; blocks as {@link ClusterClient} does. While authentication is on,
 * users without the role root are refused with {@link ErrorCode#UNAUTHORIZED}.
 */
public interface Maintenance {

    /** An alarm, which stays until it is disarmed. */
    record Alarm(String memberId, Kind kind) {

        /** The problem. */
        public enum Kind {
            /** The data has reached the quota: nothing is written any more. */
            NOSPACE,
            /** The member's data differs from that of the others. */
            CORRUPT
        }
    }

    /**
     * The state of a member's data. Immutable.
     *
     * @param version of its program
     * @param bytes the size of its database
     * @param bytesInUse the part that holds data; the rest is free for new data, and {@link #defragment} gives it back
     * @param quotaBytes how large the database may become; absent where the member doesn't tell, as before etcd 3.6
     * @param isLearner whether it has no vote yet
     * @param alarms the alarms of all members
     */
    record Status(
            String version,
            long bytes,
            long bytesInUse,
            OptionalLong quotaBytes,
            boolean isLearner,
            List<Alarm> alarms) {

        public Status {
            alarms = List.copyOf(alarms);
        }
    }

    /** Takes a database as it comes in. */
    @FunctionalInterface
    interface Parts {
        /**
         * Takes what comes next.
         *
         * @param remainingBytes how much is still to come, but for a few at the end
         * @return whether more is wanted
         */
        boolean take(byte[] part, long remainingBytes) throws IOException;
    }

    /** Asks a member. */
    Status status(Endpoint member) throws EtcdException, InterruptedException;

    /** The cluster's revision, by a linearizable read; absent if no quorum responds. */
    OptionalLong revision() throws EtcdException, InterruptedException;

    /** Returns when the member has applied all acknowledged writes. Fails for a member that is partitioned from the leader. */
    void catchUp(Endpoint member) throws EtcdException, InterruptedException;

    /**
     * Forgets earlier versions of keys before this index, and deleted keys. The version of each key at that index stays.
     *
     * @throws RefusedException with {@link ErrorCode#EVENT_INDEX_CLEARED} when that was done already
     */
    void compact(long index) throws EtcdException, InterruptedException;

    /**
     * Compacts, and waits until this member has removed the history from its database, so that {@link #defragment} frees
     * it. etcd waits for that even if it then rejects the revision as {@link #compact} does.
     */
    void compactPhysically(Endpoint member, long revision) throws EtcdException, InterruptedException;

    /** Fails if auth is enabled and the user lacks the root role. etcd lets any user compact, but only root defragment. */
    void requireRoot() throws EtcdException, InterruptedException;

    /** Gives back what a member's database has free. The member may answer nothing else until that is done, which may take minutes. */
    void defragment(Endpoint member) throws EtcdException, InterruptedException;

    /** Ends an alarm; it comes back where its cause is still there. */
    void disarm(Alarm alarm) throws EtcdException, InterruptedException;

    /**
     * Lets another member lead.
     *
     * @param leader the member that leads now
     * @param memberId the ID of the new leader
     */
    void moveLeader(Endpoint leader, String memberId) throws EtcdException, InterruptedException;

    /**
     * Reads a member's whole database. All parts together are a file as {@code etcdctl snapshot save} writes it.
     *
     * @throws IOException of {@code parts}
     * @throws UnexpectedReplyException with status 501 when the member has no such file
     */
    void snapshot(Endpoint member, Parts parts) throws EtcdException, IOException, InterruptedException;
}
