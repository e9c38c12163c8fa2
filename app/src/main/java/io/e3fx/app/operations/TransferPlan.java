package io.e3fx.app.operations;

import io.e3fx.app.changes.KeyTally;
import io.e3fx.app.changes.KeyTally.Effect;
import io.e3fx.app.changes.TaskFailure.Blocked;
import io.e3fx.app.session.LostBytes;
import io.e3fx.app.session.Subtree;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.KeyRange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys and directories that a transfer will write. Immutable.
 *
 * @param items ordered so that directories precede their contents
 * @param readAt when the sources were read, for computing remaining TTLs
 * @param leftOut skipped files: too large, binary, unreadable, or metadata such as {@code .git}
 * @param liveLeases the leases of a snapshot's keys that exist at the target
 * @param unreadable the ranges that could not be read
 */
public record TransferPlan(
        Transfer.Kind kind,
        List<Item> items,
        Instant readAt,
        List<String> leftOut,
        Set<Long> liveLeases,
        Unreadable unreadable) {
    /**
     * The source and target ranges that the user may not read, which the plan excludes.
     *
     * @param hasHiddenKeys whether the source may also have hidden v2 keys
     */
    public record Unreadable(List<KeyRange> source, List<KeyRange> target, boolean hasHiddenKeys) {
        static final Unreadable NONE = new Unreadable(List.of(), List.of(), false);
    }

    /** The current state of a target. */
    public enum Place {
        /** The target does not exist. */
        FREE,
        /** An existing directory, into which the source directory is merged. */
        MERGED,
        /** A key with the same value, and with the same lease or no TTL: there is nothing to copy. */
        SAME,
        /** An existing key; the user decides whether to overwrite it. */
        TAKEN,
        /** The target cannot be written; see {@link Item#obstacle}. */
        BLOCKED
    }

    /**
     * One key or directory to transfer.
     *
     * @param place the current state of the target
     * @param existing the conflicting key at the target, if any
     * @param obstacle why the item is blocked, if it is
     */
    public record Item(
            KeyNode source, Key target, Place place, Optional<KeyNode> existing, Optional<Blocked> obstacle) {
        /** An item that is not blocked. */
        public Item(KeyNode source, Key target, Place place, Optional<KeyNode> existing) {
            this(source, target, place, existing, Optional.empty());
        }
    }

    public TransferPlan {
        items = List.copyOf(items);
        leftOut = List.copyOf(leftOut);
        liveLeases = Set.copyOf(liveLeases);
    }

    /** Creates a plan without live leases or unreadable ranges. */
    public TransferPlan(Transfer.Kind kind, List<Item> items, Instant readAt, List<String> leftOut) {
        this(kind, items, readAt, leftOut, Set.of(), Unreadable.NONE);
    }

    TransferPlan withLiveLeases(Set<Long> leases) {
        return new TransferPlan(kind, items, readAt, leftOut, leases, unreadable);
    }

    TransferPlan withLeftOut(List<String> files) {
        return new TransferPlan(kind, items, readAt, files, liveLeases, unreadable);
    }

    public TransferPlan withUnreadableTargets(List<KeyRange> ranges) {
        return new TransferPlan(
                kind,
                items,
                readAt,
                leftOut,
                liveLeases,
                new Unreadable(unreadable.source(), ranges, unreadable.hasHiddenKeys()));
    }

    /**
     * Builds a plan by comparing the sources with the destination.
     *
     * @param sources one subtree per route, in route order
     */
    static TransferPlan of(Transfer transfer, List<Subtree> sources, Destination destination, Instant readAt) {
        List<Item> items = new ArrayList<>();
        Set<Bytes> written = new HashSet<>();
        for (int i = 0; i < sources.size(); i++) {
            for (KeyNode node : sources.get(i).nodes()) {
                Key target = transfer.routes().get(i).place(node.key());
                Optional<Blocked> obstacle = destination.obstacle(node, target);
                if (obstacle.isEmpty() && !node.isDirectory() && !written.add(target.bytes())) {
                    obstacle = Optional.of(new Blocked(target, Blocked.Reason.DUPLICATE));
                }
                items.add(
                        obstacle.isPresent()
                                ? new Item(node, target, Place.BLOCKED, Optional.empty(), obstacle)
                                : item(node, target, destination.at(target), transfer.kind()));
            }
        }
        Unreadable unreadable = new Unreadable(
                sources.stream().flatMap(source -> source.unreadable().stream()).toList(),
                destination instanceof Destination.V3 v3 ? v3.unreadable() : List.of(),
                sources.stream().anyMatch(Subtree::omitsHiddenKeys));
        return new TransferPlan(transfer.kind(), items, readAt, List.of(), Set.of(), unreadable);
    }

    private static Item item(KeyNode source, Key target, Optional<KeyNode> there, Transfer.Kind kind) {
        if (source.isDirectory()) {
            return new Item(
                    source,
                    target,
                    there.filter(KeyNode::isDirectory).isPresent() ? Place.MERGED : Place.FREE,
                    Optional.empty());
        }
        if (there.isEmpty()) {
            return new Item(source, target, Place.FREE, there);
        }
        return kind != Transfer.Kind.MOVE && isSame(source, there.get(), kind)
                ? new Item(source, target, Place.SAME, Optional.empty())
                : new Item(source, target, Place.TAKEN, there);
    }

    private static boolean isSame(KeyNode source, KeyNode target, Transfer.Kind kind) {
        return source.value().equals(target.value())
                && ((!source.expires() && !target.expires()) || sharesLease(source, target, kind));
    }

    private static boolean sharesLease(KeyNode source, KeyNode target, Transfer.Kind kind) {
        return kind != Transfer.Kind.TAKE_OVER && source.lease() != 0 && source.lease() == target.lease();
    }

    /** Counts the keys whose lease does not exist at the destination, so that they get a TTL that no client renews. */
    public int unrenewedCount() {
        if (kind == Transfer.Kind.FROM_SNAPSHOT) {
            return (int)
                    writtenLeases().filter(lease -> !liveLeases.contains(lease)).count();
        }
        return kind != Transfer.Kind.TAKE_OVER
                ? 0
                : (int) items.stream()
                        .filter(item -> item.source().lease() != 0 && item.place() != Place.BLOCKED)
                        .count();
    }

    /** The lease of each key that has one and would be written. */
    Stream<Long> writtenLeases() {
        return items.stream()
                .filter(item -> item.place() == Place.FREE || item.place() == Place.TAKEN)
                .map(item -> item.source().lease())
                .filter(lease -> lease != 0);
    }

    /** How many existing keys are detached from their lease if they are replaced. */
    public int detachedCount() {
        return (int) items.stream()
                .filter(item -> item.place() == Place.TAKEN)
                .filter(item -> item.existing()
                        .filter(node -> node.lease() != 0 && !sharesLease(item.source(), node, kind))
                        .isPresent())
                .count();
    }

    /** Restricts the plan to the given target keys and their ancestor directories. */
    public TransferPlan only(Set<Key> targets) {
        List<Item> possible =
                items.stream().filter(item -> item.place() != Place.BLOCKED).toList();
        Set<Key> directories = new HashSet<>();
        possible.stream()
                .filter(item -> !item.source().isDirectory() && targets.contains(item.target()))
                .forEach(item -> directories.addAll(item.target().ancestors()));
        List<Item> kept = possible.stream()
                .filter(item -> (item.source().isDirectory() ? directories : targets).contains(item.target()))
                .toList();
        return new TransferPlan(kind, kept, readAt, leftOut, liveLeases, unreadable);
    }

    /** Returns the effects of the plan, assuming no conflicts. */
    public KeyTally tally(OnExisting onExisting) {
        if (onExisting == OnExisting.STOP && count(Place.TAKEN) > 0) {
            return KeyTally.NONE;
        }
        int updated = onExisting == OnExisting.OVERWRITE ? count(Place.TAKEN) : 0;
        int created = (int) items.stream()
                .filter(item -> item.place() == Place.FREE && !item.source().isDirectory())
                .count();
        KeyTally keys = kind == Transfer.Kind.MOVE
                ? KeyTally.of(Effect.MOVE, created + updated).and(KeyTally.of(Effect.REPLACE, updated))
                : KeyTally.of(Effect.CREATE, created).and(KeyTally.of(Effect.UPDATE, updated));
        return keyCount() > 0 ? keys : KeyTally.of(Effect.DIRECTORY, count(Place.FREE));
    }

    public int keyCount() {
        return (int) items.stream().filter(item -> !item.source().isDirectory()).count();
    }

    public int directoryCount() {
        return items.size() - keyCount();
    }

    public int count(Place place) {
        return (int) items.stream().filter(item -> item.place() == place).count();
    }

    public long valueBytes() {
        return items.stream()
                .mapToLong(item -> Subtree.valueBytes(item.source()))
                .sum();
    }

    /** Returns the keys whose values may have lost non-UTF-8 bytes. */
    public List<Key> damaged() {
        return items.stream()
                .map(Item::source)
                .filter(node -> node.value().filter(LostBytes::areIn).isPresent())
                .map(KeyNode::key)
                .toList();
    }

    /** Whether the plan has one item, no conflict and no warning, and so needs no preview. */
    public boolean isPlain() {
        return items.size() == 1
                && count(Place.FREE) == 1
                && damaged().isEmpty()
                && leftOut.isEmpty()
                && unrenewedCount() == 0;
    }
}
