package io.e3fx.launcher.cli.members;

import io.e3fx.client.admin.ClientFault.Kind;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberRoles;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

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

    @Parameters(index = "0", paramLabel = "KIND", description = "One of the faults below.")
    private Kind kind = Kind.DELAY;

    @Parameters(index = "1", arity = "0..1", paramLabel = "MEMBER", description = MemberCommand.MEMBER_OR_ALL)
    private Optional<String> member = Optional.empty();

    @Option(
            names = "--by",
            paramLabel = "TIME",
            description = "Latency that 'delay' adds; at most 1m (default: 200ms).")
    private Optional<Duration> by = Optional.empty();

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Affect only keys with this prefix, or the leases that have one.")
    private Optional<String> prefix = Optional.empty();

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

    @Override
    void validate() {
        var _ = command(member);
    }

    private ClusterCommand command(Optional<String> name) {
        return parse(
                Stream.concat(Stream.of("fault", kind.toString()), name.stream())
                        .toList(),
                Map.of(
                        "by",
                        by.map(TimeSpan::format),
                        "prefix",
                        prefix,
                        "count",
                        count.map(String::valueOf),
                        "lease",
                        lease));
    }

    @Override
    void run(KnownCluster known, ClusterStatus status)
            throws CommandFailure, ClusterException, InterruptedException, IOException {
        Optional<String> name = member.isPresent()
                ? Optional.of(requireUp(known, status, member.get(), MemberRoles.Need.CONNECTED))
                : member;
        status.requireRunning();
        if (kind.destroysData()) {
            String leases = lease.map(id -> "lease " + id)
                    .orElse(prefix.map(text -> "every lease with a key under " + text)
                            .orElse("every lease"));
            yes.confirm(
                    context,
                    (kind == Kind.COMPACT ? "the v3 history" : leases + " and all its keys") + " in cluster '"
                            + known.name() + "'");
        }
        send(known, command(name));
    }
}
