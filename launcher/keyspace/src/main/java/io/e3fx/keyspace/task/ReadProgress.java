package io.e3fx.keyspace.task;

/**
 * How far the reads for a preview have come. Immutable.
 *
 * @param totalCount the number of keys that are known so far, which may grow; 0 if the store does not report it
 */
public record ReadProgress(Stage stage, int doneCount, int totalCount) {

    public enum Stage {
        /** The selected keys are being read. */
        LOADING,
        /** The keys that would be written are being looked up. */
        CHECKING
    }
}
