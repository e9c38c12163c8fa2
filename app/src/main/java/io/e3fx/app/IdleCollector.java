package io.e3fx.app;

import com.sun.management.ThreadMXBean;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.transport.Scheduler;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import javafx.event.EventHandler;
import javafx.event.EventType;
import javafx.scene.input.DragEvent;
import javafx.scene.input.InputEvent;
import javafx.scene.input.InputMethodEvent;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * Runs a full garbage collection when the app has become idle, so that it returns unused memory, and again if the heap
 * grows while it stays idle. The collection pauses all threads. Confined to the FX thread.
 *
 * <p>G1's periodic collection would repeat without need, and ignores typing and tasks. The heap grows again at the
 * next input, because a tight one would be collected every few actions.
 */
final class IdleCollector {

    /** The heap whose size this class controls. */
    interface Heap {
        long sizeBytes();

        /** Collects, and returns the free space to the system. */
        void shrink();

        /** Restores the free space that keeps collections rare. Does not block. */
        void grow();
    }

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** The app is idle after this many consecutive checks without activity. */
    static final int IDLE_CHECKS = 6;

    /** An app that stays idle is collected again at most once in this many checks, and only if its heap has grown. */
    static final int REPEAT_CHECKS = 60;

    private static final int MAX_GROWTH_PERCENT = 5;

    /**
     * Polls and watches may allocate this much between two checks. More is work that the Tasks pane does not list, such
     * as a search, an export or opening a snapshot.
     */
    static final long MAX_IDLE_BYTES = 50L << 20;

    /** Omits entering and exiting a node, which also happens when the scene changes under a resting pointer. */
    private static final List<EventType<? extends InputEvent>> INPUT = List.of(
            KeyEvent.ANY,
            InputMethodEvent.ANY,
            MouseEvent.MOUSE_MOVED,
            MouseEvent.MOUSE_PRESSED,
            MouseEvent.MOUSE_DRAGGED,
            DragEvent.DRAG_OVER,
            ScrollEvent.ANY);

    private final BooleanSupplier hasRunningTasks;
    private final Heap heap;
    private boolean hadInput;
    private long allocatedBytes;
    private long quietChecks;
    private long shrunkHeapBytes;
    private boolean isShrunk;

    IdleCollector(BooleanSupplier hasRunningTasks, Heap heap) {
        this.hasRunningTasks = hasRunningTasks;
        this.heap = heap;
    }

    /** Collects this JVM's heap after each period of activity, until the subscription ends. */
    static Subscription start(BooleanSupplier hasRunningTasks) {
        IdleCollector collector = new IdleCollector(hasRunningTasks, new G1Heap());
        FxMailbox mailbox = FxMailbox.onPulse();
        Thread checks = Scheduler.SYSTEM.start("idle-collector", () -> {
            try {
                while (true) {
                    Scheduler.SYSTEM.sleep(CHECK_INTERVAL);
                    long bytes = ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getTotalThreadAllocatedBytes();
                    mailbox.post(() -> collector.check(bytes));
                }
            } catch (InterruptedException _) {
                // The subscription has ended.
            }
        });
        return collector.observeInput().and(checks::interrupt);
    }

    /** Observes all windows, including the dialogs and menus that open before the subscription ends. */
    Subscription observeInput() {
        EventHandler<InputEvent> filter = _ -> {
            hadInput = true;
            resume();
        };
        // A window ignores a filter that it already has.
        Runnable addFilters = () -> {
            for (Window window : Window.getWindows()) {
                INPUT.forEach(type -> window.addEventFilter(type, filter));
            }
        };
        addFilters.run();
        return Window.getWindows().subscribe(addFilters);
    }

    /** Collects if that is due, given what the JVM has allocated since its start. */
    void check(long totalAllocatedBytes) {
        boolean isWorking = totalAllocatedBytes - allocatedBytes > MAX_IDLE_BYTES;
        boolean isActive = hadInput || isWorking || hasRunningTasks.getAsBoolean();
        allocatedBytes = totalAllocatedBytes;
        hadInput = false;
        quietChecks = isActive ? 0 : quietChecks + 1;
        if (isActive) {
            resume();
        } else if (isDue()) {
            heap.shrink();
            shrunkHeapBytes = heap.sizeBytes();
            isShrunk = true;
        }
    }

    private void resume() {
        if (isShrunk) {
            isShrunk = false;
            heap.grow();
        }
    }

    private boolean isDue() {
        if (quietChecks % REPEAT_CHECKS != IDLE_CHECKS) {
            return false;
        }
        boolean hasGrown = heap.sizeBytes() > shrunkHeapBytes * (100 + MAX_GROWTH_PERCENT) / 100;
        return quietChecks == IDLE_CHECKS || hasGrown;
    }
}
