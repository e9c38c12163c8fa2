package io.e3fx.app.keys.editor;

import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.ui.Background;
import io.e3fx.app.v2.ConflictText;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.tree.TtlRequests;
import io.e3fx.keyspace.tree.TtlRun.Notice;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Changes the TTL of the displayed key or directory. Confined to the FX thread. */
public final class TtlViewModel {

    /** What the bar shows about the last change. Immutable. */
    public sealed interface State {
        /** No change was requested, or it succeeded. */
        record Idle() implements State {}

        record Waiting() implements State {}

        /** The change failed, or its outcome is unknown. */
        record Failed(WriteOutcome result, Optional<ConflictText> conflictText) implements State {}

        /**
         * The TTL change was not sent, because it could corrupt the value. The request would rewrite the value, and the
         * v2 API does not return binary data intact.
         */
        record LostBytes() implements State {}
    }

    /** Runs a change once the user has agreed to it, or at once if it needs no question. */
    public interface Confirmation {
        void ask(KeyNode node, Write write, Runnable change);
    }

    private final KeyAccess access;
    private final Background background;
    private final InstantSource clock;
    private final Runnable reload;
    private final Confirmation confirmation;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(new State.Idle());

    /** The failures that arrived while another key was shown. */
    private final Map<TreePath, State> unseen = new HashMap<>();

    private Optional<KeyNode> shown = Optional.empty();
    private Optional<Instant> expiration = Optional.empty();

    /**
     * Creates a model with no key.
     *
     * @param reload reloads the displayed key after an unsuccessful change
     */
    public TtlViewModel(
            KeyAccess access, Background background, InstantSource clock, Runnable reload, Confirmation confirmation) {
        this.confirmation = confirmation;
        this.access = access;
        this.background = background;
        this.clock = clock;
        this.reload = reload;
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    void show(KeyNode node) {
        boolean isOther = !isShown(node.path());
        if (!shown.equals(Optional.of(node)) && !isTtlStillValid(node)) {
            expiration = node.expiration();
        }
        shown = Optional.of(node);
        if (isOther) {
            state.set(Objects.requireNonNullElse(unseen.remove(node.path()), new State.Idle()));
        }
    }

    /**
     * Whether the displayed TTL can be kept for a newly read {@code node}. This is the case if the node has the same
     * key and lease as the displayed one, and carries no expiration time of its own.
     */
    boolean isTtlStillValid(KeyNode node) {
        return node.lease() != 0
                && node.expiration().isEmpty()
                && shown.filter(before -> before.path().equals(node.path()) && before.lease() == node.lease())
                        .isPresent();
    }

    /** Updates the expiration after the displayed key's lease has been renewed. */
    void renewed(Instant newExpiration) {
        expiration = Optional.of(newExpiration);
    }

    public void set(Duration ttl, Notice notice) {
        shown.ifPresent(node -> change(node, ttl, notice));
    }

    /** Attaches the key to an existing lease. */
    public void attachTo(long lease) {
        shown.filter(node -> node.lease() != lease)
                .ifPresent(node -> send(node, TtlRequests.attachTo(lease, node.stored())));
    }

    /** Adds to the remaining TTL; does nothing to a permanent key. */
    public void extend(Duration more, Notice notice) {
        shown.filter(KeyNode::expires).ifPresent(node -> {
            if (node.lease() == 0) {
                extendV2(node, more, notice);
            } else {
                expiration.ifPresent(end -> change(node, TtlRequests.extended(end, more, clock.instant()), notice));
            }
        });
    }

    /** Reads what is left, because a v2 expiration is a time on the server's clock, which may differ from this computer's. */
    private void extendV2(KeyNode node, Duration more, Notice notice) {
        if (state.get() instanceof State.Waiting) {
            return;
        }
        TreePath path = node.path();
        state.set(new State.Waiting());
        var _ = background.request(
                () -> access.getAt(path).flatMap(KeyNode::remainingTtl),
                left -> {
                    finish(path, new State.Idle());
                    left.ifPresentOrElse(ttl -> change(node, ttl.plus(more), notice), reload);
                },
                failure -> finish(path, new State.Failed(new WriteOutcome.Rejected(failure), Optional.empty())));
    }

    public void remove() {
        shown.ifPresent(node -> {
            if (TtlRequests.sendsLostBytes(node)) {
                state.set(new State.LostBytes());
            } else {
                send(node, TtlRequests.remove(node.stored()));
            }
        });
    }

    private void change(KeyNode node, Duration ttl, Notice notice) {
        if (notice == Notice.QUIET) {
            send(node, TtlRequests.refresh(node.stored(), ttl));
        } else if (TtlRequests.sendsLostBytes(node)) {
            finish(node.path(), new State.LostBytes());
        } else {
            send(node, TtlRequests.set(node.stored(), ttl));
        }
    }

    private void send(KeyNode node, Write write) {
        confirmation.ask(node, write, () -> sendConfirmed(node.path(), write));
    }

    private void sendConfirmed(TreePath path, Write write) {
        if (isShown(path)) {
            if (state.get() instanceof State.Waiting) {
                return;
            }
            state.set(new State.Waiting());
        }
        ChangeKind kind = write.ttl() instanceof Ttl.NoExpiry ? ChangeKind.REMOVE_TTL : ChangeKind.SET_TTL;
        background.change(
                ChangeIntent.ofKey(kind, access.locate(write.key())).from(Sent::outcome),
                () -> write(write),
                sent -> finish(path, sent.next()),
                failure -> finish(path, new State.Failed(WriteOutcome.of(failure), Optional.empty())));
    }

    /** Clears the error of a change that an outage has prevented. An unknown outcome stays. */
    public void recover() {
        if (state.get() instanceof State.Failed(WriteOutcome.Rejected(var failure), var _) && failure.isTransient()) {
            state.set(new State.Idle());
        }
    }

    private void finish(TreePath path, State result) {
        if (!isShown(path)) {
            if (result instanceof State.Failed) {
                unseen.put(path, result);
            }
            return;
        }
        state.set(result);
        if (result instanceof State.Failed) {
            reload.run();
        }
    }

    private boolean isShown(TreePath path) {
        return shown.filter(node -> node.path().equals(path)).isPresent();
    }

    private record Sent(WriteOutcome outcome, State next) {}

    private Sent write(Write write) {
        WriteOutcome result = access.write(write);
        return new Sent(
                result,
                result instanceof WriteOutcome.Applied
                        ? new State.Idle()
                        : new State.Failed(result, ConflictText.of(access, write.guard(), result)));
    }
}
