package io.e3fx.app.editor;

import io.e3fx.app.fx.Background;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.TtlRequests;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** How long the shown key or directory lives, and changing it. Confined to the FX thread. */
public final class TtlViewModel {

    /** Whether watchers are told of a new time. */
    public enum Notice {
        TELL,
        /** {@code refresh=true}: the value stays with the cluster and no watcher wakes. */
        QUIET
    }

    /** How the last change went. Immutable. */
    public sealed interface Outcome {
        /** Nothing was asked for, or it was done. */
        record Fine() implements Outcome {}

        /** It is under way. */
        record Waiting() implements Outcome {}

        /** It was not done, or nobody knows. */
        record Wrong(WriteResult result) implements Outcome {}

        /** It would have destroyed bytes. */
        record LostBytes() implements Outcome {}
    }

    private final KeyAccess access;
    private final Background background;
    private final InstantSource clock;
    private final Runnable readAgain;
    private final BiConsumer<Key, Runnable> confirmDetach;
    private final ReadOnlyObjectWrapper<Outcome> outcome = new ReadOnlyObjectWrapper<>(new Outcome.Fine());
    private Optional<KeyNode> shown = Optional.empty();
    private Optional<Instant> expiration = Optional.empty();

    /**
     * Nothing is shown.
     *
     * @param readAgain reads the shown key again, after it turned out to be another
     * @param confirmDetach runs a change once the user has agreed that it detaches this key from its lease
     */
    public TtlViewModel(
            KeyAccess access,
            Background background,
            InstantSource clock,
            Runnable readAgain,
            BiConsumer<Key, Runnable> confirmDetach) {
        this.confirmDetach = confirmDetach;
        this.access = access;
        this.background = background;
        this.clock = clock;
        this.readAgain = readAgain;
    }

    /** How the last change went. */
    public ReadOnlyObjectProperty<Outcome> outcomeProperty() {
        return outcome.getReadOnlyProperty();
    }

    /** What it is about from now on. */
    void show(KeyNode node) {
        boolean isOther =
                shown.filter(before -> before.key().equals(node.key())).isEmpty();
        if (!shown.equals(Optional.of(node)) && !keepsTtl(node)) {
            expiration = node.expiration();
        }
        shown = Optional.of(node);
        if (isOther) {
            outcome.set(new Outcome.Fine());
        }
    }

    /** Whether this version of the shown key has no TTL of its own, but is still on the same lease. */
    boolean keepsTtl(KeyNode node) {
        return node.lease() != 0
                && node.expiration().isEmpty()
                && shown.filter(before -> before.key().equals(node.key()) && before.lease() == node.lease())
                        .isPresent();
    }

    /** The lease of the shown key was renewed. */
    void renewed(Instant newExpiration) {
        expiration = Optional.of(newExpiration);
    }

    /** Gives it this time. */
    public void set(Duration time, Notice notice) {
        shown.ifPresent(node -> change(node, time, notice));
    }

    /** Puts it on a lease that is there. */
    public void putOn(long lease) {
        shown.filter(node -> node.lease() != lease).ifPresent(node -> send(TtlRequests.putOn(lease, node)));
    }

    /** Gives it this much more than is left; does nothing to a permanent key. */
    public void extend(Duration more, Notice notice) {
        expiration.ifPresent(end -> set(TtlRequests.extended(end, more, clock.instant()), notice));
    }

    /** Lets it live for ever. */
    public void remove() {
        shown.ifPresent(node -> {
            if (TtlRequests.sendsLostBytes(node)) {
                outcome.set(new Outcome.LostBytes());
            } else {
                send(TtlRequests.remove(node));
            }
        });
    }

    private void change(KeyNode node, Duration time, Notice notice) {
        if (notice == Notice.QUIET) {
            send(TtlRequests.refresh(node, time));
        } else if (TtlRequests.sendsLostBytes(node)) {
            outcome.set(new Outcome.LostBytes());
        } else {
            send(TtlRequests.set(node, time));
        }
    }

    private void send(Write write) {
        if (shown.filter(node -> node.lease() != 0).isPresent()) {
            confirmDetach.accept(write.key(), () -> sendConfirmed(write));
        } else {
            sendConfirmed(write);
        }
    }

    private void sendConfirmed(Write write) {
        if (outcome.get() instanceof Outcome.Waiting) {
            return;
        }
        outcome.set(new Outcome.Waiting());
        background.run(() -> access.write(write), result -> {
            boolean isDone = result instanceof WriteResult.Done;
            outcome.set(isDone ? new Outcome.Fine() : new Outcome.Wrong(result));
            if (!isDone) {
                readAgain.run();
            }
        });
    }
}
