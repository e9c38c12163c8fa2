package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.cli.ctl.GoTypes;
import io.e3fx.launcher.client.http.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.ParseResult;

/**
 * The words and options of a command, and etcdctl's variables. Immutable.
 *
 * @param parsed the words of the command itself
 * @param before the words before its name
 * @param environment of the process
 */
record V3Arguments(ParseResult parsed, ParseResult before, Map<String, String> environment) {

    /** The words that are no flags. */
    List<String> words() {
        return parsed.matchedPositionalValue(0, List.of());
    }

    /**
     * So many words.
     *
     * @throws V3CommandException with this problem when there are others
     */
    List<String> words(int count, String problem) throws V3CommandException {
        if (words().size() != count) {
            throw V3CommandException.arguments(problem);
        }
        return words();
    }

    boolean is(V3Flag flag) {
        return Boolean.parseBoolean(text(flag));
    }

    /** The same of a switch that is usually on. */
    boolean isOr(V3Flag flag, boolean usual) {
        return typed(flag).map(Boolean::parseBoolean).orElse(usual);
    }

    long number(V3Flag flag) {
        return new GoTypes.Int().convert(text(flag));
    }

    Duration time(V3Flag flag) {
        return new GoTypes.Time().convert(text(flag));
    }

    /** The value from the command line, else from the variable, else the usual one. */
    String text(V3Flag flag) {
        return typed(flag)
                .or(() -> Optional.ofNullable(environment.get("ETCDCTL_" + flag.name()))
                        .filter(value -> V3Flag.GLOBAL.contains(flag) && !value.isEmpty()))
                .orElse(flag.defaultValue());
    }

    private Optional<String> typed(V3Flag flag) {
        return Stream.of(parsed, before)
                .filter(part -> part.hasMatchedOption(flag.option()))
                .map(part -> part.matchedOptionValue(flag.option(), (Object) "").toString())
                .findFirst();
    }

    /**
     * Key and end of a range as {@code --prefix} and {@code --from-key} change them.
     *
     * @param words the key, and perhaps the end
     */
    JsonObject range(List<String> words) throws V3CommandException {
        byte[] key = JsonObject.utf8(words.getFirst());
        boolean isPrefix = is(V3Flag.PREFIX);
        boolean isOpen = is(V3Flag.FROM_KEY);
        if (isPrefix && isOpen) {
            throw V3CommandException.arguments(
                    "`--prefix` and `--from-key` cannot be set at the same time, choose one");
        }
        if (words.size() > 1) {
            if (isPrefix || isOpen) {
                throw V3CommandException.arguments(
                        "too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
            }
            return range(key, JsonObject.utf8(words.get(1)));
        }
        if (!isPrefix && !isOpen) {
            return JsonObject.EMPTY.withBytes("key", key);
        }
        return range(key.length == 0 ? new byte[1] : key, isOpen ? new byte[1] : prefixEnd(key));
    }

    private static JsonObject range(byte[] key, byte[] end) {
        return JsonObject.EMPTY.withBytes("key", key).withBytes("range_end", end);
    }

    /** The first key behind all that begin with this one; a zero byte: there is none. */
    static byte[] prefixEnd(byte[] key) {
        for (int i = key.length - 1; i >= 0; i--) {
            if (key[i] != (byte) 0xff) {
                byte[] end = Arrays.copyOf(key, i + 1);
                end[i]++;
                return end;
            }
        }
        return new byte[1];
    }
}
