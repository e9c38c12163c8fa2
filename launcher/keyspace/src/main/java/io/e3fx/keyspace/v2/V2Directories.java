package io.e3fx.keyspace.v2;

import io.e3fx.client.Key;
import io.e3fx.client.kv.DirectoryNode;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Write;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.keyspace.destination.Destination.Puts;
import io.e3fx.keyspace.destination.Destination.Step;
import io.e3fx.keyspace.destination.DirectoryPlan;
import io.e3fx.keyspace.destination.FlatDestination;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItem.TargetState;
import io.e3fx.keyspace.destination.PlanSource;
import io.e3fx.keyspace.task.TaskFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directories of a plan whose source or destination stores them.
 *
 * @param areWritten false for a v3 destination, where a directory is only a prefix and cannot have a TTL
 */
public record V2Directories(List<PlanItem<DirectoryNode>> items, boolean areWritten) implements DirectoryPlan {
    public static final DirectoryPlan NONE = new V2Directories(List.of(), false);

    /** Returns the stored directories of the sources, for a destination that has none. */
    public static DirectoryPlan flattened(List<PlanSource> sources) {
        return new V2Directories(
                sources.stream()
                        .flatMap(source ->
                                source.subtree().directories().stream().map(stored -> source.item(stored.node())))
                        .toList(),
                false);
    }

    @Override
    public DirectoryPlan above(List<Key> targets) {
        Set<Key> above =
                targets.stream().flatMap(target -> target.ancestors().stream()).collect(Collectors.toSet());
        return new V2Directories(PlanItem.writable(items, above), areWritten);
    }

    @Override
    public List<Step> steps(Puts puts, Consumer<TaskFailure> skip) {
        if (areWritten) {
            return writes(puts, skip);
        }
        items.stream()
                .filter(item -> item.source().expires())
                .map(item -> puts.ttl().apply(item.source()).isPresent()
                        ? FlatDestination.ttlUnsupported(item.target())
                        : new TaskFailure.Expired(item.source().key()))
                .forEach(skip);
        return List.of();
    }

    private List<Step> writes(Puts puts, Consumer<TaskFailure> skip) {
        Predicate<PlanItem<?>> isPossible = item -> item.place() == TargetState.MERGED
                || (item.place() == TargetState.FREE
                        && puts.ttl().apply(item.source()).isPresent());
        List<PlanItem<DirectoryNode>> possible =
                items.stream().filter(isPossible).toList();
        List<PlanItem<DirectoryNode>> skipped =
                items.stream().filter(isPossible.negate()).toList();
        Set<Key> kept = ancestors(Stream.concat(puts.skipped().stream(), skipped.stream()));
        Predicate<PlanItem<?>> isWhole = item -> !kept.contains(item.source().key());
        // Report a skipped directory only if none of its contents are reported.
        skipped.stream()
                .filter(isWhole)
                .forEach(item -> item.blocker()
                        .ifPresentOrElse(
                                skip,
                                () -> skip.accept(
                                        new TaskFailure.Expired(item.source().key()))));
        // A directory is not created if all of its contents are skipped.
        Set<Key> needed =
                ancestors(Stream.concat(puts.sent().stream(), possible.stream()).filter(isWhole));
        List<Step> steps = new ArrayList<>();
        for (PlanItem<DirectoryNode> item : possible) {
            List<Write> writes = new ArrayList<>();
            if (item.place() == TargetState.FREE
                    && (isWhole.test(item) || needed.contains(item.source().key()))) {
                writes.add(new DirectoryWrite.Create(
                        item.target(), puts.ttl().apply(item.source()).orElseThrow()));
            }
            if (puts.isMove() && isWhole.test(item)) {
                writes.add(new DirectoryWrite.Delete(item.source().key()));
            }
            if (!writes.isEmpty()) {
                steps.add(new Step(item, new Mutation.Group(writes)));
            }
        }
        return steps;
    }

    private static Set<Key> ancestors(Stream<? extends PlanItem<?>> items) {
        return items.flatMap(item -> item.source().key().ancestors().stream()).collect(Collectors.toSet());
    }
}
