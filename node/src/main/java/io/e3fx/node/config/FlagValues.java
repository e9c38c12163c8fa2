package io.e3fx.node.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The flag values that were set, from any source. Immutable; holds only values that are valid for their flag's type.
 */
final class FlagValues {
    private final Map<Flag<?>, String> given;

    private final List<String> warnings;

    private FlagValues(Map<Flag<?>, String> given, List<String> warnings) {
        this.given = given;
        this.warnings = warnings;
    }

    static FlagValues none() {
        return new FlagValues(Map.of(), List.of());
    }

    /** Returns a copy with the flag set, replacing any earlier value. Feature gates accumulate instead, as in etcd. */
    FlagValues plus(Flag<?> flag, String text) throws InvalidValueException {
        try {
            flag.type().parse(text);
        } catch (InvalidValueException e) {
            if (!flag.type().isLenient()) {
                throw e;
            }
            String warning = "--%s=%s is ignored: %s."
                    .formatted(flag.name(), FlagTexts.quote(text), FlagTexts.onOneLine(String.valueOf(e.getMessage())));
            return new FlagValues(
                    given, Stream.concat(warnings.stream(), Stream.of(warning)).toList());
        }
        var more = new LinkedHashMap<>(given);
        more.merge(flag, text, (earlier, later) -> flag.equals(ClusterFlags.GATES) ? earlier + "," + later : later);
        return new FlagValues(Collections.unmodifiableMap(more), warnings);
    }

    /** One sentence for each invalid value that was ignored. */
    List<String> warnings() {
        return warnings;
    }

    /** Returns the flags that were set, in the order of their first occurrence. */
    Set<Flag<?>> flags() {
        return given.keySet();
    }

    boolean isGiven(Flag<?> flag) {
        return given.containsKey(flag);
    }

    /** The flag's value: the one that was given, else its default. */
    <T> T value(Flag<T> flag) {
        return parsed(flag, given.getOrDefault(flag, flag.defaultText()));
    }

    /** Returns whether the flag has its default value, even if that was set explicitly. */
    <T> boolean isDefault(Flag<T> flag) {
        return value(flag).equals(parsed(flag, flag.defaultText()));
    }

    /** Returns the configured URLs, or the default if the flag is unset or empty. */
    List<NodeUrl> urls(Flag<List<NodeUrl>> flag) {
        var urls = value(flag);
        return urls.isEmpty() ? parsed(flag, flag.defaultText()) : urls;
    }

    private static <T> T parsed(Flag<T> flag, String text) {
        try {
            return flag.type().parse(text);
        } catch (InvalidValueException e) {
            throw new IllegalStateException("unvalidated value of --" + flag.name() + ": " + text, e);
        }
    }
}
