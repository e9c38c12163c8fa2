package io.e3fx.app;

import com.sun.management.HotSpotDiagnosticMXBean;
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
 * Runs one full garbage collection when the app has become idle, so that it returns unused memory. The collection
 * pauses all threads. Confined to the FX thread.
 */
final class IdleCollector {

    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** The app is idle after this many consecutive checks without activity. */
    static final int IDLE_CHECKS = 6;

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
    private final Runnable collect;
    private boolean hadInput;
    private long allocatedBytes;
    private long quietChecks;

    IdleCollector(BooleanSupplier hasRunningTasks, Runnable collect) {
        this.hasRunningTasks = hasRunningTasks;
        this.collect = collect;
    }

    /** Collects this JVM's heap after each period of activity, until the subscription ends. */
    static Subscription start(BooleanSupplier hasRunningTasks) {
        IdleCollector collector = new IdleCollector(hasRunningTasks, IdleCollector::shrinkHeap);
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

    /**
     * Tightens G1's sizing only for this collection. As JVM options, these ratios would also shrink the heap during the
     * launch and during tasks, which then collect more often.
     */
    private static void shrinkHeap() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String usualMin = jvm.getVMOption(MIN_FREE).getValue();
        String usualMax = jvm.getVMOption(MAX_FREE).getValue();
        // The order matters, because the JVM rejects a minimum above the maximum.
        jvm.setVMOption(MIN_FREE, "0");
        jvm.setVMOption(MAX_FREE, "30");
        System.gc();
        jvm.setVMOption(MAX_FREE, usualMax);
        jvm.setVMOption(MIN_FREE, usualMin);
    }

    /** Observes all windows, including the dialogs and menus that open before the subscription ends. */
    Subscription observeInput() {
        EventHandler<InputEvent> filter = _ -> hadInput = true;
        // A window ignores a filter that it already has.
        Runnable addFilters = () -> {
            for (Window window : Window.getWindows()) {
                INPUT.forEach(type -> window.addEventFilter(type, filter));
            }
        };
        addFilters.run();
        return Window.getWindows().subscribe(addFilters);
    }

    /** Collects if the app has just become idle, given what the JVM has allocated since its start. */
    void check(long totalAllocatedBytes) {
        boolean isWorking = totalAllocatedBytes - allocatedBytes > MAX_IDLE_BYTES;
        boolean isActive = hadInput || isWorking || hasRunningTasks.getAsBoolean();
        allocatedBytes = totalAllocatedBytes;
        hadInput = false;
        quietChecks = isActive ? 0 : quietChecks + 1;
        if (quietChecks == IDLE_CHECKS) {
            collect.run();
        }
    }
}
