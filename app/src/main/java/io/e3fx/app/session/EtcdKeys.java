package io.e3fx.app.session;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Write;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The keys of one cluster through its client. Thread-safe. */
final class EtcdKeys implements KeyAccess, RetryingKeys.History {

    private static final String INTERRUPTED = "the window closed the connection";

    private final ClusterClient client;
    private final ClusterAccess access;
    private final ClusterIdentity cluster;
    private final Runnable permissionsChanged;

    EtcdKeys(ClusterClient client, ClusterAccess access, ClusterIdentity cluster, Runnable permissionsChanged) {
        this.permissionsChanged = permissionsChanged;
        this.client = client;
        this.access = access;
        this.cluster = cluster;
    }

    @Override
    public KeyAccess persistent(BooleanSupplier isGivenUp) {
        return new RetryingKeys(this, this, isGivenUp);
    }

    @Override
    public long newestIndex() {
        return cluster.newestIndex();
    }

    @Override
    public List<Event> since(Key key, long index) throws EtcdException, InterruptedException {
        return client.changes(key, index);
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
    public WriteResult write(Write write) {
        return write(() -> client.write(write));
    }

    private static ReadResult read(Request<KeyNode> request) {
        try {
            Reply<KeyNode> reply = request.send();
            return new ReadResult.Found(reply.value(), reply.etcdIndex().orElse(0));
        } catch (EtcdException failure) {
            Problem problem = Problem.of(failure);
            // A key with lost bytes in its name exists, but nobody can ask for it.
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

    private static WriteResult write(Request<Event> request) {
        try {
            return new WriteResult.Done(request.send().value());
        } catch (EtcdException failure) {
            return switch (Problem.of(failure)) {
                case Problem.Unknown unknown -> new WriteResult.Unknown(unknown.details());
                case Problem.Refused refused
                when refused.error().is(ErrorCode.COMPARE_FAILED) -> new WriteResult.Conflict();
                case Problem problem -> new WriteResult.NotDone(problem);
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new WriteResult.Unknown(INTERRUPTED);
        }
    }

    /** One request of the client. */
    private interface Request<T> {
        Reply<T> send() throws EtcdException, InterruptedException;
    }
}
