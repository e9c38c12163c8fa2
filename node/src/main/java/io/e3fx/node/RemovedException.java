package io.e3fx.node;

import io.e3fx.node.storage.UnusableDataException;

/**
 * Signals that the member was permanently removed from the cluster. The process exits with status 0, even if this
 * happens during startup.
 */
final class RemovedException extends UnusableDataException {
    RemovedException() {
        super("the member has been permanently removed from the cluster");
    }
}
