package io.e3fx.launcher.cli.ctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.cli.ctl.GoTypes;
import java.time.Duration;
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

    /** A range as requests have it: an empty end means only the key, a zero byte means no end. */
    record Range(ByteString key, ByteString end) {}

    /** As a key the first one, as an end none. */
    static final ByteString ZERO_BYTE = ByteString.copyFrom(new byte[1]);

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
    Range range(List<String> words) throws V3CommandException {
        ByteString key = ByteString.copyFromUtf8(words.getFirst());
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
            return new Range(key, ByteString.copyFromUtf8(words.get(1)));
        }
        if (!isPrefix && !isOpen) {
            return new Range(key, ByteString.EMPTY);
        }
        return new Range(key.isEmpty() ? ZERO_BYTE : key, isOpen ? ZERO_BYTE : prefixEnd(key));
    }

    /** The first key behind all that begin with this one; a zero byte: there is none. */
    static ByteString prefixEnd(ByteString key) {
        for (int i = key.size() - 1; i >= 0; i--) {
            if (key.byteAt(i) != (byte) 0xff) {
                byte[] end = key.substring(0, i + 1).toByteArray();
                end[i]++;
                return ByteString.copyFrom(end);
            }
        }
        return ZERO_BYTE;
    }
}
