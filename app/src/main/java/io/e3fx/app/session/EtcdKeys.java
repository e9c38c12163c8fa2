package io.e3fx.app.session;

import io.e3fx.launcher.client.Action;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Retries;
import io.e3fx.launcher.client.SubtreeListing;
import io.e3fx.launcher.client.Transactional;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.v3.V3Client;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads and writes keys through a cluster client. Thread-safe. */
final class EtcdKeys implements KeyAccess {

    private static final String INTERRUPTED = "the connection was closed by the app";

    private final ClusterClient client;
    private final ClusterAccess access;
    private final ClusterIdentity cluster;
    private final Runnable permissionsChanged;
    private final Retries retries;

    EtcdKeys(ClusterClient client, ClusterAccess access, ClusterIdentity cluster, Runnable permissionsChanged) {
        this(client, access, cluster, permissionsChanged, Retries.brief(access.scheduler()));
    }

    private EtcdKeys(
            ClusterClient client,
            ClusterAccess access,
            ClusterIdentity cluster,
            Runnable permissionsChanged,
            Retries retries) {
        this.retries = retries;
        this.permissionsChanged = permissionsChanged;
        this.client = client;
        this.access = access;
        this.cluster = cluster;
    }

    @Override
    public KeyAccess persistent(BooleanSupplier isGivenUp) {
        return new EtcdKeys(
                client, access, cluster, permissionsChanged, Retries.forTask(access.scheduler(), isGivenUp));
    }

    @Override
    public Optional<Revisions> revisions() {
        return client.transactions()
                .flatMap(transactions -> client instanceof SubtreeListing pages
                        ? Optional.of(new Revisions(transactions, pages, retries))
                        : Optional.empty());
    }

    @Override
    public ReadResult list(Key directory, Listing listing) {
        if (!directory.equals(access.start())) {
            return read(() -> client.list(directory, listing));
        }
        // Every refresh lists the top directory.
        return read(() -> {
            if (client.refreshPermissions()) {
                permissionsChanged.run();
            }
            return client.list(directory, listing);
        });
    }

    @Override
    public Result<List<KeyNode>> readAll(List<Key> keys) throws InterruptedException {
        return Result.of(() -> client.readAll(keys));
    }

    @Override
    public Result<Optional<Instant>> leaseExpiration(long lease) throws InterruptedException {
        if (access.endpoints().contains(V3Client.SNAPSHOT)) {
            // The leases of a snapshot never expire.
            return new Result.Done<>(Optional.empty());
        }
        return Result.of(() -> client.leaseTtl(lease).map(access.scheduler().instant()::plus));
    }

    @Override
    public WriteResult write(Write write) {
        try {
            Optional<Transactional> transactions = client.transactions();
            return transactions.isPresent() ? result(transactions.get().apply(write, retries)) : writeV2(write);
        } catch (InterruptedException _) {
            return interrupted();
        }
    }

    @Override
    public void apply(Mutation mutation, int maxInFlight, BooleanSupplier isStopped, Consumer<List<GroupWrite>> sink) {
        Optional<Transactional> transactions = client.transactions();
        if (transactions.isEmpty()) {
            new SingleWrites(this, (_, write) -> write(write), isStopped, sink)
                    .apply(mutation, maxInFlight, access.scheduler());
            return;
        }
        BitSet reported = new BitSet();
        try {
            transactions.get().apply(mutation, retries, isStopped, outcomes -> {
                outcomes.forEach(outcome -> reported.set(outcome.groupIndex()));
                sink.accept(outcomes.stream()
                        .map(outcome -> new GroupWrite(outcome.groupIndex(), outcome.write(), result(outcome)))
                        .toList());
            });
        } catch (InterruptedException _) {
            WriteResult unknown = interrupted();
            sink.accept(IntStream.range(0, mutation.groups().size())
                    .filter(index -> !reported.get(index)
                            && !mutation.groups().get(index).isImpliedByKeys())
                    .mapToObj(index -> new GroupWrite(
                            index, mutation.groups().get(index).writes().getFirst(), unknown))
                    .toList());
        }
    }

    private ReadResult read(Retries.Call<Reply<KeyNode>> request) {
        try {
            Reply<KeyNode> reply = retries.read(request);
            return new ReadResult.Found(reply.value(), reply.etcdIndex().orElse(0));
        } catch (EtcdException failure) {
            Problem problem = Problem.of(failure);
            // A key whose name has lost bytes does exist, but cannot be requested by that name.
            return problem instanceof Problem.Refused(var error)
                            && error.is(ErrorCode.KEY_NOT_FOUND)
                            && !error.cause()
                                    .map(Bytes::of)
                                    .map(LostBytes::areIn)
                                    .orElse(false)
                    ? new ReadResult.Missing(error.etcdIndex().orElse(0))
                    : new ReadResult.Failed(problem);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new ReadResult.Failed(new Problem.Unreachable(INTERRUPTED));
        }
    }

    /** v2 cannot read past states, so its events show whether a write was applied. A refresh has no event. */
    private WriteResult writeV2(Write write) throws InterruptedException {
        long since = cluster.newestIndex() + 1;
        try {
            return new WriteResult.Done(retries.write(
                    () -> client.write(write).value(),
                    _ -> true,
                    () -> client.changes(write.key(), since).stream()
                            .filter(event -> isOf(write, event))
                            .findFirst(),
                    write.isGuarded() && !(write instanceof Write.Refresh)));
        } catch (EtcdException failure) {
            if (failure instanceof RefusedException refused && refused.error().is(ErrorCode.COMPARE_FAILED)) {
                return new WriteResult.Conflict(
                        write.key(),
                        read(write.key()) instanceof ReadResult.Found(KeyNode current, var _)
                                ? Optional.of(current)
                                : Optional.empty());
            }
            return result(failure);
        }
    }

    /** Whether a v2 write may have caused the event. An identical write by another client also counts. */
    private static boolean isOf(Write write, Event event) {
        boolean isRemoval = event.action().isRemoval();
        return event.node().key().equals(write.key())
                && switch (write) {
                    case Write.Create _, Write.Set _, Write.Update _, Write.Swap _ ->
                        !isRemoval && event.node().value().equals(Optional.of(write.value()));
                    case Write.CreateDirectory _, Write.SetDirectory _, Write.UpdateDirectory _ ->
                        !isRemoval && event.node().isDirectory();
                    case Write.DeleteIf _, Write.Delete _, Write.DeleteDirectory _, Write.DeleteTree _ ->
                        isRemoval && event.action() != Action.EXPIRE;
                    case Write.CreateInOrder _, Write.Refresh _ -> false;
                };
    }

    private static WriteResult result(Transactional.Outcome outcome) {
        return switch (outcome) {
            case Transactional.Outcome.Applied applied ->
                new WriteResult.Done(applied.reply().value());
            case Transactional.Outcome.Conflict conflict ->
                new WriteResult.Conflict(conflict.write().key(), conflict.current());
            case Transactional.Outcome.Failed failed -> result(failed.failure());
        };
    }

    private static WriteResult result(EtcdException failure) {
        Problem problem = Problem.of(failure);
        return problem instanceof Problem.Unknown(String details)
                ? new WriteResult.Unknown(details)
                : new WriteResult.NotDone(problem);
    }

    private static WriteResult interrupted() {
        Thread.currentThread().interrupt();
        return new WriteResult.Unknown(INTERRUPTED);
    }
}
