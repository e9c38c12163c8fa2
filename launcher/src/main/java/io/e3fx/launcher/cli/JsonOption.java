package io.e3fx.launcher.cli;

import io.e3fx.json.JsonStyle;
import picocli.CommandLine.Option;

/**
 * The option {@code --json} of a listing. Each object has all of its fields, null where nothing is known; fields are only
 * ever added, see docs/commands.md.
 */
final class JsonOption {

    @Option(names = "--json", description = "Print JSON; docs/commands.md describes the fields.")
    private boolean wanted;

    boolean isWanted() {
        return wanted;
    }

    /** One line of JSON, for a {@code JsonObject} or a list of them. */
    static String text(Object json) {
        return JsonStyle.PLAIN.write(json);
    }
}
