package io.e3fx.keyspace.undo;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.task.UndoRejection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A request that undoes or redoes a change without overwriting another client's changes. Immutable. */
sealed interface UndoRequest {

    /** A guarded write, which the cluster rejects if the key has changed since the journal's last write. */
    record Send(Write write) implements UndoRequest {}

    /**
     * A write for which the store supports no guard. The caller must read the entry first, and send the write only if
     * the entry still matches {@code expected}.
     *
     * @param expected the entry after the journal's last write
     */
    record SendIfSame(Write write, Stored expected) implements UndoRequest {}

    /** The tolerance for comparing expirations: members report whole seconds and round differently. */
    Duration ROUNDING = Duration.ofSeconds(2);

    /** The change cannot be undone or redone. */
    record Impossible(UndoRejection rejection) implements UndoRequest {}

    /** Returns the request that undoes or redoes a change, given the current journal. */
    static UndoRequest of(Change change, Journal.Direction direction, Journal journal, Instant now) {
        if (change.rejection().isPresent()) {
            return new Impossible(change.rejection().get());
        }
        boolean isUndo = direction == Journal.Direction.UNDO;
        Optional<Stored> from = isUndo ? change.after() : change.before();
        Optional<Stored> to = isUndo ? change.before() : change.after();
        if (to.isEmpty()) {
            return from.isEmpty()
                    ? new Impossible(UndoRejection.OUTCOME_UNKNOWN)
                    : new Send(GuardedWrites.delete(journal.current(from.get())));
        }
        Duration elapsed = Duration.between(change.at(), now);
        if (from.isPresent() && preservesTtl(from.get(), to.get())) {
            return keepTtl(journal.current(from.get()), to.get(), elapsed);
        }
        Optional<Ttl> ttl = remainingTtl(to.get(), elapsed);
        if (ttl.isEmpty()) {
            return new Impossible(UndoRejection.EXPIRED);
        }
        return from.isEmpty()
                ? new Send(GuardedWrites.create(to.get(), ttl.get()))
                : replace(journal.current(from.get()), to.get(), ttl.get());
    }

    /**
     * Whether the change gave an existing v2 key a TTL that may have run out. A directory does not count, because the
     * journal lacks its contents.
     */
    static boolean hasOutlivedNewTtl(Change change, Instant now) {
        if (change.before().flatMap(Stored::value).isEmpty() || change.after().isEmpty()) {
            return false;
        }
        Stored after = change.after().get();
        Duration elapsed = Duration.between(change.at(), now).plus(ROUNDING);
        return !preservesTtl(after, change.before().orElseThrow())
                && remainingTtl(after, elapsed).isEmpty();
    }

    /** Whether the key has the same lease or TTL before and after the change. False if it has neither. */
    private static boolean preservesTtl(Stored from, Stored to) {
        if (from.lease() != 0 || to.lease() != 0) {
            return from.lease() == to.lease();
        }
        return !from.value().equals(to.value())
                && from.expiration().isPresent()
                && to.expiration().isPresent()
                && Duration.between(from.expiration().get(), to.expiration().get())
                                .abs()
                                .compareTo(ROUNDING)
                        <= 0;
    }

    /**
     * Restores the value and keeps the lease. This is attempted even if the recorded TTL has run out, because the lease
     * may have been renewed.
     */
    private static UndoRequest keepTtl(Stored from, Stored to, Duration elapsed) {
        long left = to.ttl().orElse(Duration.ZERO).minus(elapsed).toSeconds();
        return new Send(new Write.Put(
                to.key(),
                to.value().orElse(Bytes.EMPTY),
                new Ttl.Unchanged(Optional.of(new Ttl.Seconds(Math.max(1, left)))),
                Guard.modRevision(from.modRevision())));
    }

    private static UndoRequest replace(Stored from, Stored to, Ttl ttl) {
        Write update = GuardedWrites.update(from, to.value().orElse(Bytes.EMPTY), ttl);
        if (!(update.guard() instanceof Guard.Matches unchanged)) {
            return new SendIfSame(update, from);
        }
        return new Send(
                ttl instanceof Ttl.Seconds seconds && from.value().equals(to.value())
                        ? new Write.SetTtl(to.key(), seconds, unchanged)
                        : update);
    }

    /** Returns the node's lease, or what remains of its TTL after {@code elapsed}. Returns empty if nothing remains. */
    private static Optional<Ttl> remainingTtl(Stored node, Duration elapsed) {
        if (node.lease() != 0 || !node.expires()) {
            return Optional.of(node.sameTtl());
        }
        Duration left = node.ttl().orElse(Duration.ZERO).minus(elapsed);
        return left.isPositive() ? Optional.of(Ttl.of(left)) : Optional.empty();
    }
}
