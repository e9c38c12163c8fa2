package io.e3fx.keyspace.plan;

import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.KeyDifference.Kind;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The differences between a source and a destination. Immutable.
 *
 * @param plan copies the source to the destination
 * @param onlyInTarget keys that exist only at the destination; empty unless requested
 * @param uncertain keys that were not found at the source, but may be in a part that was not read
 * @param losses the parts of a file that cannot be imported
 */
public record Differences(Plan plan, List<KeyEntry> onlyInTarget, List<KeyEntry> uncertain, Losses losses) {
    public Differences {
        onlyInTarget = List.copyOf(onlyInTarget);
        uncertain = List.copyOf(uncertain);
    }

    /** Creates a comparison that does not list the keys found only at the destination. */
    public Differences(Plan plan, Losses losses) {
        this(plan, List.of(), List.of(), losses);
    }

    /**
     * Creates a comparison that also lists the keys found only at the destination.
     *
     * @param current all readable entries in the compared part of the destination
     * @param unreadable the ranges of that part that the user may not read
     * @param mayBeOmitted destination keys that may also exist at the source, in a part that was not read
     */
    public static Differences of(
            Plan plan, List<KeyEntry> current, List<KeyRange> unreadable, Set<Key> mayBeOmitted, Losses losses) {
        List<KeyEntry> extra = plan.unlisted(current);
        return new Differences(
                plan.withUnreadableTargets(unreadable),
                extra.stream()
                        .filter(entry -> !mayBeOmitted.contains(entry.key()))
                        .toList(),
                extra.stream()
                        .filter(entry -> mayBeOmitted.contains(entry.key()))
                        .toList(),
                losses);
    }

    /** Returns one difference per key, sorted by key. */
    public List<KeyDifference> list() {
        Stream<KeyDifference> planned = plan.puts().stream().map(this::difference);
        Stream<KeyDifference> onlyAtTarget = onlyInTarget.stream()
                .map(node -> new KeyDifference(
                        node.key(),
                        Kind.ONLY_IN_TARGET,
                        Optional.of(node),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
        Stream<KeyDifference> undecided = uncertain.stream()
                .map(node -> new KeyDifference(
                        node.key(),
                        Kind.BLOCKED,
                        Optional.of(node),
                        Optional.empty(),
                        Optional.of(new Blocked(node.key(), Blocked.Reason.UNKNOWN_AT_SOURCE)),
                        Optional.empty()));
        return Stream.concat(planned, Stream.concat(onlyAtTarget, undecided))
                .sorted(Comparator.comparing(KeyDifference::key))
                .toList();
    }

    private KeyDifference difference(PlanItem<KeyEntry> item) {
        Kind kind = switch (item.targetState()) {
            case FREE, MERGED -> Kind.NEW;
            case SAME -> Kind.SAME;
            case TAKEN -> Kind.CHANGED;
            case BLOCKED -> Kind.BLOCKED;
        };
        Optional<KeyEntry> wanted = Optional.of(item.source());
        return new KeyDifference(
                item.target(), kind, item.existing(), wanted, item.blocker(), plan.restoredLease(item));
    }

    /** Returns the plan that applies the differences of the given keys. */
    public Plan planFor(Set<Key> keys) {
        return plan.only(
                keys,
                onlyInTarget.stream().filter(node -> keys.contains(node.key())).toList());
    }
}
