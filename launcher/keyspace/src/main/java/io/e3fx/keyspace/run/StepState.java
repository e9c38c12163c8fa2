package io.e3fx.keyspace.run;

/** What is known to have happened to a {@link Step}. The names of the constants are stored. */
public enum StepState {
    PENDING,
    /** The cluster did not apply the step, for example because another client had changed its key. */
    SKIPPED,
    DONE,
    UNDONE,
    /** The step is done, and its undo was rejected. */
    NOT_UNDONE,
    /** A response was lost, and nothing in the cluster shows the outcome any longer. */
    UNPROVABLE
}
