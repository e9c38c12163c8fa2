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

    /** The cluster was stopped during the experiment. Stopping clears all faults. */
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
        /**
         * The cluster's voters differ from the members that the launcher manages, so the launcher would miscalculate
         * the quorum.
         */
        OTHER_VOTERS,
        /**
         * The cluster has a learner. The experiments treat each of the launcher's members as a voter. To rejoin, a wiped
         * member also needs the full member list, which the launcher cannot supply if it does not know a learner.
         */
        LEARNERS,
        /**
         * Wiping the member is unsafe, because it holds committed entries that some other members have not fsynced yet.
         */
        NOT_REPLICATED
    }
}
