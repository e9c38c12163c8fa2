package io.e3fx.app;

import static io.e3fx.app.IdleCollector.IDLE_CHECKS;
import static io.e3fx.app.IdleCollector.MAX_IDLE_BYTES;
import static io.e3fx.app.IdleCollector.REPEAT_CHECKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.FxExtension;
import java.util.List;
import javafx.event.Event;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javafx.util.Subscription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;

class IdleCollectorTest {

    private static final int MANY_CHECKS = 3 * REPEAT_CHECKS;
    private static final long SHRUNK_BYTES = 100 << 20;

    private boolean hasTask;
    private int collections;
    private int growths;
    private long allocatedBytes;
    private long heapBytes = SHRUNK_BYTES;
    private final IdleCollector collector = new IdleCollector(() -> hasTask, new IdleCollector.Heap() {
        @Override
        public long sizeBytes() {
            return heapBytes;
        }

        @Override
        public void shrink() {
            collections++;
            heapBytes = SHRUNK_BYTES;
        }

        @Override
        public void grow() {
            growths++;
        }
    });

    @Test
    void collectsOnceAfterStart() {
        assertCollectsOnceWhenIdle();
    }

    @Test
    void collectsAgainWhenIdleHeapHasGrownButNotAtOnce() {
        assertCollectsOnceWhenIdle();
        heapBytes = SHRUNK_BYTES * 105 / 100;
        check(MANY_CHECKS, 0);
        assertThat(collections).isZero();

        for (int times = 0; times < 2; times++) {
            heapBytes = SHRUNK_BYTES * 106 / 100;
            check(REPEAT_CHECKS - 1, 0);
            assertThat(collections).isEqualTo(times);
            check(1, 0);
            assertThat(collections).isEqualTo(times + 1);
        }
    }

    @Test
    void waitsForTaskThatAllocatesNothing() {
        hasTask = true;
        check(MANY_CHECKS, 0);
        hasTask = false;

        assertCollectsOnceWhenIdle();
    }

    @Test
    void collectsAfterEachPeriodOfWork() {
        for (int period = 0; period < 2; period++) {
            check(MANY_CHECKS, MAX_IDLE_BYTES + 1);
            assertCollectsOnceWhenIdle();
            assertThat(growths).isEqualTo(period);
        }
    }

    @Test
    @Tag("extended")
    @ExtendWith(FxExtension.class)
    void waitsForTypingInAnyWindow(FxRobot robot) {
        Event key = new KeyEvent(KeyEvent.KEY_TYPED, "a", "", KeyCode.UNDEFINED, false, false, false, false);
        Event chinese = new InputMethodEvent(InputMethodEvent.INPUT_METHOD_TEXT_CHANGED, List.of(), "键", 0);
        robot.interact(() -> {
            TextField earlier = fieldInNewWindow();
            Subscription input = collector.observeInput();
            TextField later = fieldInNewWindow();
            input.unsubscribe();

            typeSlowly(earlier, key);
            assertCollectsOnceWhenIdle();
            later.fireEvent(key);
            assertThat(growths)
                    .as("the first input grows the heap, without waiting for a check")
                    .isOne();
            check(1, 0);
            typeSlowly(later, chinese);
            assertCollectsOnceWhenIdle();
        });
    }

    private static TextField fieldInNewWindow() {
        TextField field = new TextField();
        Stage stage = new Stage();
        stage.setScene(new Scene(field));
        stage.show();
        return field;
    }

    private void typeSlowly(TextField field, Event input) {
        for (int i = 0; i < 3; i++) {
            check(IDLE_CHECKS - 1, 0);
            field.fireEvent(input);
            check(1, 0);
        }
    }

    private void assertCollectsOnceWhenIdle() {
        check(IDLE_CHECKS - 1, MAX_IDLE_BYTES);
        assertThat(collections).isZero();
        check(1, MAX_IDLE_BYTES);
        assertThat(collections).isOne();
        check(MANY_CHECKS, MAX_IDLE_BYTES);
        assertThat(collections).isOne();
        collections = 0;
    }

    private void check(int times, long bytesPerCheck) {
        for (int i = 0; i < times; i++) {
            allocatedBytes += bytesPerCheck;
            collector.check(allocatedBytes);
        }
    }
}
