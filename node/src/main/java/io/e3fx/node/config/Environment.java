package io.e3fx.node.config;

import io.e3fx.text.SimilarWord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the {@code ETCD_*} variables, whose names are the flag names in upper case with {@code _} for each dash. An
 * empty variable is treated as unset. An unknown variable causes a warning. The warning omits the value, because it may
 * be another program's secret.
 */
final class Environment {
    private static final String PREFIX = "ETCD_";

    /** The flags by variable name, excluding {@code --help} and {@code --version}, which are not settings. */
    private static final Map<String, Flag<?>> FLAGS = flags();

    private final Map<String, String> variables;

    Environment(Map<String, String> all) {
        variables = new TreeMap<>(all);
        variables.keySet().removeIf(name -> !name.startsWith(PREFIX));
    }

    /** Returns the path in {@code ETCD_CONFIG_FILE}, if set. */
    Optional<Path> configFile() throws ConfigException {
        String name = variable(Flags.CONFIG_FILE.name());
        String text = variables.getOrDefault(name, "");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Flags.CONFIG_FILE.type().parse(text));
        } catch (InvalidValueException e) {
            throw invalid(name, text, e);
        }
    }

    /** Returns the names of the variables that set a flag. */
    List<String> used() {
        return variables.keySet().stream()
                .filter(name -> FLAGS.containsKey(name) && !value(name).isEmpty())
                .toList();
    }

    /**
     * Merges the environment into the command-line settings.
     *
     * @throws ConfigException with exit status 1 if a flag is set in both, or a value is invalid
     */
    LoadedSettings addedTo(FlagValues commandLine) throws ConfigException {
        for (String name : variables.keySet()) {
            Flag<?> flag = FLAGS.get(name);
            if (flag != null && commandLine.isGiven(flag)) {
                throw ConfigException.plain("conflicting environment variable \""
                        + name
                        + "\" is shadowed by corresponding command-line flag"
                        + " (either unset environment variable or disable flag)");
            }
        }
        var settings = commandLine;
        var warnings = new ArrayList<String>();
        for (String name : variables.keySet()) {
            Flag<?> flag = FLAGS.get(name);
            if (flag == null) {
                warnings.add(unknown(name));
            } else if (!value(name).isEmpty()) {
                settings = plus(settings, flag, name);
            }
        }
        return new LoadedSettings(settings, warnings);
    }

    private static String variable(String flag) {
        return PREFIX + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private FlagValues plus(FlagValues settings, Flag<?> flag, String name) throws ConfigException {
        try {
            return settings.plus(flag, value(name));
        } catch (InvalidValueException e) {
            throw invalid(name, value(name), e);
        }
    }

    private String value(String name) {
        return variables.getOrDefault(name, "");
    }

    private static String unknown(String name) {
        String word = name.substring(PREFIX.length());
        return "unrecognized environment variable "
                + FlagTexts.onOneLine(name)
                + SimilarWord.hint(word, Flags.SETTINGS, Environment::variable)
                + ".";
    }

    private static ConfigException invalid(String name, String text, InvalidValueException e) {
        return ConfigException.invalid(
                "invalid value " + FlagTexts.quote(text) + " for " + name + ": " + e.getMessage() + ".");
    }

    private static Map<String, Flag<?>> flags() {
        var flags = new HashMap<String, Flag<?>>();
        Flags.ALL.forEach(flag -> flags.put(variable(flag.name()), flag));
        flags.remove(variable(Flags.HELP.name()));
        flags.remove(variable(Flags.VERSION.name()));
        return Map.copyOf(flags);
    }
}
