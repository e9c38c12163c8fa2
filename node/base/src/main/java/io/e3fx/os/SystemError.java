package io.e3fx.os;

import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An error of the operating system, recognized in any language. Java reports no error number, and the system
 * translates its messages, so no other class may search them. Thread-safe.
 *
 * <p>The exception's type and the step that failed give the usual error. Some rarer errors share that type, and a full
 * disk has none. These are recognized by the text that the C library gives for their number.
 *
 * <p>On Windows, a full disk is recognized only by its messages in English and Simplified Chinese.
 */
public enum SystemError {
    ADDRESS_IN_USE(98, "Address already in use"),
    ADDRESS_NOT_AVAILABLE(99, "Cannot assign requested address", "Can't assign requested address"),
    BROKEN_PIPE(32, "Broken pipe"),
    CONNECTION_REFUSED(111, "Connection refused"),
    CONNECTION_RESET(104, "Connection reset"),
    CONNECTION_TIMED_OUT(110, "Connection timed out", "Operation timed out"),
    HOST_UNREACHABLE(113, "No route to host"),
    NETWORK_UNREACHABLE(101, "Network is unreachable"),
    NO_SPACE(28, "No space left on device", "There is not enough space on the disk", "磁盘空间不足"),
    PERMISSION_DENIED(13, "Permission denied"),
    QUOTA_EXCEEDED(122, "Disk quota exceeded", "Disc quota exceeded"),
    READ_ONLY(30, "Read-only file system");

    /** What the program was doing when it failed. */
    public enum Step {
        BIND,
        CONNECT,
        /** Reading from or writing to an open connection. */
        TRANSFER
    }

    /** The exceptions in which Java passes on a message of the system. */
    private static final Set<Class<?>> SYSTEM_TYPES = Set.of(
            IOException.class,
            SocketException.class,
            BindException.class,
            ConnectException.class,
            NoRouteToHostException.class);

    private final int linuxErrno;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> texts;

    /** The first text is that of Linux. The others are those of macOS and Windows, which translates file errors. */
    SystemError(int linuxErrno, String... texts) {
        this.linuxErrno = linuxErrno;
        this.texts = List.of(texts);
    }

    /** Returns the English message, which starts with a capital letter. */
    public String text() {
        return texts.getFirst();
    }

    /** Classifies the failure of a socket. Empty for a subclass with a message of its own. */
    public static Optional<SystemError> of(Step step, Throwable failure) {
        Class<?> type = failure.getClass();
        if (!SYSTEM_TYPES.contains(type)) {
            return Optional.empty();
        }
        return named(String.valueOf(failure.getMessage())).or(() -> switch (step) {
            case BIND -> type == BindException.class ? Optional.of(ADDRESS_IN_USE) : Optional.empty();
            case CONNECT -> type == ConnectException.class ? Optional.of(CONNECTION_REFUSED) : Optional.empty();
            case TRANSFER -> type == SocketException.class ? Optional.of(CONNECTION_RESET) : Optional.empty();
        });
    }

    /** Returns the English message for the failure of a socket, or the failure's own if the error is unknown. */
    public static String describe(Step step, Throwable failure) {
        return of(step, failure)
                .map(SystemError::text)
                .orElseGet(() -> Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getSimpleName()));
    }

    /** Returns the English form of a message of the system, or the message itself if the error is unknown. */
    public static String inEnglish(String message) {
        return Stream.of(values())
                .filter(error -> error.translation().filter(message::equals).isPresent())
                .map(SystemError::text)
                .findFirst()
                .orElse(message);
    }

    /** Finds the report of a full disk anywhere in a message or a log line. */
    public static Optional<SystemError> fullDiskIn(String text) {
        return firstIn(text, NO_SPACE, QUOTA_EXCEEDED);
    }

    /** Finds the text of any error anywhere in a message. */
    public static Optional<SystemError> mentionedIn(String text) {
        return firstIn(text, values());
    }

    /** Whether the message has the error that macOS gives a program without the Local Network permission. */
    public static boolean suggestsLocalNetworkDenial(String message) {
        return OperatingSystem.current() == OperatingSystem.MAC
                && firstIn(message, HOST_UNREACHABLE).isPresent();
    }

    private static Optional<SystemError> firstIn(String text, SystemError... candidates) {
        return Stream.of(candidates)
                .filter(error -> error.texts.stream().anyMatch(text::contains)
                        || error.translation().filter(text::contains).isPresent())
                .findFirst();
    }

    private static Optional<SystemError> named(String message) {
        // The known texts come first, because the first call of the C library is slow.
        for (SystemError error : values()) {
            if (error.texts.stream().anyMatch(message::startsWith)) {
                return Optional.of(error);
            }
        }
        return Stream.of(values())
                .filter(error -> error.translation().filter(message::startsWith).isPresent())
                .findFirst();
    }

    private Optional<String> translation() {
        // Other Unix systems have other numbers.
        return "Linux".equals(System.getProperty("os.name")) ? Strerror.of(linuxErrno) : Optional.empty();
    }
}
