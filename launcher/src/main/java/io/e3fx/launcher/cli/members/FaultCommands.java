package io.e3fx.launcher.cli.members;

import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberRoles;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.CommandCodec;
import io.e3fx.launcher.cluster.owner.CommandWords;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx isolate|slow|heal}: fault injection between members. */
public final class FaultCommands {

    private FaultCommands() {}

    /** Injects a fault that expires. */
    abstract static class Timed extends MemberCommand {

        @Option(
                names = "--for",
                paramLabel = "TIME",
                description = "Duration of the fault, such as 30s, 5m or 1m30s; at most 1h (default: 60s).")
        private Optional<Duration> time = Optional.empty();

        Timed(CommandContext context) {
            super(context);
        }

        /** Validates the command's words and options, which get {@code --for} added. */
        final ClusterCommand parse(List<String> words, Map<String, Optional<String>> options) {
            Map<String, String> given = new HashMap<>();
            options.forEach((name, value) -> value.ifPresent(text -> given.put(name, text)));
            time.ifPresent(value -> given.put("for", TimeSpan.format(value)));
            return fromArguments(() -> CommandCodec.parse(new CommandWords(words, given), "--"));
        }
    }

    abstract static class PeerFault extends Timed {
        @Parameters(paramLabel = "MEMBER", description = MemberCommand.MEMBER)
        private String member = "";

        PeerFault(CommandContext context) {
            super(context);
        }

        abstract ClusterCommand command(String name);

        @Override
        final void validate() {
            var _ = command(member);
        }

        @Override
        final void run(KnownCluster known, ClusterStatus status)
                throws CommandFailure, ClusterException, InterruptedException {
            send(known, command(requireUp(known, status, member, MemberRoles.Need.CONNECTED)));
        }
    }

    @Command(
            name = "isolate",
            description = {
                "Partition a member from its peers by dropping all traffic between them.",
                "Clients can still reach it. The fault lasts until it expires or 'heal' clears it."
            },
            footer = {"", "Examples:", "  e3fx isolate etcd2", "  e3fx isolate -c demo etcd1 --for 5m"})
    public static final class Isolate extends PeerFault {

        public Isolate(CommandContext context) {
            super(context);
        }

        @Override
        ClusterCommand command(String name) {
            return parse(List.of("isolate", name), Map.of());
        }
    }

    @Command(
            name = "slow",
            description = {
                "Add latency to the traffic between a member and its peers.",
                "Replaces any earlier delay. The fault lasts until it expires or 'heal' clears it."
            },
            footer = {"", "Examples:", "  e3fx slow etcd2", "  e3fx slow -c demo etcd1 --by 1s --for 5m"})
    public static final class Slow extends PeerFault {

        @Option(
                names = "--by",
                paramLabel = "TIME",
                description = "Latency added to each message; at most 1m (default: 200ms).")
        private Optional<Duration> by = Optional.empty();

        public Slow(CommandContext context) {
            super(context);
        }

        @Override
        ClusterCommand command(String name) {
            return parse(List.of("slow", name), Map.of("by", by.map(TimeSpan::format)));
        }
    }

    @Command(
            name = "heal",
            description = {
                "Clear injected faults: partitions, latency, client faults and clock skew.",
                "Applies to one member, or to all running members."
            },
            footer = {"", "Examples:", "  e3fx heal", "  e3fx heal -c demo etcd2"})
    public static final class Heal extends MemberCommand {

        @Parameters(arity = "0..1", paramLabel = "MEMBER", description = MemberCommand.MEMBER_OR_ALL)
        private Optional<String> member = Optional.empty();

        public Heal(CommandContext context) {
            super(context);
        }

        @Override
        void run(KnownCluster known, ClusterStatus status)
                throws CommandFailure, ClusterException, InterruptedException {
            send(
                    known,
                    new ClusterCommand.Heal(
                            member.isPresent()
                                    ? Optional.of(requireUp(known, status, member.get(), MemberRoles.Need.FAULTY))
                                    : member));
        }
    }
}
