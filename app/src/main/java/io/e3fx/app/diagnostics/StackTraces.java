package io.e3fx.app.diagnostics;

import io.e3fx.client.EtcdException;
import java.util.Arrays;
import java.util.Set;

/**
 * Formats stack traces without exception messages. Any message may quote a key, a value, a password or a URL, and no
 * pattern could recognize them all. Stateless.
 */
final class StackTraces {

    /** Also ends a chain of causes that is circular. */
    static final int MAX_CAUSES = 6;

    static final int MAX_FRAMES = 40;

    /** The errors whose messages the JVM composes from the names of classes, members and memory areas. */
    private static final Set<Class<?>> WITH_SAFE_MESSAGE = Set.of(
            AbstractMethodError.class,
            IncompatibleClassChangeError.class,
            NoClassDefFoundError.class,
            NoSuchFieldError.class,
            NoSuchMethodError.class,
            OutOfMemoryError.class);

    private StackTraces() {}

    static String format(Throwable error) {
        StringBuilder text = new StringBuilder();
        Throwable cause = error;
        for (int depth = 0; cause != null && depth <= MAX_CAUSES; depth++) {
            text.append(depth == 0 ? "" : "Caused by: ").append(title(cause)).append('\n');
            StackTraceElement[] frames = cause.getStackTrace();
            Arrays.stream(frames)
                    .limit(MAX_FRAMES)
                    .forEach(frame -> text.append("\tat ").append(frame).append('\n'));
            if (frames.length > MAX_FRAMES) {
                text.append("\t... ").append(frames.length - MAX_FRAMES).append(" more\n");
            }
            cause = cause.getCause();
        }
        return text.toString();
    }

    private static String title(Throwable error) {
        String name = error.getClass().getName();
        if (error instanceof EtcdException failure) {
            return name + ": " + failure.reason();
        }
        return WITH_SAFE_MESSAGE.contains(error.getClass()) ? name + ": " + error.getMessage() : name;
    }
}
