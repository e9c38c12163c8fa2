package io.e3fx.launcher.experiment;

import java.util.List;

/** How an experiment ended. Immutable. */
public sealed interface Outcome {

    /** The experiment ran to completion, and the cluster is healed. */
    record Completed(boolean isAsExpected) implements Outcome {}

    /** The experiment was cancelled, and the cluster is healed. */
    record Cancelled() implements Outcome {}

    /** A step failed, and the cluster is healed. */
    record Failed(Exception cause) implements Outcome {}

    /** The cluster was stopped meanwhile, which clears all faults. */
    record ClusterStopped() implements Outcome {}

    /** These members did not recover in time. */
    record NotHealed(List<String> members) implements Outcome {
        public NotHealed {
            members = List.copyOf(members);
        }
    }

    /**
     * The experiment did not start, and nothing was changed.
     *
     * @param subjects the members or alarms that the reason refers to, if any
     */
    record Rejected(Reason reason, List<String> subjects) implements Outcome {
        public Rejected {
            subjects = List.copyOf(subjects);
        }

        Rejected(Reason reason) {
            this(reason, List.of());
        }
    }

    /** Why an experiment does not start. */
    enum Reason {
        NOT_RUNNING,
        ALREADY_RUNNING,
        TOO_SMALL,
        MEMBER_DOWN,
        FAULT_ACTIVE,
        /** Members do not respond, cannot commit a write, or disagree about the leader. */
        UNHEALTHY,
        ALARM,
        DISK_FULL,
        /** The voters differ from the members that the launcher manages, so it would miscalculate the quorum. */
        OTHER_VOTERS,
        /** Wipe only: a joining member needs the full member list, and the launcher does not know the learners. */
        LEARNERS,
        /** Wipe only: some members have not fsynced all entries that the target has committed. */
        NOT_REPLICATED
    }
}
