package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.completion.Completion;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Provides the output of {@code e3fx completion} to tests in other packages. */
public final class CompletionScripts {
    private static final Map<Completion.Shell, String> SCRIPTS = new ConcurrentHashMap<>();

    private CompletionScripts() {}

    public static String of(Completion.Shell shell) {
        return SCRIPTS.computeIfAbsent(shell, CompletionScripts::print);
    }

    private static String print(Completion.Shell shell) {
        return CommandRun.of(Map.of(), "completion", shell.name().toLowerCase(Locale.ROOT))
                .out();
    }
}
