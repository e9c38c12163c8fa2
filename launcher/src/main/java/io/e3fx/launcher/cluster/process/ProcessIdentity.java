package io.e3fx.launcher.cluster.process;

import java.time.Instant;
import java.util.Optional;

/**
 * Distinguishes a process from a later one that reuses its PID. Immutable.
 *
 * @param startedAt the start time in millisecond precision; the reported value changes if the system clock is adjusted
 * @param startTime a start time that is independent of the clock, if available; see {@link ProcessStartTime}
 */
public record ProcessIdentity(long pid, Instant startedAt, Optional<String> startTime) {

    /** Matches no process. It is recorded for a member that could not be started, because all releases require a PID. */
    public static final ProcessIdentity NONE =
            new ProcessIdentity(Integer.MAX_VALUE, Instant.EPOCH, Optional.of("never"));

    public ProcessIdentity {
        startedAt = Instant.ofEpochMilli(startedAt.toEpochMilli());
    }

    /** Returns the identity of a running process. An unknown start time is recorded as the epoch. */
    public static ProcessIdentity of(ProcessHandle process) {
        return new ProcessIdentity(
                process.pid(), process.info().startInstant().orElse(Instant.EPOCH), ProcessStartTime.of(process.pid()));
    }

    /** The process, if it still runs. */
    public Optional<ProcessHandle> find() {
        return ProcessHandle.of(pid).filter(this::matches);
    }

    private boolean matches(ProcessHandle process) {
        if (startTime.isPresent()) {
            // A process that has exited has no start time.
            return startTime.equals(ProcessStartTime.of(pid));
        }
        return process.isAlive() && startedAt.equals(of(process).startedAt) && !Signals.isZombie(pid);
    }
}
