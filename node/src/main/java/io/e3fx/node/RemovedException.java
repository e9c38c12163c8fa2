package io.e3fx.node;

import java.io.IOException;

/**
 * Signals that the member was permanently removed from the cluster. The process exits, or does not start, with a
 * success status.
 */
final class RemovedException extends IOException {
    private static final long serialVersionUID = 1L;

    RemovedException() {
        super("the member has been permanently removed from the cluster");
    }
}
