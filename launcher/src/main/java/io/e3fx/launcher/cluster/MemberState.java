package io.e3fx.launcher.cluster;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/** The state of a member's process, as it looks from outside. Immutable. */
public sealed interface MemberState {

    /**
     * A process.
     *
     * @param pid its process ID
     * @param startedAt when it began; the epoch where the system does not tell
     */
    record Running(long pid, Instant startedAt) {}

    /** The process runs; ask the member whether it serves. */
    record Up(Running running) implements MemberState {}

    /** The process exists, but the system gives it no time until it is resumed. */
    record Paused(Running running) implements MemberState {}

    /** There is no process: it was never started, or ended because it was asked to, or with its owner. */
    record Stopped() implements MemberState {}

    /**
     * The process ended without being asked, or could not be started.
     *
     * @param exitCode its exit status, where an owner has seen it
     * @param lastWords the line that says why
     */
    record Died(OptionalInt exitCode, Optional<String> lastWords) implements MemberState {

        /** What happened to the member of this name, and its last words. */
        public String sentence(String member) {
            return new NodeStatus.Failed(exitCode, lastWords.stream().toList()).sentence(member);
        }
    }

    /** The process, if there is one. */
    default Optional<Running> process() {
        return switch (this) {
            case Up(var running) -> Optional.of(running);
            case Paused(var running) -> Optional.of(running);
            case Stopped _, Died _ -> Optional.empty();
        };
    }

    /**
     * The state by the record of the member's last process, and by what the system says of that process now.
     *
     * @param log the member's log
     */
    static MemberState of(Optional<ProcessTable.Run> run, ClusterStatus.Keeping keeping, NodeLog log) {
        if (run.isEmpty()) {
            return new Stopped();
        }
        ProcessIdentity last = run.get().process();
        Optional<ProcessHandle> found = last.find();
        if (found.isPresent()) {
            // Java computes the start by the present clock, which may have been set since.
            Instant startedAt = found.get().info().startInstant().orElse(last.startedAt());
            Running running = new Running(last.pid(), startedAt);
            return Signals.isPaused(last.pid()) ? new Paused(running) : new Up(running);
        }
        Optional<ProcessTable.End> end = run.get().end();
        if (end.isPresent()) {
            return end.get().isAsked()
                    ? new Stopped()
                    : new Died(end.get().exitCode(), end.get().lastWords());
        }
        // Nobody saw the end: the process ended with its owner, unless it was to live on.
        return switch (keeping) {
            case OWNED, DETACHED ->
                new Died(OptionalInt.empty(), new NodeStatus.Failed(OptionalInt.empty(), log.lastLines()).lastWords());
            case NONE -> new Stopped();
        };
    }
}
