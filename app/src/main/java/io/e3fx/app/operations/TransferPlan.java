package io.e3fx.app.operations;

import io.e3fx.app.session.LostBytes;
import io.e3fx.app.session.Subtree;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What will be made where. Immutable.
 *
 * @param kind whether the originals go
 * @param items directories before what goes into them
 * @param readAt when it was read, for times to live
 * @param leftOut skipped files: too large, binary, unreadable, or metadata such as {@code .git}
 * @param liveLeases the leases of a snapshot's keys that exist at the target
 */
public record TransferPlan(
        Transfer.Kind kind, List<Item> items, Instant readAt, List<String> leftOut, Set<Long> liveLeases) {

    /** What is at a place where something shall be made. */
    public enum Place {
        /** Nothing. */
        FREE,
        /** A directory, into which a directory's content goes. */
        MERGED,
        /** A key with the same value, and with the same lease or no TTL: there is nothing to copy. */
        SAME,
        /** A key: the person decides. */
        TAKEN,
        /** A key where a directory shall be or the reverse, here or above: it can not be made. */
        BLOCKED
    }

    /**
     * One key or directory.
     *
     * @param source as it was read
     * @param target its new path
     * @param place what is there
     * @param existing the key that is there, as it was read, of one that is taken; what stands in the way, here or above,
     *     of one that is blocked
     */
    public record Item(KeyNode source, Key target, Place place, Optional<KeyNode> existing) {}

    public TransferPlan {
        items = List.copyOf(items);
        leftOut = List.copyOf(leftOut);
        liveLeases = Set.copyOf(liveLeases);
    }

    /** A plan that has not looked for leases. */
    public TransferPlan(Transfer.Kind kind, List<Item> items, Instant readAt, List<String> leftOut) {
        this(kind, items, readAt, leftOut, Set.of());
    }

    TransferPlan withLiveLeases(Set<Long> leases) {
        return new TransferPlan(kind, items, readAt, leftOut, leases);
    }

    TransferPlan withLeftOut(List<String> files) {
        return new TransferPlan(kind, items, readAt, files, liveLeases);
    }

    /**
     * Compares what shall be made with what is there.
     *
     * @param sources what was read, in the order of the transfer's routes
     * @param existing what is at the targets, by path
     */
    static TransferPlan of(Transfer transfer, List<Subtree> sources, Map<Key, KeyNode> existing, Instant readAt) {
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            Transfer.Route route = transfer.routes().get(i);
            for (KeyNode node : sources.get(i).nodes()) {
                Key target = route.place(node.key());
                Optional<KeyNode> there = Optional.ofNullable(existing.get(target));
                items.add(
                        transfer.kind() != Transfer.Kind.MOVE && isSame(node, there, transfer.kind())
                                ? new Item(node, target, Place.SAME, Optional.empty())
                                : item(node, target, existing));
            }
        }
        return new TransferPlan(transfer.kind(), items, readAt, List.of());
    }

    private static Item item(KeyNode source, Key target, Map<Key, KeyNode> existing) {
        Optional<KeyNode> there = Optional.ofNullable(existing.get(target));
        Optional<KeyNode> obstacle = target.ancestors().stream()
                .map(existing::get)
                .filter(above -> above != null && !above.isDirectory())
                .findFirst()
                .or(() -> there.filter(node -> node.isDirectory() != source.isDirectory()));
        if (obstacle.isPresent()) {
            return new Item(source, target, Place.BLOCKED, obstacle);
        }
        if (there.isEmpty()) {
            return new Item(source, target, Place.FREE, there);
        }
        return source.isDirectory()
                ? new Item(source, target, Place.MERGED, Optional.empty())
                : new Item(source, target, Place.TAKEN, there);
    }

    private static boolean isSame(KeyNode source, Optional<KeyNode> there, Transfer.Kind kind) {
        return !source.isDirectory()
                && there.filter(node -> (!source.expires() && !node.expires()) || sharesLease(source, node, kind))
                        .map(KeyNode::value)
                        .filter(source.value()::equals)
                        .isPresent();
    }

    private static boolean sharesLease(KeyNode source, KeyNode target, Transfer.Kind kind) {
        return kind != Transfer.Kind.TAKE_OVER && source.lease() != 0 && source.lease() == target.lease();
    }

    /** How many keys have a lease in another cluster, and so get a TTL here that nobody renews. */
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

    /** The part of the plan that makes these keys, with the directories that they are in. */
    public TransferPlan only(Set<Key> targets) {
        Set<Key> kept = new HashSet<>(targets);
        targets.forEach(target -> kept.addAll(target.ancestors()));
        return new TransferPlan(
                kind,
                items.stream().filter(item -> kept.contains(item.target())).toList(),
                readAt,
                leftOut,
                liveLeases);
    }

    /** How many keys. */
    public int keyCount() {
        return (int) items.stream().filter(item -> !item.source().isDirectory()).count();
    }

    /** How many directories. */
    public int directoryCount() {
        return items.size() - keyCount();
    }

    /** How many stand so. */
    public int count(Place place) {
        return (int) items.stream().filter(item -> item.place() == place).count();
    }

    /** How large the values are together. */
    public long valueBytes() {
        return items.stream()
                .mapToLong(item -> Subtree.valueBytes(item.source()))
                .sum();
    }

    /** The keys in whose values bytes are lost. */
    public List<Key> damaged() {
        return items.stream()
                .map(Item::source)
                .filter(node -> node.value().filter(LostBytes::areIn).isPresent())
                .map(KeyNode::key)
                .toList();
    }

    /** Whether it is one key that finds its place free, so that there is nothing to decide. */
    public boolean isPlain() {
        return items.size() == 1
                && count(Place.FREE) == 1
                && damaged().isEmpty()
                && leftOut.isEmpty()
                && unrenewedCount() == 0;
    }
}
