package io.e3fx.launcher.cluster;

import java.time.Instant;
import java.util.Optional;

/**
 * Tells a process from a later one with the same process ID. Immutable.
 *
 * @param pid the process ID, which the system gives to another process later
 * @param startedAt when the process began, by the system, to the millisecond; the system says something else after its clock
 *     was set
 * @param birth the same, independent of the clock, where the system tells it; see {@link ProcessBirth}
 */
record ProcessIdentity(long pid, Instant startedAt, Optional<String> birth) {

    ProcessIdentity {
        startedAt = Instant.ofEpochMilli(startedAt.toEpochMilli());
    }

    /** The identity of a running process; the epoch stands for a beginning that the system does not tell. */
    static ProcessIdentity of(ProcessHandle process) {
        return new ProcessIdentity(
                process.pid(), process.info().startInstant().orElse(Instant.EPOCH), ProcessBirth.of(process.pid()));
    }

    /** The process, if it still runs. */
    Optional<ProcessHandle> find() {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(process -> isThatOf(of(process)));
    }

    private boolean isThatOf(ProcessIdentity now) {
        return birth.isPresent() ? birth.equals(now.birth) : startedAt.equals(now.startedAt);
    }
}
