package io.e3fx.client.http;

import java.nio.channels.AsynchronousCloseException;
import java.time.Duration;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Aborts a request whose connection has closed. When Jetty 12.1 closes a busy HTTP/2 connection after a GOAWAY, it can
 * leave requests incomplete, and their idle timeouts have ended with their streams. Thread-safe.
 */
final class ClosedConnectionCheck implements Runnable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Request request;
    private final Scheduler scheduler;
    private Scheduler.@Nullable Task next;
    private boolean isComplete;

    private ClosedConnectionCheck(Request request, Scheduler scheduler) {
        this.request = request;
        this.scheduler = scheduler;
    }

    static void attach(Request request, Scheduler scheduler) {
        ClosedConnectionCheck check = new ClosedConnectionCheck(request, scheduler);
        request.onRequestBegin(_ -> check.schedule()).onComplete(_ -> check.stop());
    }

    @Override
    public void run() {
        Connection connection = request.getConnection();
        if (connection != null && connection.isClosed()) {
            var _ = request.abort(new AsynchronousCloseException());
        } else {
            schedule();
        }
    }

    private synchronized void schedule() {
        if (!isComplete) {
            next = scheduler.schedule(this, INTERVAL);
        }
    }

    private synchronized void stop() {
        isComplete = true;
        if (next != null) {
            next.cancel();
        }
    }
}
