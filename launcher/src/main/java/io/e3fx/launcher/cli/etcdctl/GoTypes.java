package io.e3fx.launcher.cli.etcdctl;

import io.e3fx.text.Durations;
import io.e3fx.text.GoFormat;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for booleans, integers and durations in the syntax of Go's flags. */
public final class GoTypes {

    private GoTypes() {}

    /** Lets the boolean options of a command and its subcommands take Go's spellings, as in {@code --hex=1}. */
    public static void registerBooleans(CommandLine command) {
        command.registerConverter(Boolean.class, GoTypes::toBoolean);
        command.registerConverter(Boolean.TYPE, GoTypes::toBoolean);
    }

    /** Parses a boolean. Unlike in Go, {@code true} and {@code false} may be in any case, and no text means false. */
    private static boolean toBoolean(String text) {
        return !text.isEmpty()
                && GoFormat.parseBoolean(text.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> new TypeConversionException("'" + text + "' is not a boolean"));
    }

    /** Parses an integer. A prefix of {@code 0x}, {@code 0b}, {@code 0o} or {@code 0} selects a base other than 10. */
    public static final class Int implements ITypeConverter<Long> {

        private static final Map<String, Integer> BASES = Map.of("0x", 16, "0b", 2, "0o", 8);

        @Override
        public Long convert(String text) {
            boolean isNegative = text.startsWith("-");
            String digits = isNegative || text.startsWith("+") ? text.substring(1) : text;
            int base = 10;
            String prefix = digits.substring(0, Math.min(2, digits.length())).toLowerCase(Locale.ROOT);
            if (BASES.containsKey(prefix)) {
                base = BASES.getOrDefault(prefix, base);
                digits = digits.substring(2);
            } else if (digits.length() > 1 && digits.startsWith("0")) {
                base = 8;
                digits = digits.substring(1);
            }
            try {
                if (digits.startsWith("-") || digits.startsWith("+")) {
                    throw new NumberFormatException("more than one sign");
                }
                return Long.parseLong(isNegative ? "-" + digits : digits, base);
            } catch (NumberFormatException e) {
                throw new TypeConversionException("'" + text + "' is not an integer");
            }
        }
    }

    /** Parses a duration such as {@code 5s}, {@code 1m30s}, {@code 0.5s} or {@code 0}. */
    public static final class Time implements ITypeConverter<Duration> {

        @Override
        public Duration convert(String text) {
            return Durations.parse(text)
                    .filter(duration -> !duration.abs().equals(Durations.MAX))
                    .orElseThrow(
                            () -> new TypeConversionException("'" + text + "' is not a duration such as 5s or 1m30s"));
        }
    }
}
