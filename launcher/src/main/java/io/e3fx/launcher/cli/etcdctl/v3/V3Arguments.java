package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import io.e3fx.launcher.cli.etcdctl.LocalChecks;
import io.e3fx.os.NativeText;
import io.e3fx.text.GoFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/**
 * The arguments, flags and environment variables of a command. Immutable.
 *
 * @param parsed the arguments of the subcommand
 * @param globalOptions the global flags that precede the subcommand's name
 */
record V3Arguments(ParseResult parsed, ParseResult globalOptions, Map<String, String> environment) {

    /** A key range in etcd's encoding: an empty end selects only the key, and a zero byte means no upper bound. */
    record Range(ByteString key, ByteString end) {}

    /** The smallest possible key. As a range end, it means no upper bound. */
    static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

    private static final Set<String> KEY_COMMANDS = Set.of("put", "get", "del", "watch");

    /** Returns the bytes of a key or a value, which need not be valid UTF-8. */
    static ByteString bytes(String word) {
        return ByteString.copyFrom(NativeText.bytes(word));
    }

    /** Returns the arguments that must be text: all but the keys and values of the key commands. */
    List<String> texts() {
        List<String> words = new ArrayList<>(globalOptions.originalArgs());
        if (KEY_COMMANDS.contains(globalOptions.subcommand().commandSpec().name())) {
            positionals().forEach(words::remove);
        }
        return words;
    }

    List<String> positionals() {
        return parsed.matchedPositionalValue(0, List.of());
    }

    /**
     * Returns the positional arguments, of which there must be exactly {@code count}.
     *
     * @throws V3CommandException otherwise, with {@code problem} as its message
     */
    List<String> positionals(int count, String problem) throws V3CommandException {
        if (positionals().size() != count) {
            throw V3CommandException.badArguments(problem);
        }
        return positionals();
    }

    /** Returns the only positional argument. */
    String positional(String problem) throws V3CommandException {
        return positionals(1, problem).getFirst();
    }

    boolean isEnabled(V3Flag flag) {
        // As in etcdctl, an invalid variable counts as false.
        return GoFormat.parseBoolean(text(flag)).orElse(false);
    }

    /** Returns the value of a boolean flag, or the given default if the flag is not on the command line. */
    boolean isEnabledOrDefault(V3Flag flag, boolean fallback) {
        return commandLineValue(flag).flatMap(GoFormat::parseBoolean).orElse(fallback);
    }

    long number(V3Flag flag) {
        return new GoTypes.Int().convert(text(flag));
    }

    Duration duration(V3Flag flag) {
        return new GoTypes.Time().convert(text(flag));
    }

    /** Returns the flag's value from the command line, else from the environment, else its default. */
    String text(V3Flag flag) {
        return explicitValue(flag).orElse(flag.defaultValue());
    }

    Optional<String> explicitValue(V3Flag flag) {
        return commandLineValue(flag)
                .or(() -> Optional.ofNullable(environment.get("ETCDCTL_" + flag.name()))
                        .filter(value -> V3Flag.GLOBAL.contains(flag) && !value.isEmpty()));
    }

    LocalChecks.Source endpointsSource() {
        if (commandLineValue(V3Flag.ENDPOINTS).isPresent()) {
            return LocalChecks.Source.OPTION;
        }
        return explicitValue(V3Flag.ENDPOINTS).isPresent() ? LocalChecks.Source.VARIABLE : LocalChecks.Source.DEFAULT;
    }

    private Optional<String> commandLineValue(V3Flag flag) {
        return Stream.of(parsed, globalOptions)
                .filter(part -> part.hasMatchedOption(flag.option()))
                .map(part -> part.matchedOptionValue(flag.option(), (Object) "").toString())
                .findFirst();
    }

    /**
     * Returns the key range, taking {@code --prefix} and {@code --from-key} into account.
     *
     * @param words the key and an optional range end
     */
    Range range(List<String> words) throws V3CommandException {
        ByteString key = bytes(words.getFirst());
        boolean isPrefix = isEnabled(V3Flag.PREFIX);
        boolean isOpen = isEnabled(V3Flag.FROM_KEY);
        if (isPrefix && isOpen) {
            throw V3CommandException.badArguments(
                    "`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }
        if (words.size() > 1) {
            if (isPrefix || isOpen) {
                throw V3CommandException.badArguments(
                        "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
            }
            return new Range(key, bytes(words.get(1)));
        }
        if (!isPrefix && !isOpen) {
            return new Range(key, ByteString.EMPTY);
        }
        return new Range(
                key.isEmpty() ? ZERO_BYTE : key,
                isOpen ? ZERO_BYTE : ByteRange.withPrefix(key).rangeEnd());
    }
}
