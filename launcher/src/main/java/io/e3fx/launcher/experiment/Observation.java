package io.e3fx.launcher.experiment;

import java.time.Duration;

/** A fact that was measured during an experiment. Immutable. */
public sealed interface Observation {

    /** The member is the leader in the given term. */
    record Leader(String member, long raftTerm) implements Observation {}

    /** A new leader was elected. {@code elapsed} is the time from requesting the fault to first seeing that leader. */
    record Elected(String member, long raftTerm, Duration elapsed) implements Observation {}

    /** None of the members that were asked is the leader. */
    record NoLeader() implements Observation {}

    enum Operation {
        SERIALIZABLE_READ,
        LINEARIZABLE_READ,
        WRITE
    }

    /** The result and latency of one request to one member. */
    record Request(String member, Operation operation, boolean isServed, Duration latency) implements Observation {}

    /** Reads were not measured, because they need a login. */
    record ReadsSkipped() implements Observation {}

    /**
     * Statistics for the writes that were sent, one at a time, throughout the experiment.
     *
     * @param failed the number of writes that were rejected or timed out
     * @param longestWait the longest time from sending a write to the next acknowledgement of any write, or to the last
     *     failure if no acknowledgement followed
     */
    record Writes(long acknowledged, long failed, Duration longestWait) implements Observation {}

    /** The member's maximum observed lag behind the leader, in Raft entries. */
    record Lag(String member, long entries) implements Observation {}

    /**
     * The member has applied all committed entries. {@code elapsed} is measured from the moment when the member was
     * started, healed or wiped.
     */
    record CaughtUp(String member, Duration elapsed) implements Observation {}

    /** The member joined again with this ID. */
    record Rejoined(String member, String memberId) implements Observation {}
}
