package io.e3fx.app.exchange;

import io.e3fx.app.changes.TaskFailure.Blocked;
import io.e3fx.app.exchange.KeyDifference.Kind;
import io.e3fx.app.operations.TransferPlan;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a plan would change here, and what is here alone. Immutable.
 *
 * @param plan makes here what is elsewhere
 * @param onlyHere keys that are not there; none when that was not asked
 * @param uncertain keys that were not found there, but may be in a part that was not read
 * @param losses what of a file can not come here
 */
public record Differences(TransferPlan plan, List<KeyNode> onlyHere, List<KeyNode> uncertain, Losses losses) {
    public Differences {
        onlyHere = List.copyOf(onlyHere);
        uncertain = List.copyOf(uncertain);
    }

    /** Differences that do not cover the keys which exist only here. */
    Differences(TransferPlan plan, Losses losses) {
        this(plan, List.of(), List.of(), losses);
    }

    /** Each key, by its name. */
    public List<KeyDifference> list() {
        Stream<KeyDifference> planned = plan.items().stream()
                .filter(item -> !item.source().isDirectory())
                .map(Differences::difference);
        Stream<KeyDifference> alone = onlyHere.stream()
                .map(node -> new KeyDifference(
                        node.key(), Kind.ONLY_HERE, Optional.of(node), Optional.empty(), Optional.empty()));
        Stream<KeyDifference> kept = uncertain.stream()
                .map(node -> new KeyDifference(
                        node.key(),
                        Kind.BLOCKED,
                        Optional.of(node),
                        Optional.empty(),
                        Optional.of(new Blocked(node.key(), Blocked.Reason.UNKNOWN_AT_SOURCE))));
        return Stream.concat(planned, Stream.concat(alone, kept))
                .sorted(Comparator.comparing(KeyDifference::key))
                .toList();
    }

    private static KeyDifference difference(TransferPlan.Item item) {
        Kind kind = switch (item.place()) {
            case FREE, MERGED -> Kind.NEW;
            case SAME -> Kind.SAME;
            case TAKEN -> Kind.CHANGED;
            case BLOCKED -> Kind.BLOCKED;
        };
        Optional<KeyNode> wanted = Optional.of(item.source());
        return new KeyDifference(
                item.target(), kind, kind == Kind.SAME ? wanted : item.existing(), wanted, item.obstacle());
    }

    /** The work that makes an end to the differences of these keys. */
    public DifferenceRun taking(Set<Key> keys) {
        return new DifferenceRun(
                plan.only(keys),
                onlyHere.stream().filter(node -> keys.contains(node.key())).toList());
    }
}
