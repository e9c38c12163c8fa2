package io.e3fx.app.exchange;

import io.e3fx.app.files.UnfitFileException;
import io.e3fx.app.operations.OperationLimits;
import io.e3fx.app.operations.Transfer;
import io.e3fx.app.operations.TransferPlan;
import io.e3fx.app.operations.TransferSurvey;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.Subtree;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Computes the changes that would make a directory match a file or another directory. Never writes. Immutable. */
public final class DifferenceSurvey {

    public sealed interface Result {
        record Found(Differences differences) implements Result {}

        /** The file cannot be imported. Holds the name of the error message and its arguments. */
        record Unfit(String fault, List<Object> facts) implements Result {}

        /** The keys exceed the limits of a plan. */
        record TooLarge(int nodesSoFar) implements Result {}

        /** The key or directory does not exist. */
        record Missing(Key key) implements Result {}

        /** A cluster could not be read. */
        record Failed(Problem problem) implements Result {}

        record Cancelled() implements Result {}
    }

    /** Whether the comparison includes keys that exist only at the destination. */
    public enum Scope {
        /** Compares only the keys that exist at the source. */
        THERE,
        BOTH
    }

    private final KeyAccess keys;
    private final KeyNaming naming;
    private final OperationLimits limits;
    private final InstantSource clock;

    public DifferenceSurvey(KeyAccess keys, ClusterAccess access, OperationLimits limits, InstantSource clock) {
        this.keys = keys;
        this.naming = KeyNaming.of(access);
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Compares a file or a folder of files with the cluster.
     *
     * @param directory the destination, as typed. An etcdctl file has absolute keys, which are moved into the directory
     *     unless all of them are already in it
     */
    public Result ofFile(Path file, String directory, Scope scope, BooleanSupplier isCancelled) {
        Instant now = clock.instant();
        FileContents contents;
        try {
            contents = KeyFiles.read(file, naming.separator());
        } catch (UnfitFileException unfit) {
            return new Result.Unfit(unfit.fault().toString(), List.of(unfit.facts()));
        }
        Bytes prefix = naming.prefix(directory);
        Key top = naming.top(prefix);
        KeyNaming.Wanted wanted = naming.wanted(contents, prefix, top, now);
        return planned(
                Transfer.Kind.TAKE_OVER,
                new Transfer.Route(top, top),
                wanted.subtree(),
                wanted.mayOmit(),
                contents.losses().and(wanted.losses()),
                scope,
                isCancelled);
    }

    /** Compares a source directory with its destination in this cluster. */
    public Result ofDirectory(
            KeyAccess there,
            Transfer.Kind kind,
            Transfer.Route route,
            Scope scope,
            BooleanSupplier isCancelled,
            IntConsumer progress) {
        return switch (new SubtreeReader(there, limits.planned()).read(route.source(), isCancelled, progress)) {
            case SubtreeReader.Result.Read(Subtree subtree) ->
                planned(
                        kind,
                        route,
                        subtree,
                        key -> route.mayComeFrom(key, subtree.unreadable())
                                || (subtree.omitsHiddenKeys() && isHiddenBelow(route.target(), key)),
                        Losses.NONE,
                        scope,
                        isCancelled);
            case SubtreeReader.Result other -> unread(other, route.source());
        };
    }

    /** Whether a v2 listing of the directory would omit the key. */
    private static boolean isHiddenBelow(Key directory, Key key) {
        return !key.bytes().equals(directory.bytes()) && (key.isHidden() || isHiddenBelow(directory, key.parent()));
    }

    /** Compares keys and directories of a snapshot with the same paths in this cluster. */
    public Result ofSnapshot(KeyAccess snapshot, List<Key> paths, BooleanSupplier isCancelled) {
        Transfer transfer = new Transfer(
                Transfer.Kind.FROM_SNAPSHOT,
                paths.stream().map(path -> new Transfer.Route(path, path)).toList());
        return result(
                new TransferSurvey(snapshot, keys, limits, clock).survey(transfer, isCancelled, _ -> {}),
                plan -> new Result.Found(new Differences(plan, Losses.NONE)));
    }

    /** {@code mayOmit} tests whether a destination key may exist at the source although it was not listed. */
    private Result planned(
            Transfer.Kind kind,
            Transfer.Route route,
            Subtree wanted,
            Predicate<Key> mayOmit,
            Losses losses,
            Scope scope,
            BooleanSupplier isCancelled) {
        Transfer transfer = new Transfer(kind, List.of(route));
        TransferSurvey survey = new TransferSurvey(keys, limits, clock);
        return result(
                survey.planned(transfer, List.of(wanted), isCancelled, clock.instant()),
                plan -> scope == Scope.THERE
                        ? new Result.Found(new Differences(plan, losses))
                        : withOnlyHere(plan, route.target(), mayOmit, losses, isCancelled));
    }

    private static Result result(TransferSurvey.Result surveyed, Function<TransferPlan, Result> planned) {
        return switch (surveyed) {
            case TransferSurvey.Result.Planned(TransferPlan plan) -> planned.apply(plan);
            case TransferSurvey.Result.TooLarge(int nodes) -> new Result.TooLarge(nodes);
            case TransferSurvey.Result.Missing(Key key) -> new Result.Missing(key);
            case TransferSurvey.Result.Failed(Problem problem) -> new Result.Failed(problem);
            case TransferSurvey.Result.Cancelled _ -> new Result.Cancelled();
        };
    }

    private Result withOnlyHere(
            TransferPlan plan, Key directory, Predicate<Key> mayOmit, Losses losses, BooleanSupplier isCancelled) {
        // A v2 key in the place of a directory is already listed as an obstacle.
        Set<Bytes> targets = plan.items().stream()
                .filter(item -> !item.source().isDirectory() || item.place() == TransferPlan.Place.BLOCKED)
                .map(item -> item.target().bytes())
                .collect(Collectors.toSet());
        return switch (new SubtreeReader(keys, limits.planned()).read(directory, isCancelled, _ -> {})) {
            case SubtreeReader.Result.Read(Subtree here) -> {
                List<KeyNode> alone = here.nodes().stream()
                        .filter(node -> !node.isDirectory()
                                && !targets.contains(node.key().bytes()))
                        .toList();
                yield new Result.Found(new Differences(
                        plan.withUnreadableTargets(here.unreadable()),
                        alone.stream().filter(node -> !mayOmit.test(node.key())).toList(),
                        alone.stream().filter(node -> mayOmit.test(node.key())).toList(),
                        losses));
            }
            case SubtreeReader.Result.Missing _ -> new Result.Found(new Differences(plan, losses));
            case SubtreeReader.Result other -> unread(other, directory);
        };
    }

    private static Result unread(SubtreeReader.Result result, Key directory) {
        return switch (result) {
            case SubtreeReader.Result.Read _ -> throw new IllegalArgumentException("not a failure");
            case SubtreeReader.Result.TooLarge(int nodes) -> new Result.TooLarge(nodes);
            case SubtreeReader.Result.Missing _ -> new Result.Missing(directory);
            case SubtreeReader.Result.Failed(Problem problem) -> new Result.Failed(problem);
            case SubtreeReader.Result.Cancelled _ -> new Result.Cancelled();
        };
    }
}
