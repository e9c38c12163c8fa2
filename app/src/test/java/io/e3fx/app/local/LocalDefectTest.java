package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Scheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class LocalDefectTest {

    @Test
    void startThatThrowsEndsStoppedWithAFailure() throws InterruptedException {
        FakeControl control = new FakeControl();
        control.beforeStart = () -> {
            throw new NoClassDefFoundError();
        };
        Queue<Runnable> tasks = new ArrayDeque<>();
        List<Throwable> logged = new ArrayList<>();
        Background background = new Background(tasks::add, new FxMailbox(Scheduler.SYSTEM, tasks::add));
        LocalViewModel model = new LocalViewModel(control, new ClusterTexts(Texts.load()), background);

        model.start(() -> {});
        Thread.ofPlatform()
                .uncaughtExceptionHandler((_, defect) -> logged.add(defect))
                .start(() -> {
                    while (!tasks.isEmpty()) {
                        tasks.remove().run();
                    }
                })
                .join();

        assertThat(model.isStopped()).isTrue();
        assertThat(model.failureProperty().get().orElseThrow()).contains("NoClassDefFoundError");
        assertThat(logged).hasSize(1);
    }
}
