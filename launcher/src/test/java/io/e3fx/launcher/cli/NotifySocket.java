package io.e3fx.launcher.cli;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;

/** A Unix datagram socket like the one on which systemd receives readiness notifications. Linux only. */
final class NotifySocket implements AutoCloseable {
    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int MSG_DONTWAIT = 0x40;
    private static final int LONGEST = 4096;

    private final int descriptor;

    /** Binds to a path, or to an abstract address if the address starts with an at sign. */
    NotifySocket(String address) throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment structure = arena.allocate(2 + address.length(), 2);
            structure.set(JAVA_SHORT, 0, (short) AF_UNIX);
            byte[] name = address.replace('@', '\0').getBytes(StandardCharsets.US_ASCII);
            MemorySegment.copy(name, 0, structure, JAVA_BYTE, 2, name.length);
            descriptor = (int)
                    function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT).invokeExact(AF_UNIX, SOCK_DGRAM, 0);
            int bound = (int) function("bind", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT)
                    .invokeExact(descriptor, structure, (int) structure.byteSize());
            if (bound != 0) {
                throw new AssertionError("cannot listen at " + address);
            }
        }
    }

    /** Returns the next datagram, or an empty string if none is waiting. */
    String next() throws Throwable {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment message = arena.allocate(LONGEST);
            long length = (long) function("recv", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT)
                    .invokeExact(descriptor, message, message.byteSize(), MSG_DONTWAIT);
            byte[] bytes = message.asSlice(0, Math.max(0, length)).toArray(JAVA_BYTE);
            return new String(bytes, StandardCharsets.US_ASCII);
        }
    }

    @Override
    public void close() {
        try {
            int _ = (int) function("close", JAVA_INT, JAVA_INT).invokeExact(descriptor);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }
}
