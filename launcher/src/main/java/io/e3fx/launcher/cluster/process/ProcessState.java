package io.e3fx.launcher.cluster.process;

import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Quorum;
import io.e3fx.os.ExitCause;
import io.e3fx.os.SystemError;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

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

    /** The process exists and is not paused. In a cluster without an owner, it is always {@link Running}. */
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

    /** The process is being stopped, killed or removed on request. */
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
    record Failed(OptionalInt exitCode, List<String> lastLogLines, Optional<ClusterRejection> blocker, ExitCause cause)
            implements ProcessState {
        /** The exit status that shells use for a process that could not be started. */
        public static final int NOT_STARTED = 127;

        /** The exit status after SIGKILL. */
        public static final int KILLED = 137;

        /** Identifies the lines with which a member or its JVM announces a fatal error. */
        private static final Pattern FATAL =
                Pattern.compile("^e3fx node: |this member is exiting: |^Terminating due to ");

        /** Identifies routine log lines, which do not explain a failure. */
        private static final String INFO_LEVEL = " INFO ";

        public Failed {
            lastLogLines = List.copyOf(lastLogLines);
        }

        public Failed(OptionalInt exitCode, List<String> lastLogLines, Optional<ClusterRejection> blocker) {
            this(exitCode, lastLogLines, blocker, ExitCause.UNKNOWN);
        }

        public Failed(OptionalInt exitCode, List<String> lastLogLines) {
            this(exitCode, lastLogLines, Optional.empty());
        }

        public static Failed notStarted(ClusterRejection blocker) {
            return new Failed(OptionalInt.of(NOT_STARTED), List.of(blocker.message()), Optional.of(blocker));
        }

        public boolean wasStarted() {
            return !exitCode.equals(OptionalInt.of(NOT_STARTED));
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
            if (cause == ExitCause.DISK_FULL) {
                // The line may be missing or cut off.
                return fatalLine()
                        .filter(line -> SystemError.fullDiskIn(line).isPresent())
                        .or(() -> Optional.of(SystemError.NO_SPACE.text()));
            }
            return fatalLine();
        }

        private Optional<String> fatalLine() {
            if (isKilled() || lastLogLines.isEmpty()) {
                return Optional.empty();
            }
            String line = lastLogLines.getLast();
            if (exitCode.orElse(0) != 0) {
                return line.contains(INFO_LEVEL) ? Optional.empty() : Optional.of(line);
            }
            // A signal may have ended the process after any line.
            boolean isFatal =
                    FATAL.matcher(line).find() || SystemError.fullDiskIn(line).isPresent();
            return isFatal ? Optional.of(line) : Optional.empty();
        }

        /** Whether the member's data is the cause. Only then may a wipe be suggested. */
        public boolean isCausedByData() {
            return cause == ExitCause.UNUSABLE_DATA;
        }

        /** Whether a wipe is the remedy, and enough members are running to carry it out. */
        public boolean isRepairedByWipe(Quorum quorum) {
            return isCausedByData() && quorum.hasMajority();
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
