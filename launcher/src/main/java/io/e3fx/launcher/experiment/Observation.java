package io.e3fx.launcher.experiment;

import java.time.Duration;

/** A measured fact. Immutable. */
public sealed interface Observation {

    /** The member leads in this term. */
    record Leader(String member, long raftTerm) implements Observation {}

    /** A new leader was first seen this long after the fault was requested. */
    record Elected(String member, long raftTerm, Duration after) implements Observation {}

    /** None of the members that were asked is the leader. */
    record NoLeader() implements Observation {}

    /** The kind of a single request. */
    enum Operation {
        SERIALIZABLE_READ,
        LINEARIZABLE_READ,
        WRITE
    }

    /** The result and latency of one request to one member. */
    record Request(String member, Operation operation, boolean isServed, Duration took) implements Observation {}

    /** Reads were not measured, because they need a login. */
    record ReadsSkipped() implements Observation {}

    /**
     * The writes sent throughout the experiment, one at a time.
     *
     * @param failed rejected or timed out
     * @param longestWait from sending a write until it or a later one was acknowledged, or else until the last one failed
     */
    record Writes(long acknowledged, long failed, Duration longestWait) implements Observation {}

    /** The member's maximum observed lag behind the leader, in Raft entries. */
    record Lag(String member, long entries) implements Observation {}

    /** The member had applied all committed entries this long after it was started, healed or wiped. */
    record CaughtUp(String member, Duration after) implements Observation {}

    /** The member joined again with this ID. */
    record Rejoined(String member, String memberId) implements Observation {}
}
