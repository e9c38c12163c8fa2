package io.e3fx.launcher.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a command in a separate process, as a user would. */
public final class CommandProcess {

    /** Long enough for JVMs to start on a slow, busy machine. */
    private static final int TIMEOUT_SECONDS = 120;

    private CommandProcess() {}

    /**
     * Returns a builder that runs e3fx with {@code home} as {@code E3FX_HOME}. The JVM options mirror those in
     * {@code app/src/main/jvm/command.options}.
     */
    public static ProcessBuilder builder(Path home, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:UserThreadWaitAttemptsAtExit=0",
                "-Djava.locale.providers=FALLBACK",
                "-Dpicocli.disable.closures=true",
                "--enable-native-access=ALL-UNNAMED",
                "-De3fx.node.lib=" + System.getProperty("e3fx.node.lib"),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("E3FX_HOME", home.toString());
        return builder;
    }

    /** Runs the command with the given cluster home. Standard error is merged into standard output. */
    public static CommandRun run(Path home, String... arguments) throws IOException, InterruptedException {
        return runWithin(List.of(), home, arguments);
    }

    /** Runs the command through a wrapper program that prepares its environment. */
    static CommandRun runWithin(List<String> setup, Path home, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = builder(home, arguments);
        builder.command().addAll(0, setup);
        return run(builder);
    }

    static CommandRun run(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        try {
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("does not end: " + printed);
            }
            return new CommandRun(process.exitValue(), printed, "");
        } finally {
            process.destroyForcibly();
        }
    }
}
