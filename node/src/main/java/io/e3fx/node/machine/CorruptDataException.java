package io.e3fx.node.machine;

/**
 * Signals corrupt data or an unsupported format version. If the data is from the log or a snapshot, the process must
 * exit: a stopped member is safer than one that diverges.
 */
public final class CorruptDataException extends RuntimeException {
    public CorruptDataException(String message) {
        super(message);
    }

    public CorruptDataException(String message, Throwable cause) {
        super(message, cause);
    }
}
