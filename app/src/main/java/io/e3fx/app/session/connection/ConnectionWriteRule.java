package io.e3fx.app.session.connection;

import io.e3fx.client.WriteRule;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Decides whether a connection may write at all. Writes to keys must also pass the {@code KubernetesGuard}.
 * Thread-safe.
 */
public final class ConnectionWriteRule implements WriteRule {
    /** Whether writes are allowed and, if not, why. */
    public enum State {
        ALLOWED,
        /** The user has asked for a read-only connection. */
        READ_ONLY,
        /** The keys come from a snapshot file. This state is final. */
        SNAPSHOT
    }

    private final AtomicReference<State> state;

    public ConnectionWriteRule(State first) {
        this.state = new AtomicReference<>(first);
    }

    /** The current state. Does not block. */
    public State currentState() {
        return state.get();
    }

    /** Makes a read-only connection writable. Has no effect on a connection to a snapshot file. */
    public void allow() {
        state.compareAndSet(State.READ_ONLY, State.ALLOWED);
    }

    /** Rejects all writes that have not been sent yet. */
    public void forbid() {
        state.compareAndSet(State.ALLOWED, State.READ_ONLY);
    }

    @Override
    public boolean allowsWrites() {
        return currentState() == State.ALLOWED;
    }
}
