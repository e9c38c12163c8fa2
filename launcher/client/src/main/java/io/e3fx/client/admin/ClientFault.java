package io.e3fx.client.admin;

import io.e3fx.text.LeaseIds;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * An injected fault that affects a member's clients.
 *
 * @param prefix the prefix of the affected keys; empty for all keys
 * @param delay zero unless the kind is {@link Kind#DELAY}
 * @param lease the hexadecimal or decimal ID of the lease to expire; empty for all leases
 * @param count ends the fault early; in a fault that a member reports, the number of requests that remain
 */
public record ClientFault(Kind kind, String prefix, Duration delay, String lease, Optional<Count> count) {
    public static final Duration MAX_DURATION = Duration.ofHours(1);
    public static final Duration MAX_DELAY = Duration.ofMinutes(1);
    public static final int MAX_COUNT = 1_000_000;

    /**
     * The number of requests that a fault affects, from 1 to {@link #MAX_COUNT}.
     *
     * @param id the members of a local cluster that receive the same ID share one count, even after it is used up; 0
     *     gives each member its own
     */
    public record Count(int requests, long id) {
        /** The limit of the admin API's {@code countId}. */
        private static final long MAX_ID = (1L << 44) - 1;

        public Count {
            if (requests < 1 || requests > MAX_COUNT) {
                throw new IllegalArgumentException("count must be between 1 and " + MAX_COUNT);
            }
        }
    }

    public ClientFault {
        if (count.isPresent() && !kind.takesCount()) {
            throw new IllegalArgumentException("count does not apply to " + kind);
        }
    }

    /** Creates a fault without a count. */
    public ClientFault(Kind kind, String prefix, Duration delay, String lease) {
        this(kind, prefix, delay, lease, Optional.empty());
    }

    /**
     * Limits the fault to the next requests, summed over all members that it is injected into. Each call starts a new
     * count.
     *
     * @throws IllegalArgumentException if the number is out of range, or the kind takes no count
     */
    public ClientFault withCount(int requests) {
        long id = ThreadLocalRandom.current().nextLong(1, Count.MAX_ID);
        return new ClientFault(kind, prefix, delay, lease, Optional.of(new Count(requests, id)));
    }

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

        public boolean takesCount() {
            return this == LOSE_RESPONSES || this == DELAY;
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
        return !LeaseIds.readings(text).isEmpty();
    }
}
