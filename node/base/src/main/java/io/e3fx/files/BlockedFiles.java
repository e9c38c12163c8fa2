package io.e3fx.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.function.Predicate;

/** Waits for Windows, where any reader or virus scanner blocks renaming and deleting a file. Stateless. */
final class BlockedFiles {
    /** About two seconds. */
    static final int MAX_ATTEMPTS = 100;

    private static final int PAUSE_MILLIS = 20;

    @FunctionalInterface
    interface Operation {
        void run() throws IOException;
    }

    private BlockedFiles() {}

    /** Whether access was denied, or the file is in use. Java reports the latter as a plain FileSystemException. */
    static boolean isBlocked(FileSystemException failure) {
        return failure instanceof AccessDeniedException || failure.getClass() == FileSystemException.class;
    }

    /** Repeats the operation while its failure is temporary. Throws the last failure. */
    static void retry(Operation operation, Predicate<FileSystemException> isTemporary, int maxAttempts)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                operation.run();
                return;
            } catch (FileSystemException e) {
                if (attempt == maxAttempts || !isTemporary.test(e)) {
                    throw e;
                }
                pause(e);
            }
        }
    }

    private static void pause(FileSystemException failure) throws InterruptedIOException {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + failure.getFile());
        }
    }
}
