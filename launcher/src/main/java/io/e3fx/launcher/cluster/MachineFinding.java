package io.e3fx.launcher.cluster;

import java.util.List;
import java.util.Optional;

/**
 * The result of one check of {@code e3fx doctor}. Immutable.
 *
 * @param check the short name of the check
 * @param message a description of the result
 * @param remedy the suggested fix, if any
 * @param commands the shell commands that carry out the remedy, in order
 */
public record MachineFinding(
        String check, Verdict verdict, String message, Optional<String> remedy, List<String> commands) {

    public MachineFinding {
        commands = List.copyOf(commands);
    }

    public MachineFinding(String check, Verdict verdict, String message, Optional<String> remedy) {
        this(check, verdict, message, remedy, List.of());
    }

    public enum Verdict {
        OK,
        /** Local clusters will work on this machine, but not optimally. */
        WARN,
        /** A cluster cannot start, or will soon fail. */
        FAIL
    }

    public static MachineFinding ok(String check, String message) {
        return new MachineFinding(check, Verdict.OK, message, Optional.empty());
    }

    public static MachineFinding warn(String check, String message, String remedy) {
        return new MachineFinding(check, Verdict.WARN, message, Optional.of(remedy));
    }

    public static MachineFinding fail(String check, String message, String remedy) {
        return new MachineFinding(check, Verdict.FAIL, message, Optional.of(remedy));
    }
}
