package io.e3fx.os;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Lowers the priority of a process and its children. On Unix the parent process sets the priority; on Windows the
 * process sets its own.
 */
public final class LowPriority {
    private static final String NICE = "/usr/bin/nice";
    private static final long CURRENT_PROCESS = -1;
    private static final int BELOW_NORMAL_PRIORITY_CLASS = 0x4000;

    private LowPriority() {}

    public static List<String> commandPrefix() {
        return !OperatingSystem.current().isWindows() && Files.isExecutable(Path.of(NICE)) ? List.of(NICE) : List.of();
    }

    @SuppressWarnings("restricted")
    public static void enterOnWindows() {
        if (!OperatingSystem.current().isWindows()) {
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            Linker.nativeLinker()
                    .downcallHandle(
                            SymbolLookup.libraryLookup("kernel32", arena).findOrThrow("SetPriorityClass"),
                            FunctionDescriptor.ofVoid(ValueLayout.ADDRESS, ValueLayout.JAVA_INT))
                    .invokeExact(MemorySegment.ofAddress(CURRENT_PROCESS), BELOW_NORMAL_PRIORITY_CLASS);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot lower the process priority", e);
        }
    }
}
