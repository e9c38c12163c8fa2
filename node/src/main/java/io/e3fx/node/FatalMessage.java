package io.e3fx.node;

import java.io.IOException;
import java.util.Optional;

/**
 * The last message of a member that cannot go on.
 *
 * @param line one line for the operator
 * @param trace where in the program it was, when the program itself is to blame; a full disk needs no trace
 */
record FatalMessage(String line, Optional<Throwable> trace) {
    static FatalMessage of(String what, Throwable cause) {
        return cause instanceof IOException
                ? new FatalMessage("this member ends: " + what + ": " + cause.getMessage(), Optional.empty())
                : new FatalMessage("this member ends: " + what, Optional.of(cause));
    }
}
