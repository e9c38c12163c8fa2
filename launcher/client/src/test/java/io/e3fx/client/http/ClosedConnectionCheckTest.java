package io.e3fx.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.channels.AsynchronousCloseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.client.Connection;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.junit.jupiter.api.Test;

class ClosedConnectionCheckTest {
    private final Queue<Runnable> due = new ArrayDeque<>();
    private final List<Object> aborts = new ArrayList<>();
    private boolean isClosed;

    @Test
    void abortsARequestOnceItsConnectionHasClosed() {
        Connection connection = fake(Connection.class, (_, _, _) -> isClosed);
        Request request = fake(Request.class, (self, method, arguments) -> {
            switch (method.getName()) {
                case "getConnection" -> {
                    return connection;
                }
                case "abort" -> {
                    return CompletableFuture.completedFuture(aborts.add(arguments[0]));
                }
                case "onRequestBegin" -> ((Request.BeginListener) arguments[0]).onBegin((Request) self);
                default -> {}
            }
            return self;
        });
        ClosedConnectionCheck.attach(request, new ScheduledExecutorScheduler() {
            @Override
            public Task schedule(Runnable task, long delay, TimeUnit unit) {
                due.add(task);
                return () -> due.remove(task);
            }
        });

        due.remove().run();
        assertThat(aborts).isEmpty();
        isClosed = true;
        due.remove().run();

        assertThat(aborts).singleElement().isInstanceOf(AsynchronousCloseException.class);
        assertThat(due).isEmpty();
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
