package io.e3fx.node.faults;

import java.time.Duration;
import java.util.Locale;

/**
 * A fault that a member's clients feel.
 *
 * @param prefix limits the fault to these keys; if empty, requests without keys are affected too
 * @param delay zero unless the kind is {@link Kind#DELAY}
 */
public record ClientFault(Kind kind, String prefix, Duration delay) {
    /** See docs/test-your-program.md. */
    public enum Kind {
        LOSE_RESPONSES,
        DELAY,
        DISCONNECT,
        STALL_WATCHES,
        COMPACT,
        EXPIRE_LEASES;

        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
