package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.completion.Completion;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What the command prints, for tests in other packages. */
public final class CompletionScripts {
    private static final Map<Completion.Shell, String> SCRIPTS = new ConcurrentHashMap<>();

    private CompletionScripts() {}

    /** The script for this shell. */
    public static String of(Completion.Shell shell) {
        return SCRIPTS.computeIfAbsent(shell, CompletionScripts::print);
    }

    private static String print(Completion.Shell shell) {
        return CommandRun.of(Map.of(), "completion", shell.name().toLowerCase(Locale.ROOT))
                .out();
    }
}
