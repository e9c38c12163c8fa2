package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.RpcLimits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.frames.PingFrame;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * Pings an HTTP/2 client that has sent nothing for a whole keepalive interval. If the client stays silent, closes the
 * connection, which cancels the client's watches and pending calls. Thread-safe.
 */
final class KeepalivePings implements Connection.Listener {
    private final RpcLimits.Keepalive settings;
    private final Scheduler scheduler;

    /** The next scheduled idle check for each open connection. */
    private final Map<Connection, Scheduler.Task> checks = new ConcurrentHashMap<>();

    KeepalivePings(RpcLimits.Keepalive settings, Scheduler scheduler) {
        this.settings = settings;
        this.scheduler = scheduler;
    }

    @Override
    public void onOpened(Connection connection) {
        if (connection instanceof HTTP2Connection http2) {
            checks.put(connection, () -> false);
            awaitSilence(http2);
        }
    }

    @Override
    public void onClosed(Connection connection) {
        Scheduler.Task check = checks.remove(connection);
        if (check != null) {
            check.cancel();
        }
    }

    private void awaitSilence(HTTP2Connection connection) {
        ifSilent(connection, settings.interval(), () -> {
            ifSilent(
                    connection,
                    settings.timeout(),
                    () -> connection.getEndPoint().close());
            connection.getSession().ping(new PingFrame(false), Callback.NOOP);
        });
    }

    /** Runs {@code action} if the client sends nothing within {@code duration}; otherwise restarts the keepalive timer. */
    private void ifSilent(HTTP2Connection connection, Duration duration, Runnable action) {
        long receivedBytes = connection.getBytesIn();
        Runnable check = () -> {
            if (connection.getBytesIn() == receivedBytes) {
                action.run();
            } else {
                awaitSilence(connection);
            }
        };
        checks.computeIfPresent(
                connection, (_, _) -> scheduler.schedule(check, duration.toMillis(), TimeUnit.MILLISECONDS));
    }
}
