package io.e3fx.os;

import static io.e3fx.os.WindowsConsole.Kernel32.link;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** A Windows job object whose processes exit with this one, even if it is killed. Only for Windows. Thread-safe. */
public final class WindowsJob {
    private static final int PROCESS_TERMINATE_AND_SET_QUOTA = 0x101;
    private static final int EXTENDED_LIMIT_INFORMATION = 9;
    private static final int INFORMATION_BYTES = 144;
    private static final long LIMIT_FLAGS_OFFSET = 16;
    private static final int KILL_ON_JOB_CLOSE = 0x2000;

    private static final MethodHandle CREATE = link("CreateJobObjectW", ADDRESS, ADDRESS, ADDRESS);
    private static final MethodHandle CONFIGURE =
            link("SetInformationJobObject", JAVA_INT, ADDRESS, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle OPEN_PROCESS = link("OpenProcess", ADDRESS, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle ASSIGN = link("AssignProcessToJobObject", JAVA_INT, ADDRESS, ADDRESS);
    private static final MethodHandle CLOSE = link("CloseHandle", JAVA_INT, ADDRESS);

    /** Only the system closes this handle, when the process exits. */
    private static final MemorySegment JOB = create();

    private WindowsJob() {}

    /** Adds a child, and the processes that it starts from now on. Does nothing if Windows denies that. */
    public static void add(Process child) throws IOException {
        try {
            var process =
                    (MemorySegment) OPEN_PROCESS.invokeExact(PROCESS_TERMINATE_AND_SET_QUOTA, 0, (int) child.pid());
            var _ = (int) ASSIGN.invokeExact(JOB, process);
            var _ = (int) CLOSE.invokeExact(process);
        } catch (Throwable e) {
            throw new IOException("cannot add the process to a job object", e);
        }
    }

    private static MemorySegment create() {
        try (Arena arena = Arena.ofConfined()) {
            var job = (MemorySegment) CREATE.invokeExact(MemorySegment.NULL, MemorySegment.NULL);
            MemorySegment limits = arena.allocate(INFORMATION_BYTES, Long.BYTES);
            limits.set(JAVA_INT, LIMIT_FLAGS_OFFSET, KILL_ON_JOB_CLOSE);
            var _ = (int) CONFIGURE.invokeExact(job, EXTENDED_LIMIT_INFORMATION, limits, INFORMATION_BYTES);
            return job;
        } catch (Throwable e) {
            throw new IllegalStateException("cannot create a job object", e);
        }
    }
}
