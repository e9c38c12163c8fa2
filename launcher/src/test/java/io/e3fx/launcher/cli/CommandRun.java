package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.terminal.Console;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The exit status, standard output and standard error of a command. */
public record CommandRun(int status, String out, String err) {

    /** Runs a command with the given cluster home. */
    public static CommandRun of(Path home, String... arguments) {
        return of(Map.of("E3FX_HOME", home.toString()), arguments);
    }

    public static CommandRun of(Map<String, String> environment, String... arguments) {
        return run(false, "", environment, arguments);
    }

    /** Runs a command on a simulated terminal, with {@code typed} as the user's input. */
    public static CommandRun onTerminal(Path home, String typed, String... arguments) {
        return onTerminal(Map.of("E3FX_HOME", home.toString()), typed, arguments);
    }

    public static CommandRun onTerminal(Map<String, String> environment, String typed, String... arguments) {
        return run(true, typed, environment, arguments);
    }

    /** Runs a command with this text on its standard input. */
    public static CommandRun piped(Path home, String input, String... arguments) {
        return run(false, input, Map.of("E3FX_HOME", home.toString()), arguments);
    }

    private static CommandRun run(
            boolean isTerminal, String typed, Map<String, String> environment, String... arguments) {
        ByteArrayInputStream in = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        PrintStream warned = new PrintStream(err, true, StandardCharsets.UTF_8);
        Console console = isTerminal ? Console.ofTerminal(in, printed, warned) : new Console(in, printed, warned);
        Map<String, String> variables = new HashMap<>(environment);
        // Never reach the clusters of the user who runs the tests.
        variables.putIfAbsent("E3FX_HOME", "target/test-home");
        int status = Main.run(console, variables, arguments);
        return new CommandRun(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
