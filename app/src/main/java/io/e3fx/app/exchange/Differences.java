package io.e3fx.app.exchange;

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
 * @param losses what of a file can not come here
 */
public record Differences(TransferPlan plan, List<KeyNode> onlyHere, Losses losses) {

    public Differences {
        onlyHere = List.copyOf(onlyHere);
    }

    /** Each key, by its name. */
    public List<KeyDifference> list() {
        Stream<KeyDifference> planned = plan.items().stream()
                .filter(item -> !item.source().isDirectory())
                .map(Differences::difference);
        Stream<KeyDifference> alone = onlyHere.stream()
                .map(node -> new KeyDifference(node.key(), Kind.ONLY_HERE, Optional.of(node), Optional.empty()));
        return Stream.concat(planned, alone)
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
        return new KeyDifference(item.target(), kind, kind == Kind.SAME ? wanted : item.existing(), wanted);
    }

    /** The work that makes an end to the differences of these keys. */
    public DifferenceRun taking(Set<Key> keys) {
        return new DifferenceRun(
                plan.only(keys),
                onlyHere.stream().filter(node -> keys.contains(node.key())).toList());
    }
}
