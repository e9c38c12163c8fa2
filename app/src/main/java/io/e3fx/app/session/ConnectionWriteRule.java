package io.e3fx.app.session;

import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.WriteRule;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Whether something may be changed over a connection: not where only reading was asked for, and not where Kubernetes keeps
 * its keys, until somebody allows it. Thread-safe.
 */
public final class ConnectionWriteRule implements WriteRule {

    /** What is known about writing. */
    public enum State {
        /** The keys were not looked at yet. */
        UNKNOWN,
        ALLOWED,
        /** Somebody has asked for a connection that only reads. */
        READ_ONLY,
        /** The keys are those of a file; this state is final. */
        SNAPSHOT,
        /** The keys are those of Kubernetes, whose own server alone should change them. */
        KUBERNETES;

        /** Whether it is known that nothing may be changed. */
        public boolean forbids() {
            return this == READ_ONLY || this == SNAPSHOT || this == KUBERNETES;
        }
    }

    /** Where Kubernetes keeps its keys. */
    private static final Key REGISTRY = Key.of("/registry");

    private final AtomicReference<State> state;
    private final Supplier<ClusterClient> client;

    /**
     * Creates it in this state.
     *
     * @param client looks at the keys, when it has to be found out
     */
    ConnectionWriteRule(State first, Supplier<ClusterClient> client) {
        this.state = new AtomicReference<>(first);
        this.client = client;
    }

    /** The state, as far as it is known. */
    public State state() {
        return state.get();
    }

    /** Allows all writes from now on, except to a snapshot. */
    public void allow() {
        var _ = state.updateAndGet(now -> now == State.SNAPSHOT ? now : State.ALLOWED);
    }

    /** Looks at the keys, unless that was done, and waits for the answer; without one the state stays unknown. */
    public State look() {
        try {
            var _ = allowsWrites();
        } catch (EtcdException _) {
            // The next write asks again.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return state();
    }

    @Override
    public boolean allowsWrites() throws EtcdException, InterruptedException {
        if (state() == State.UNKNOWN) {
            State found = isOfKubernetes() ? State.KUBERNETES : State.ALLOWED;
            var _ = state.compareAndSet(State.UNKNOWN, found);
        }
        return state() == State.ALLOWED;
    }

    private boolean isOfKubernetes() throws EtcdException, InterruptedException {
        try {
            return FirstChild.of(client.get(), REGISTRY).isPresent();
        } catch (RefusedException refused) {
            // The client names the path if the user's roles grant nothing there. A denial by the cluster has no cause
            // and says nothing about the keys.
            boolean isOutsideRoles = refused.error().is(ErrorCode.UNAUTHORIZED)
                    && refused.error().cause().isPresent();
            if (isOutsideRoles || refused.error().is(ErrorCode.KEY_NOT_FOUND)) {
                return false;
            }
            throw refused;
        }
    }
}
