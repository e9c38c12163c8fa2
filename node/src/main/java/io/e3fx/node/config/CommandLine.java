package io.e3fx.node.config;

import io.e3fx.node.config.FlagType.Form;
import io.e3fx.text.SimilarWord;
import java.util.List;

/**
 * Parses flags by etcd's rules. A flag has one or two dashes and the form {@code --flag value} or {@code --flag=value}.
 * A boolean flag never consumes the next argument, and the last occurrence of a flag wins. {@code --} or a non-flag
 * argument ends the flags.
 */
final class CommandLine {
    private static final String SHORT_HELP = "h";

    private final List<String> arguments;
    private int next;
    private FlagValues settings = FlagValues.none();

    private CommandLine(List<String> arguments) {
        this.arguments = arguments;
    }

    /** Parses the arguments. Anything after a help flag is ignored. */
    static FlagValues read(List<String> arguments) throws ConfigException {
        var line = new CommandLine(arguments);
        while (line.next < arguments.size() && !line.settings.value(Flags.HELP)) {
            line.readFlag();
        }
        return line.settings;
    }

    private void readFlag() throws ConfigException {
        String word = arguments.get(next++);
        if (word.equals("--")) {
            if (next < arguments.size()) {
                throw unexpectedArgument(arguments.get(next));
            }
            return;
        }
        if (!word.startsWith("-") || word.length() == 1) {
            throw unexpectedArgument(word);
        }
        String written = word.substring(word.startsWith("--") ? 2 : 1);
        if (written.startsWith("-") || written.startsWith("=")) {
            throw ConfigException.unparsable("bad flag syntax: " + word);
        }
        int equals = written.indexOf('=');
        String name = equals < 0 ? written : written.substring(0, equals);
        if (name.equals(SHORT_HELP) || name.equals(Flags.HELP.name())) {
            accept(Flags.HELP, "true");
            return;
        }
        Flag<?> flag = Flags.named(name)
                .orElseThrow(() -> ConfigException.unparsable("flag provided but not defined: -"
                        + name
                        + SimilarWord.hint(name, Flags.NAMES, near -> "-" + near)));
        accept(flag, equals < 0 ? followingValue(flag) : written.substring(equals + 1));
    }

    private String followingValue(Flag<?> flag) throws ConfigException {
        if (flag.type().form() == Form.SWITCH) {
            return "true";
        }
        if (next == arguments.size()) {
            throw ConfigException.unparsable("flag needs an argument: -" + flag.name());
        }
        return arguments.get(next++);
    }

    private void accept(Flag<?> flag, String text) throws ConfigException {
        try {
            settings = settings.plus(flag, text);
        } catch (InvalidValueException e) {
            String form = flag.type().form() == Form.SWITCH
                    ? "invalid boolean value %s for -%s: %s"
                    : "invalid value %s for flag -%s: %s";
            throw ConfigException.unparsable(form.formatted(FlagTexts.quote(text), flag.name(), e.getMessage()));
        }
    }

    private static ConfigException unexpectedArgument(String word) {
        return ConfigException.invalid("'" + word + "' is not a valid flag.");
    }
}
