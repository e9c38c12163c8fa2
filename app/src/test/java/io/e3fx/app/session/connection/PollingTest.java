package io.e3fx.app.session.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.EtcdException;
import io.e3fx.testkit.VirtualScheduler;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class PollingTest {

    @Test
    void reportsEachExceptionAndRestartsTheLoopEvenIfTheListenerFails() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        List<EtcdException> problems = new CopyOnWriteArrayList<>();
        List<Throwable> logged = new CopyOnWriteArrayList<>();
        Runnable loop = () -> {
            if (runs.incrementAndGet() < 3) {
                throw new NoClassDefFoundError("round " + runs);
            }
        };

        Thread.ofVirtual()
                .uncaughtExceptionHandler((_, defect) -> logged.add(defect))
                .start(() -> Polling.supervise(new VirtualScheduler(), loop, problem -> {
                    problems.add(problem);
                    throw new IllegalStateException("listener");
                }))
                .join();

        assertThat(runs).hasValue(3);
        assertThat(problems).hasSize(2).allMatch(problem -> problem.details().equals("NoClassDefFoundError"));
        assertThat(logged)
                .extracting(Throwable::getMessage)
                .containsExactly("round 1", "listener", "round 2", "listener");
    }
}
