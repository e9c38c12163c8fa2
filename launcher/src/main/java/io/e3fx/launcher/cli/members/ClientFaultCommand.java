package io.e3fx.launcher.cli.members;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.client.admin.ClientFault.Kind;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.TimeSpanOption;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code e3fx fault KIND [MEMBER]}: injects a fault into client requests, watches or leases. */
@Command(
        name = "fault",
        description = {
            "Inject a fault that clients feel.",
            "Faults with a duration end when they expire or 'heal' clears them."
        },
        footer = {
            "",
            "Faults with a duration:",
            "  lose-responses  writes are applied, but get no response",
            "  delay           requests take longer",
            "  stall-watches   watches stay open and deliver nothing",
            "One-time faults:",
            "  disconnect      client connections are closed",
            "  compact         watches are cut, and the history is compacted",
            "  expire-leases   leases expire, which deletes their keys",
            "",
            "Examples:",
            "  e3fx fault lose-responses --prefix /orders/ --for 10s",
            "  e3fx fault lose-responses --count 1",
            "  e3fx fault delay etcd2 --by 2s",
            "  e3fx fault expire-leases --yes"
        })
public final class ClientFaultCommand extends FaultCommands.Timed {
    /**
     * The maximum length of {@code --prefix}. It keeps the URL-encoded command within the line length that
     * {@code OwnerPort} accepts.
     */
    private static final int MAX_PREFIX_BYTES = 256;

    @Parameters(index = "0", paramLabel = "KIND", converter = KindName.class, description = "One of the faults below.")
    private Kind kind = Kind.DELAY;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "MEMBER",
            description = "Member name (default: all running members).")
    private Optional<String> member = Optional.empty();

    @Option(
            names = "--by",
            paramLabel = "TIME",
            converter = TimeSpanOption.class,
            description = "Latency that 'delay' adds; at most 1m (default: 200ms).")
    private Duration by = Duration.ofMillis(200);

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Affect only keys with this prefix, or the leases that have one.")
    private String prefix = "";

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Lose or delay only the next N responses in the cluster; a lost one fails at once.")
    private Optional<Integer> count = Optional.empty();

    @Option(names = "--lease", paramLabel = "ID", description = "Expire only this lease; hexadecimal or decimal.")
    private Optional<String> lease = Optional.empty();

    @Mixin
    private final YesOption yes = new YesOption();

    public ClientFaultCommand(CommandContext context) {
        super(context);
    }

    static final class KindName implements ITypeConverter<Kind> {
        @Override
        public Kind convert(String text) {
            try {
                return Kind.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    @Override
    ClusterCommand command() {
        allowIf("--for", kind.hasDuration());
        allowIf("--by", kind == Kind.DELAY);
        allowIf("--prefix", kind.takesPrefix());
        allowIf("--count", kind.takesCount());
        allowIf("--lease", kind == Kind.EXPIRE_LEASES);
        if (!lease.map(ClientFault::isLeaseId).orElse(true)) {
            throw new ParameterException(spec.commandLine(), "--lease must be a hexadecimal or decimal lease ID");
        }
        // Reject an empty --prefix, which may come from an unset shell variable. It would apply the fault to all keys
        // and leases.
        if (prefix.isEmpty() && spec.commandLine().getParseResult().hasMatchedOption("--prefix")) {
            throw new ParameterException(spec.commandLine(), "--prefix must not be empty");
        }
        if (prefix.getBytes(StandardCharsets.UTF_8).length > MAX_PREFIX_BYTES) {
            throw new ParameterException(
                    spec.commandLine(), "--prefix must have at most " + MAX_PREFIX_BYTES + " bytes");
        }
        Duration delay = kind == Kind.DELAY ? requireInRange("--by", by, ClientFault.MAX_DELAY) : Duration.ZERO;
        if (count.isPresent() && (count.get() < 1 || count.get() > ClientFault.MAX_COUNT)) {
            throw new ParameterException(spec.commandLine(), "--count must be between 1 and " + ClientFault.MAX_COUNT);
        }
        ClientFault fault = new ClientFault(kind, prefix, delay, lease.orElse(""));
        return new ClusterCommand.Inject(member, count.map(fault::withCount).orElse(fault), duration());
    }

    private void allowIf(String option, boolean applies) {
        if (!applies && spec.commandLine().getParseResult().hasMatchedOption(option)) {
            throw new ParameterException(spec.commandLine(), option + " does not apply to " + kind);
        }
    }

    @Override
    void run(KnownCluster known, ClusterStatus status)
            throws CommandFailure, ClusterException, InterruptedException, IOException {
        if (member.isPresent()) {
            requireUp(known, status, member.get());
        }
        requireRunning(known, status);
        if (kind.destroysData()) {
            String leases = lease.map(id -> "lease " + id)
                    .orElse(prefix.isEmpty() ? "every lease" : "every lease with a key under " + prefix);
            yes.confirm(
                    context,
                    (kind == Kind.COMPACT ? "the v3 history" : leases + " and all its keys") + " in cluster '"
                            + known.name() + "'");
        }
        send(known, command());
    }
}
