package io.e3fx.launcher.cluster.process;

import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The state of a local member's process. Immutable. */
public sealed interface ProcessState {

    /** Returns the PID; empty if there is no process. */
    default Optional<Long> processId() {
        return switch (this) {
            case Up up -> Optional.of(up.pid());
            case Paused(long pid) -> Optional.of(pid);
            case Stopped _, Failed _ -> Optional.empty();
        };
    }

    /** The process was never started, was stopped on request, or exited together with the cluster's owner. */
    record Stopped() implements ProcessState {}

    /**
     * The process exists and is not paused. Only the cluster's owner knows whether the member is starting or stopping;
     * other programs always see {@link Running}.
     */
    sealed interface Up extends ProcessState {
        long pid();
    }

    /** The process was started or resumed, but the member has not become ready yet. */
    record Starting(long pid) implements Up {}

    /**
     * The process is running. This does not imply that the member is ready, because it may have lost its leader. Poll
     * the member to find out.
     */
    record Running(long pid) implements Up {}

    /** The app has asked to stop or kill the process, but that request has not completed yet. */
    record Stopping(long pid) implements Up {}

    /** The process is suspended (SIGSTOP). */
    record Paused(long pid) implements ProcessState {}

    /**
     * The process exited unexpectedly or could not be started.
     *
     * @param exitCode the exit status, which on POSIX systems is 128 plus the signal number after a signal; empty if
     *     another owner started the process
     * @param blocker the reason why the process could not be started, if known
     */
    record Failed(OptionalInt exitCode, List<String> lastLogLines, Optional<ClusterRejection> blocker)
            implements ProcessState {
        /** The exit status that shells use for a process that could not be started. */
        public static final int NOT_STARTED = 127;

        private static final int KILLED = 137;

        /** Identifies routine log lines, which do not explain a failure. */
        private static final String INFO_LEVEL = " INFO ";

        public Failed {
            lastLogLines = List.copyOf(lastLogLines);
        }

        public Failed(OptionalInt exitCode, List<String> lastLogLines) {
            this(exitCode, lastLogLines, Optional.empty());
        }

        public static Failed notStarted(ClusterRejection blocker) {
            return new Failed(OptionalInt.of(NOT_STARTED), List.of(blocker.message()), Optional.of(blocker));
        }

        public boolean isKilled() {
            return exitCode.equals(OptionalInt.of(KILLED));
        }

        /** Describes the failure of the named member, including the cause if known. */
        public String message(String member) {
            return member + " " + describeExit(exitCode)
                    + failureMessage().map(line -> ": " + line).orElse("");
        }

        /** Returns the log line that explains the exit. Empty if the process was killed or logged no cause. */
        public Optional<String> failureMessage() {
            return isKilled() || lastLogLines.isEmpty()
                    ? Optional.empty()
                    : Optional.of(lastLogLines.getLast()).filter(line -> !line.contains(INFO_LEVEL));
        }

        /** Describes how a process exited, as a phrase that follows the member's name, such as "was killed". */
        static String describeExit(OptionalInt exitCode) {
            if (exitCode.isEmpty()) {
                return "exited";
            }
            return switch (exitCode.getAsInt()) {
                case NOT_STARTED -> "could not be started";
                case KILLED -> "was killed";
                default -> "exited with status " + exitCode.getAsInt();
            };
        }

        /** Describes the failure in one line that includes the path of the member's log. */
        public String explain(MemberLayout member) {
            return message(member.name()) + " (log: " + member.logFile() + ")";
        }
    }
}
