package io.e3fx.node.machine;

import java.io.IOException;

/** The heap is too small. The one-line message is meant for the user and includes the remedy. */
public final class InsufficientHeapException extends IOException {
    InsufficientHeapException(String message) {
        super(message);
    }
}
