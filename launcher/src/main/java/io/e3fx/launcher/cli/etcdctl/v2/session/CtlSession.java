package io.e3fx.launcher.cli.etcdctl.v2.session;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v2.V2Client;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A client with a deadline for each request.
 *
 * @param totalTimeout the limit for one request across all endpoints; as in etcdctl, zero or less makes every request
 *     time out
 */
public record CtlSession(V2Client client, ClientOptions options, Duration totalTimeout) {

    @FunctionalInterface
    public interface Request<T> {
        T send(V2Client client) throws EtcdException, InterruptedException;
    }

    /** Sends the request, and cancels it when the total timeout expires. */
    public <T> T send(Request<T> request) throws EtcdException, CtlException, InterruptedException {
        if (!totalTimeout.isPositive()) {
            throw CtlException.deadlineExceeded();
        }
        // On a busy machine, loading the HTTP client takes seconds. That time must not count against the cluster.
        client.prepare();
        FutureTask<T> response = new FutureTask<>(() -> request.send(client));
        Thread.ofPlatform().daemon().start(response);
        try {
            return response.get(totalTimeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw CtlException.deadlineExceeded();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case EtcdException rejected -> throw rejected;
                case InterruptedException interrupted -> throw interrupted;
                case null, default -> throw new IllegalStateException(e.getCause());
            }
        } finally {
            response.cancel(true);
        }
    }
}
