package io.e3fx.node.storage;

import java.io.IOException;

/** Signals that the member cannot run with its data, but could join its cluster again with an empty directory. */
public class UnusableDataException extends IOException {
    public UnusableDataException(String message) {
        super(message);
    }

    public UnusableDataException(String message, Throwable cause) {
        super(message, cause);
    }
}
