package io.e3fx.app.diagnostics;

import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.os.SystemError;
import io.e3fx.snapshot.SnapshotException;
import io.e3fx.snapshot.recovery.RecoveryException;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats stack traces without exception messages. Any message may quote a key, a value, a password or a URL, and no
 * pattern could recognize them all. Stateless.
 */
final class StackTraces {

    /** Also ends a chain of causes that is circular. */
    static final int MAX_CAUSES = 6;

    static final int MAX_FRAMES = 40;

    /** Enough to find the code of an expected error. */
    private static final int MAX_OWN_FRAMES = 4;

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
        return chain(error, StackTraces::frames);
    }

    /** Says where an error message was shown. */
    static String formatShown(String message, Throwable place) {
        String mention = SystemError.mentionedIn(message)
                .map(error -> " that mentions " + error)
                .orElse("");
        return "Showed an error" + mention + "\n" + ownFrames(place);
    }

    /** Describes an expected failure; see {@link ShownErrors#logCause}. */
    static String formatCause(Object cause) {
        return switch (cause) {
            case Throwable error -> chain(error, StackTraces::ownFrames);
            case Enum<?> constant -> constant.getDeclaringClass().getName() + ": " + constant.name() + "\n";
            default -> cause.getClass().getName() + "\n";
        };
    }

    private static String chain(Throwable error, Function<Throwable, String> frames) {
        StringBuilder text = new StringBuilder();
        Throwable cause = error;
        for (int depth = 0; cause != null && depth <= MAX_CAUSES; depth++) {
            text.append(depth == 0 ? "" : "Caused by: ").append(cause.getClass().getName());
            detail(cause).ifPresent(detail -> text.append(": ").append(detail));
            text.append('\n').append(frames.apply(cause));
            cause = cause.getCause();
        }
        return text.toString();
    }

    private static String frames(Throwable error) {
        StackTraceElement[] frames = error.getStackTrace();
        String rest = frames.length > MAX_FRAMES ? "\t... " + (frames.length - MAX_FRAMES) + " more\n" : "";
        return lines(Stream.of(frames).limit(MAX_FRAMES)) + rest;
    }

    private static String ownFrames(Throwable error) {
        Set<String> logging = Set.of(AppLog.class.getName(), ShownErrors.class.getName());
        return lines(Stream.of(error.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.e3fx."))
                .filter(frame -> !logging.contains(frame.getClassName()))
                .limit(MAX_OWN_FRAMES));
    }

    private static String lines(Stream<StackTraceElement> frames) {
        return frames.map(frame -> "\tat " + frame + "\n").collect(Collectors.joining());
    }

    private static Optional<String> detail(Throwable error) {
        return switch (error) {
            case EtcdException failure ->
                Optional.of(failure.reason() + " "
                        + Stream.of(FailureCause.values()).filter(failure::is).toList());
            case SnapshotException failure -> Optional.of(failure.reason().name());
            case RecoveryException failure -> Optional.of(failure.reason().name());
            case IOException failure ->
                SystemError.mentionedIn(String.valueOf(failure.getMessage())).map(SystemError::name);
            default ->
                WITH_SAFE_MESSAGE.contains(error.getClass())
                        ? Optional.ofNullable(error.getMessage())
                        : Optional.empty();
        };
    }
}
