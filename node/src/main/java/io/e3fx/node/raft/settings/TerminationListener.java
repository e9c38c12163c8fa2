package io.e3fx.node.raft.settings;

/**
 * Notified when a member must terminate. The methods may be called on any thread, and should exit the
 * process.
 */
public interface TerminationListener {
    /** Called on a fatal error: the log or state machine failed, or the member's identity was rejected. */
    void failed(String what, Throwable cause);

    /** Called when the member has been removed from the cluster and is no longer a voter. */
    void removed();
}
