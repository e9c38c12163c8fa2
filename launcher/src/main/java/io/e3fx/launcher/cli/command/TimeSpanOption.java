package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration option, such as {@code 200ms} or {@code 1m30s}. */
public final class TimeSpanOption implements ITypeConverter<Duration> {

    @Override
    public Duration convert(String text) {
        try {
            return TimeSpan.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }
}
