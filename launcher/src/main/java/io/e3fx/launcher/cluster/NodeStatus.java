package io.e3fx.launcher.cluster;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The state of a member's process, as far as its owner knows. Immutable. */
public sealed interface NodeStatus {

    /** No process: never started, or ended because it was asked to. */
    record Stopped() implements NodeStatus {}

    /**
     * The process runs and does not serve yet.
     *
     * @param pid its process ID
     */
    record Starting(long pid) implements NodeStatus {}

    /**
     * The process runs and was in touch with a leader.
     *
     * @param pid its process ID
     */
    record Running(long pid) implements NodeStatus {}

    /**
     * The process is there, but the system gives it no time until it is resumed.
     *
     * @param pid its process ID
     */
    record Paused(long pid) implements NodeStatus {}

    /**
     * The process ended without being asked, or could not be started.
     *
     * @param exitCode its exit status, above 128 on POSIX systems: 128 and the number of the signal that ended it;
     *     absent when its owner at that time was another
     * @param lastLogLines the end of what it wrote
     * @param obstacle what kept it from being started, if that is known
     */
    record Failed(OptionalInt exitCode, List<String> lastLogLines, Optional<Refusal> obstacle) implements NodeStatus {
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
