package io.e3fx.node;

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
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the readiness notification to systemd, for units with {@code Type=notify}. Uses native calls, because Java has
 * no Unix datagram sockets and systemd accepts the message only from this process, not from a helper program.
 *
 * @param socket a path, or an abstract socket name prefixed with an at sign
 */
record ServiceManager(String socket) {
    /** The variable with the address of systemd's socket. */
    static final String VARIABLE = "NOTIFY_SOCKET";

    private static final Logger log = LoggerFactory.getLogger(ServiceManager.class);
    private static final byte[] READY = "READY=1".getBytes(StandardCharsets.US_ASCII);

    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;

    /** Returns the service manager named in the environment, if any. */
    static Optional<ServiceManager> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(VARIABLE))
                .filter(socket -> !socket.isEmpty())
                .map(ServiceManager::new);
    }

    /** Reports that this process is ready; a failure is logged. */
    void notifyReady() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = address(arena);
            MemorySegment message = arena.allocateFrom(JAVA_BYTE, READY);
            int descriptor = (int)
                    function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT).invokeExact(AF_UNIX, SOCK_DGRAM, 0);
            long sent = (long) function("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT)
                    .invokeExact(descriptor, message, message.byteSize(), 0, address, (int) address.byteSize());
            int _ = (int) function("close", JAVA_INT, JAVA_INT).invokeExact(descriptor);
            if (sent != READY.length) {
                log.warn("cannot send the readiness notification {}={}", VARIABLE, socket);
            }
        } catch (Throwable e) {
            // Throwable is caught only because MethodHandle.invokeExact declares it.
            log.warn("readiness notification failed {}={}", VARIABLE, socket, e);
        }
    }

    /** Builds a {@code sockaddr_un}. An abstract name starts with a zero byte and is not zero-terminated. */
    private MemorySegment address(Arena arena) {
        byte[] path = socket.getBytes(StandardCharsets.UTF_8);
        boolean hasFile = path[0] != '@';
        long start = JAVA_SHORT.byteSize();
        MemorySegment address = arena.allocate(start + path.length + (hasFile ? 1 : 0), start);
        address.set(JAVA_SHORT, 0, (short) AF_UNIX);
        MemorySegment.copy(path, 0, address, JAVA_BYTE, start, path.length);
        if (!hasFile) {
            address.set(JAVA_BYTE, start, (byte) 0);
        }
        return address;
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }
}
