package io.e3fx.os;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_CHAR;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;

/**
 * A standard stream that may be a Windows console. Its UTF-16 functions work with any code page, so the page stays as
 * the shell and child processes expect it. Thread-safe.
 */
public enum WindowsConsole {
    INPUT(-10),
    OUTPUT(-11),
    ERROR(-12);

    private static final int ENABLE_ECHO_INPUT = 4;
    private static final int ENABLE_PROCESSED_OUTPUT = 1;
    private static final int ENABLE_VIRTUAL_TERMINAL_PROCESSING = 4;
    private static final int MAX_READ_CHARS = 8192;

    private final int device;

    WindowsConsole(int device) {
        this.device = device;
    }

    /** False if the stream is redirected, and on other systems. */
    public boolean isAttached() {
        return OperatingSystem.current().isWindows() && mode().isPresent();
    }

    /** Shows or hides what the user types. Returns whether that succeeded. */
    public static boolean setEcho(boolean isOn) {
        return INPUT.setFlags(ENABLE_ECHO_INPUT, isOn);
    }

    /**
     * Makes the console interpret escape sequences, which the classic console otherwise prints. Returns false if it
     * cannot, as with its option "Use legacy console". The mode belongs to the screen, so it covers standard error too.
     */
    public static boolean enableAnsi() {
        return OUTPUT.setFlags(ENABLE_PROCESSED_OUTPUT | ENABLE_VIRTUAL_TERMINAL_PROCESSING, true);
    }

    private boolean setFlags(int flags, boolean isOn) {
        try {
            int others = mode().orElseThrow() & ~flags;
            int wanted = isOn ? others | flags : others;
            return (int) Kernel32.SET_MODE.invokeExact(handle(), wanted) != 0;
        } catch (Throwable _) {
            return false;
        }
    }

    /** Returns 0 if the process has no console, and on other systems. */
    static int codePage() {
        if (!OperatingSystem.current().isWindows()) {
            return 0;
        }
        try {
            return (int) Kernel32.link("GetConsoleOutputCP", JAVA_INT).invokeExact();
        } catch (Throwable _) {
            return 0;
        }
    }

    void write(String text) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment rest = arena.allocateFrom(JAVA_CHAR, text.toCharArray());
            while (rest.byteSize() > 0) {
                rest = rest.asSlice(transfer(Kernel32.WRITE, rest));
            }
        }
    }

    /** Blocks until a line is entered. Returns an empty text after Ctrl+C. */
    String read() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment buffer = arena.allocate(JAVA_CHAR, MAX_READ_CHARS);
            return new String(buffer.asSlice(0, transfer(Kernel32.READ, buffer)).toArray(JAVA_CHAR));
        }
    }

    /** Returns the number of bytes that were read or written. */
    private long transfer(MethodHandle function, MemorySegment chars) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment count = arena.allocate(JAVA_INT);
            int length = (int) (chars.byteSize() / Character.BYTES);
            if ((int) function.invokeExact(handle(), chars, length, count, MemorySegment.NULL) != 0) {
                return (long) count.get(JAVA_INT, 0) * Character.BYTES;
            }
        } catch (Throwable e) {
            throw new IOException("cannot use the console", e);
        }
        throw new IOException("cannot use the console");
    }

    private OptionalInt mode() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mode = arena.allocate(JAVA_INT);
            boolean isConsole = (int) Kernel32.GET_MODE.invokeExact(handle(), mode) != 0;
            return isConsole ? OptionalInt.of(mode.get(JAVA_INT, 0)) : OptionalInt.empty();
        } catch (Throwable _) {
            // Java's own streams still show ASCII correctly.
            return OptionalInt.empty();
        }
    }

    private MemorySegment handle() throws Throwable {
        return (MemorySegment) Kernel32.GET_HANDLE.invokeExact(device);
    }

    /** A separate class, so that only Windows loads it. */
    static final class Kernel32 {
        static final MethodHandle GET_HANDLE = link("GetStdHandle", ADDRESS, JAVA_INT);
        static final MethodHandle GET_MODE = link("GetConsoleMode", JAVA_INT, ADDRESS, ADDRESS);
        static final MethodHandle SET_MODE = link("SetConsoleMode", JAVA_INT, ADDRESS, JAVA_INT);
        static final MethodHandle READ = link("ReadConsoleW", JAVA_INT, ADDRESS, ADDRESS, JAVA_INT, ADDRESS, ADDRESS);
        static final MethodHandle WRITE = link("WriteConsoleW", JAVA_INT, ADDRESS, ADDRESS, JAVA_INT, ADDRESS, ADDRESS);

        @SuppressWarnings("restricted")
        static MethodHandle link(String name, MemoryLayout result, MemoryLayout... parameters) {
            MemorySegment function =
                    SymbolLookup.libraryLookup("kernel32", Arena.global()).findOrThrow(name);
            return Linker.nativeLinker().downcallHandle(function, FunctionDescriptor.of(result, parameters));
        }
    }
}
