package io.e3fx.client.admin;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An injected fault that affects a member's clients.
 *
 * @param prefix the prefix of the affected keys; empty for all keys
 * @param delay zero unless the kind is {@link Kind#DELAY}
 * @param lease the hexadecimal ID of the lease to expire; empty for all leases
 */
public record ClientFault(Kind kind, String prefix, Duration delay, String lease) {
    public static final Duration MAX_DURATION = Duration.ofHours(1);
    public static final Duration MAX_DELAY = Duration.ofMinutes(1);

    /** The kinds of fault, which docs/test-your-program.md describes. */
    public enum Kind {
        LOSE_RESPONSES,
        DELAY,
        DISCONNECT,
        STALL_WATCHES,
        COMPACT,
        EXPIRE_LEASES;

        /** Whether the fault stays active for some time, as opposed to being a one-time event. */
        public boolean hasDuration() {
            return this != DISCONNECT && !destroysData();
        }

        public boolean destroysData() {
            return this == COMPACT || this == EXPIRE_LEASES;
        }

        public boolean takesPrefix() {
            return this != DISCONNECT && this != COMPACT;
        }

        /** The inverse of {@link #toString}. */
        public static Kind parse(String text) {
            return Stream.of(values())
                    .filter(kind -> kind.toString().equalsIgnoreCase(text))
                    .findAny()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "unknown fault '" + text + "': use one of " + List.of(values())));
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public static boolean isLeaseId(String text) {
        return text.matches("\\p{XDigit}{1,16}");
    }
}
