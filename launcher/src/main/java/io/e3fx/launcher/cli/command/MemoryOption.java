package io.e3fx.launcher.cli.command;

import io.e3fx.launcher.cluster.spec.MemberMemory;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --memory} option. */
public final class MemoryOption {

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = Converter.class,
            description = {
                "Maximum heap of each member, such as 512m or 8g (default: 1/4 of the RAM, up to 2g).",
                "It is stored with the cluster and sets the v3 quota: 571 MiB with 2g, 2.3 GiB with 8g."
            })
    private Optional<MemberMemory> memory = Optional.empty();

    public Optional<MemberMemory> value() {
        return memory;
    }

    static final class Converter implements ITypeConverter<MemberMemory> {
        @Override
        public MemberMemory convert(String text) {
            try {
                return MemberMemory.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
