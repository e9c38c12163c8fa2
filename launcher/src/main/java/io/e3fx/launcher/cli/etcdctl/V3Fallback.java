package io.e3fx.launcher.cli.etcdctl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The arguments and environment for running a v3-only command when the default API is v2. The v2 connection options and
 * environment variables are translated to their v3 equivalents, so that the command reaches the cluster that they
 * describe. Immutable.
 */
public record V3Fallback(List<String> arguments, Map<String, String> environment) {

    public static final String NOTE =
            "Note: this command exists only in the v3 API, so it uses v3. Others, such as get and auth enable, default to"
                    + " v2, which has separate keys. To use v3 for them too, set ETCDCTL_API=3 and omit -C.";

    /** Set by the image's etcdctl, which stands in for the etcdctl of both APIs. */
    public static final String GET_VARIABLE = "E3FX_GET_FALLS_BACK_TO_V3";

    private static final Map<String, String> OPTIONS = Map.of(
            "--endpoints", "--endpoints",
            "--username", "--user",
            "--ca-file", "--cacert",
            "--cert-file", "--cert",
            "--key-file", "--key",
            "--output", "--write-out",
            "--timeout", "--dial-timeout",
            "--total-timeout", "--command-timeout");

    public V3Fallback {
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
    }

    /** Whether get reads the v3 key if v2 has none. Outside the image it must not, or it would find a key after rm. */
    public static boolean appliesToMissingKey(Map<String, String> environment) {
        return environment.containsKey(GET_VARIABLE) && mayChooseApi(environment);
    }

    /** Whether the user has left the choice of the API to the command. */
    private static boolean mayChooseApi(Map<String, String> environment) {
        return environment.getOrDefault("ETCDCTL_API", "").isEmpty();
    }

    /** Returns the fallback if only {@code v3} has the command, or an option of this read. */
    public static Optional<V3Fallback> of(
            CommandLine v2, CommandLine v3, List<String> arguments, Map<String, String> environment) {
        return translate(v2, v3, arguments, environment, command -> {
            boolean isV3Read = mayChooseApi(environment) && hasV3Option(v2, v3, command);
            return isV3Read || isOnlyInV3(v2, v3, command) ? Optional.of(command) : Optional.empty();
        });
    }

    /** Returns the v3 get of this key, with the global options of a v2 command. */
    public static Optional<V3Fallback> ofGet(
            CommandLine v2, CommandLine v3, List<String> arguments, Map<String, String> environment, String key) {
        return translate(v2, v3, arguments, environment, _ -> Optional.of(List.of("get", "--", key)))
                .map(V3Fallback::withoutV2Switches);
    }

    /** The v2 get has accepted these options, and v3 would reject them. */
    private V3Fallback withoutV2Switches() {
        int command = arguments.indexOf("get");
        List<String> kept = new ArrayList<>(arguments);
        kept.subList(0, command).removeIf(option -> option.matches("--(debug|insecure-discovery)(=.*)?"));
        return new V3Fallback(kept, environment);
    }

    private static Optional<V3Fallback> translate(
            CommandLine v2,
            CommandLine v3,
            List<String> arguments,
            Map<String, String> environment,
            Function<List<String>, Optional<List<String>>> v3Command) {
        List<String> translated = new ArrayList<>();
        int next = 0;
        while (next < arguments.size() && arguments.get(next).startsWith("-")) {
            String[] nameAndValue = arguments.get(next++).split("=", 2);
            Optional<OptionSpec> option = option(v2, nameAndValue[0]).or(() -> option(v3, nameAndValue[0]));
            if (option.isEmpty()) {
                return Optional.empty();
            }
            String name = option.get().longestName();
            String value = nameAndValue.length > 1 ? "=" + nameAndValue[1] : "";
            if (value.isEmpty() && !option.get().typeInfo().isBoolean() && next < arguments.size()) {
                value = "=" + arguments.get(next++);
            }
            if (!name.equals("--no-sync")) { // The v3 commands never discover members, so drop this option.
                translated.add(OPTIONS.getOrDefault(name, name) + value);
            }
        }
        return v3Command.apply(arguments.subList(next, arguments.size())).map(command -> {
            translated.addAll(command);
            return new V3Fallback(translated, ApiVariables.forV3(environment));
        });
    }

    /** Whether the words are a get or a watch with an option that only v3 has, such as {@code --prefix}. */
    private static boolean hasV3Option(CommandLine v2, CommandLine v3, List<String> words) {
        if (words.isEmpty() || !List.of("get", "watch").contains(words.getFirst())) {
            return false;
        }
        CommandLine inV2 = Objects.requireNonNull(v2.getSubcommands().get(words.getFirst()));
        CommandLine inV3 = Objects.requireNonNull(v3.getSubcommands().get(words.getFirst()));
        return words.stream()
                .takeWhile(word -> !word.equals("--"))
                .filter(word -> word.startsWith("-"))
                .map(word -> word.split("=", 2)[0])
                .filter(name -> option(inV2, name).isEmpty() && option(v2, name).isEmpty())
                .anyMatch(name -> option(inV3, name).or(() -> option(v3, name)).isPresent());
    }

    private static Optional<OptionSpec> option(CommandLine line, String typed) {
        String name = typed.replaceFirst("^--?", "");
        return Optional.ofNullable(line.getCommandSpec().optionsMap().get((name.length() == 1 ? "-" : "--") + name));
    }

    private static boolean isOnlyInV3(CommandLine v2, CommandLine v3, List<String> words) {
        if (words.isEmpty()) {
            return false;
        }
        CommandLine inV2 = v2.getSubcommands().get(words.getFirst());
        CommandLine inV3 = v3.getSubcommands().get(words.getFirst());
        if (inV3 == null) {
            // Only v3 accepts a prefix, such as "compact". It must not also be the prefix of a v2 command.
            return countWithPrefix(v3, words.getFirst()) == 1 && countWithPrefix(v2, words.getFirst()) == 0;
        }
        return inV2 == null || isOnlyInV3(inV2, inV3, words.subList(1, words.size()));
    }

    private static long countWithPrefix(CommandLine line, String prefix) {
        return line.getSubcommands().keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .count();
    }
}
