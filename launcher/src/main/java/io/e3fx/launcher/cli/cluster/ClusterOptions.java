package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import io.e3fx.launcher.cluster.spec.Security;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code up} and {@code run} that describe the cluster. */
final class ClusterOptions {

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = Converter.class,
            description = {
                "Maximum heap of each member, such as 512m or 8g (default: 1/4 of the RAM, up to 2g).",
                "It is stored with the cluster and sets the v3 quota: 571 MiB with 2g, 2.3 GiB with 8g."
            })
    private Optional<MemberMemory> memory = Optional.empty();

    @Option(
            names = "--tls",
            description =
                    "Require TLS and client certificates in a new cluster. A CA and all certificates are generated.")
    private boolean tls;

    @Option(names = "--auth", description = "Enable auth in a new cluster, with a generated password for root.")
    private boolean auth;

    Optional<MemberMemory> memory() {
        return memory;
    }

    /** Returns the spec with these options. */
    ClusterSpec applyTo(ClusterSpec spec) {
        return spec.withMemory(memory).withSecurity(new Security(tls, auth));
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
