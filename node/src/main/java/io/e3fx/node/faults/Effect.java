package io.e3fx.node.faults;

import java.time.Duration;

/** The effect of a fault on a message. */
public sealed interface Effect {
    /**
     * The message is lost, as in a network outage. The call hangs until the fault ends, and then fails as if the
     * connection had broken.
     */
    record Drop() implements Effect {}

    /** The message is delayed; message order is preserved. */
    record Delay(Duration duration) implements Effect {}

    /** The call fails immediately, like a refused connection. */
    record Refuse() implements Effect {}
}
