package io.e3fx.launcher.etcdctl;

import java.util.List;
import java.util.Map;

/** One line of a script. Immutable. */
sealed interface Step {

    /** Returns the one-based line number. */
    int line();

    /** Returns the line as written in the script. */
    String text();

    Strictness strictness();

    /** How much of a command's output is compared. */
    enum Strictness {
        /** All output must match. */
        EXACT,
        /**
         * The error texts of etcdctl and e3fx may differ. But if one of them writes to standard error, the other must
         * too.
         */
        SOME_ERROR,
        /** e3fx must exit with the same status and print something; its help text differs from etcdctl's. */
        USAGE
    }

    /**
     * A command.
     *
     * @param words the arguments after {@code etcdctl}
     * @param environment the variable assignments before the command
     * @param input standard input
     * @param isBackground whether the command keeps running during the following steps
     */
    record Run(
            int line,
            String text,
            List<String> words,
            Map<String, String> environment,
            String input,
            boolean isBackground,
            Strictness strictness)
            implements Step {}

    /** Waits for the background command to exit. */
    record Wait(int line, String text, Strictness strictness) implements Step {}

    /** Waits until the background command has printed the given number of lines, then simulates Ctrl+C. */
    record Interrupt(int line, String text, Strictness strictness, int lines) implements Step {}
}
