package io.e3fx.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.e3fx.client.transport.Scheduler;
import java.lang.management.ManagementFactory;

/** This JVM's heap, as the options in the POM's {@code app.tuning} size it. */
final class G1Heap implements IdleCollector.Heap {
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    /** Room for a young generation, as at the launch. */
    private static final int GROWTH_BYTES = 48 << 20;

    private final Runtime runtime = Runtime.getRuntime();

    @Override
    public long sizeBytes() {
        return runtime.totalMemory();
    }

    /**
     * Leaves the heap only the free space that G1 insists on. As a JVM option, that maximum would also shrink the heap
     * during the launch and during tasks, which then collect more often.
     */
    @Override
    public void shrink() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String usualMax = jvm.getVMOption(MAX_FREE).getValue();
        jvm.setVMOption(MAX_FREE, jvm.getVMOption(MIN_FREE).getValue());
        System.gc();
        jvm.setVMOption(MAX_FREE, usualMax);
    }

    /**
     * G1 has no call for this, and by itself would add one region every few collections. But it expands the heap for a
     * large array, and frees that at the next young collection.
     */
    @Override
    public void grow() {
        if (runtime.maxMemory() - runtime.totalMemory() > 4L * GROWTH_BYTES) {
            var _ = Scheduler.SYSTEM.start("heap-growth", () -> {
                byte[] _ = new byte[GROWTH_BYTES];
            });
        }
    }
}
