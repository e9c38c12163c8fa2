package io.e3fx.launcher.cluster.spec;

import io.e3fx.os.SystemError;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Thrown when an operation on a local cluster fails. The one-line message gives the user the cause and a fix. */
public sealed class ClusterException extends Exception
        permits ClusterInUseException, NotRunningException, OwnerLeavingException {

    private final transient Optional<ClusterRejection> rejection;

    public ClusterException(String message) {
        super(message);
        rejection = Optional.empty();
    }

    public ClusterException(String message, Throwable cause) {
        super(message, cause);
        rejection = Optional.empty();
    }

    public ClusterException(ClusterRejection rejection) {
        super(rejection.message());
        this.rejection = Optional.of(rejection);
    }

    public ClusterException(ClusterRejection rejection, Throwable cause) {
        super(rejection.message(), cause);
        this.rejection = Optional.of(rejection);
    }

    /**
     * Returns the reason as data, from which a caller can build its own message. Empty for rare failures, which have
     * only the exception's message.
     */
    public Optional<ClusterRejection> rejection() {
        return rejection;
    }

    /** Describes an I/O error for the user, adding the cause if the exception's message is only a path. */
    public static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> denied.getFile() + ": permission denied";
            case FileAlreadyExistsException there -> there.getFile() + " is not a directory";
            case NoSuchFileException missing -> missing.getFile() + ": no such file or directory";
            case FileSystemException other
            when other.getReason() != null -> other.getFile() + ": " + SystemError.inEnglish(other.getReason());
            default -> e.getMessage() == null ? e.getClass().getSimpleName() : SystemError.inEnglish(e.getMessage());
        };
    }

    /** Returns the error for a cluster's directory that cannot be read or written. */
    public static ClusterException unusable(Path folder, IOException e) {
        String remedy = SystemError.fullDiskIn(reason(e)).isPresent() ? "; free disk space and try again" : "";
        return new ClusterException(ClusterRejection.of(ClusterRejection.Reason.FOLDER, folder, reason(e) + remedy), e);
    }
}
