package io.e3fx.node.faults;

import java.time.Duration;
import java.util.Locale;

/**
 * A fault injected into client traffic.
 *
 * @param prefix the prefix of the affected keys; an empty prefix matches all requests, even those without a key
 * @param delay zero unless the kind is {@link Kind#DELAY}
 */
public record ClientFault(Kind kind, String prefix, Duration delay) {
    /** The kinds of client faults, which docs/test-your-program.md describes. */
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
