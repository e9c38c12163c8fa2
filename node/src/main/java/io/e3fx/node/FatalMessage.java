package io.e3fx.node;

import io.e3fx.node.storage.UnusableDataException;
import io.e3fx.os.ExitCause;
import io.e3fx.os.SystemError;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The message that a member logs before it exits on a fatal error.
 *
 * @param line a one-line message for the operator
 * @param trace the exception to log if it indicates a bug; empty for I/O errors such as a full disk
 */
record FatalMessage(String line, Optional<Throwable> trace) {
    private static final int MAX_CAUSES = 10;

    static FatalMessage of(String what, Throwable failure) {
        Optional<SystemError> diskFull = fullDisk(failure);
        if (diskFull.isPresent()) {
            // Put the cause first: if the log file is on the full disk, only the start of the line may be written.
            return new FatalMessage(
                    diskFull.get().text() + ": free disk space, then restart this member; " + what, Optional.empty());
        }
        return failure instanceof IOException
                ? new FatalMessage("this member is exiting: " + what + ": " + failure.getMessage(), Optional.empty())
                : new FatalMessage("this member is exiting: " + what, Optional.of(failure));
    }

    static ExitCause exitCause(Throwable failure) {
        if (fullDisk(failure).isPresent()) {
            return ExitCause.DISK_FULL;
        }
        return causes(failure).anyMatch(UnusableDataException.class::isInstance)
                ? ExitCause.UNUSABLE_DATA
                : ExitCause.UNKNOWN;
    }

    private static Optional<SystemError> fullDisk(Throwable failure) {
        return causes(failure)
                .flatMap(cause -> SystemError.fullDiskIn(String.valueOf(cause.getMessage())).stream())
                .findFirst();
    }

    /** Ratis wraps errors in exceptions that omit their message. */
    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }
}
