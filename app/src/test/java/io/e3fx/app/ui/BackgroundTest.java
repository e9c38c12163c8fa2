package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class BackgroundTest {

    @Test
    void dropsWorkStartedByCallbackAfterShutdown() {
        List<Runnable> deliveries = new ArrayList<>();
        List<String> results = new ArrayList<>();
        try (ExecutorService executor = Executors.newSingleThreadExecutor()) {
            Background background = new Background(executor, new FxMailbox(Scheduler.SYSTEM, deliveries::add));
            background.run(() -> "first", first -> {
                background.run(() -> "second", results::add);
                background.runInterruptibly(() -> "third", results::add);
                results.add(first);
            });
        }

        deliveries.forEach(Runnable::run);

        assertThat(results).containsExactly("first");
    }
}
