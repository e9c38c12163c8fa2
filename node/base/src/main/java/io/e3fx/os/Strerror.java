package io.e3fx.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The C library's error messages in this process's language, as Java puts them into exceptions. Thread-safe. */
final class Strerror {

    private static final Map<Integer, Optional<String>> MESSAGES = new ConcurrentHashMap<>();

    private Strerror() {}

    /** Empty if the library cannot be called. */
    static Optional<String> of(int errno) {
        return MESSAGES.computeIfAbsent(errno, Strerror::call);
    }

    @SuppressWarnings("restricted")
    private static Optional<String> call(int errno) {
        try {
            Linker linker = Linker.nativeLinker();
            MemorySegment message = (MemorySegment) linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("strerror"),
                            FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT))
                    .invokeExact(errno);
            // getString supports only the standard charsets, and the locale may have another.
            byte[] bytes = message.reinterpret(Integer.MAX_VALUE)
                    .getString(0, ISO_8859_1)
                    .getBytes(ISO_8859_1);
            // A translation that the charset cannot express is all question marks, and identifies nothing.
            return Optional.of(new String(bytes, NativeText.charset())).filter(text -> !text.startsWith("?"));
        } catch (Throwable _) {
            // The caller is reporting another failure, which this one must not replace.
            return Optional.empty();
        }
    }
}
