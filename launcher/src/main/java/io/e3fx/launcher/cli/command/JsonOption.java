package io.e3fx.launcher.cli.command;

import io.e3fx.json.JsonStyle;
import picocli.CommandLine.Option;

/**
 * The {@code --json} option. Every object has all of its fields, with null for unknown values. Fields may be added but
 * never removed; see docs/commands.md.
 */
public final class JsonOption {

    @Option(names = "--json", description = "Print JSON; docs/commands.md describes the fields.")
    private boolean wanted;

    public boolean isEnabled() {
        return wanted;
    }

    /** Serializes a {@code JsonObject}, or a list of them, on one line. */
    public static String text(Object json) {
        return JsonStyle.PLAIN.write(json);
    }
}
