package io.e3fx.launcher.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The state of a local member's process. Immutable. */
public sealed interface ProcessState {

    /** Absent if there is no process. */
    default Optional<Long> processId() {
        return switch (this) {
            case Up up -> Optional.of(up.pid());
            case Paused(long pid) -> Optional.of(pid);
            case Stopped _, Failed _ -> Optional.empty();
        };
    }

    /** The process was never started, or exited on request or with its owner. */
    record Stopped() implements ProcessState {}

    /** The process exists and is not paused. Only its owner distinguishes the cases; other processes see {@link Running}. */
    sealed interface Up extends ProcessState {
        long pid();
    }

    /** The member has not been ready since it was started or resumed. */
    record Starting(long pid) implements Up {}

    /** The member may have lost its leader since it started: poll it to learn whether it is ready. */
    record Running(long pid) implements Up {}

    /** The app has requested a stop or a kill, which has not completed. */
    record Stopping(long pid) implements Up {}

    /** The process is suspended (SIGSTOP). */
    record Paused(long pid) implements ProcessState {}

    /**
     * The process ended without being asked, or could not be started.
     *
     * @param exitCode its exit status, above 128 on POSIX systems: 128 and the number of the signal that ended it;
     *     absent when its owner at that time was another
     * @param lastLogLines the end of what it wrote
     * @param obstacle what kept it from being started, if that is known
     */
    record Failed(OptionalInt exitCode, List<String> lastLogLines, Optional<Refusal> obstacle) implements ProcessState {
        /** The exit status of a process that could not be started, as shells have it. */
        static final int NOT_STARTED = 127;

        private static final int KILLED = 137;

        /** Marks a line of a member's everyday life. */
        private static final String NEWS = " INFO ";

        public Failed {
            lastLogLines = List.copyOf(lastLogLines);
        }

        /** The failure of a process that was started, as far as that is known. */
        public Failed(OptionalInt exitCode, List<String> lastLogLines) {
            this(exitCode, lastLogLines, Optional.empty());
        }

        static Failed notStarted(Refusal obstacle) {
            return new Failed(OptionalInt.of(NOT_STARTED), List.of(obstacle.sentence()), Optional.of(obstacle));
        }

        /** The failure of the member of this name and its last words, as a sentence. */
        public String sentence(String member) {
            return member + " " + end(exitCode)
                    + lastWords().map(line -> ": " + line).orElse("");
        }

        /** The line that says why it ended; absent when it was killed and had no time to say anything. */
        public Optional<String> lastWords() {
            return exitCode.equals(OptionalInt.of(KILLED)) || lastLogLines.isEmpty()
                    ? Optional.empty()
                    : Optional.of(lastLogLines.getLast()).filter(line -> !line.contains(NEWS));
        }

        /** How a process ended, to be put behind its member's name. */
        static String end(OptionalInt exitCode) {
            if (exitCode.isEmpty()) {
                return "exited";
            }
            return switch (exitCode.getAsInt()) {
                case NOT_STARTED -> "could not be started";
                case KILLED -> "was killed";
                default -> "exited with status " + exitCode.getAsInt();
            };
        }

        /** One line for the user about the member that this happened to, with the file that says more. */
        String explain(MemberLayout member) {
            return sentence(member.name()) + " (log: " + member.logFile() + ")";
        }
    }
}
