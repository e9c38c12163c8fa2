package io.e3fx.launcher.cli.members;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.TimeSpanOption;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code e3fx isolate|slow|heal}: fault injection between members. */
public final class FaultCommands {

    private FaultCommands() {}

    /** Injects a fault that expires. */
    abstract static class Timed extends MemberCommand {

        @Spec
        CommandSpec spec = CommandSpec.create();

        @Option(
                names = "--for",
                paramLabel = "TIME",
                defaultValue = "60s",
                converter = TimeSpanOption.class,
                description = "Duration of the fault, such as 30s, 5m or 1m30s; at most 1h (default: 60s).")
        private Duration time = Duration.ofMinutes(1);

        Timed(CommandContext context) {
            super(context);
        }

        /** Returns the command to send. Throws a {@link ParameterException} if an option is invalid. */
        abstract ClusterCommand command();

        @Override
        final void validate() {
            var _ = command();
        }

        final Duration duration() {
            return requireInRange("--for", time, ClientFault.MAX_DURATION);
        }

        final Duration requireInRange(String option, Duration value, Duration max) {
            if (value.isPositive() && value.compareTo(max) <= 0) {
                return value;
            }
            throw new ParameterException(
                    spec.commandLine(), option + " must be between 1ms and " + TimeSpan.format(max));
        }
    }

    abstract static class PeerFault extends Timed {
        @Parameters(paramLabel = "MEMBER", description = "Member name, such as etcd2.")
        String member = "";

        PeerFault(CommandContext context) {
            super(context);
        }

        @Override
        final void run(KnownCluster known, ClusterStatus status)
                throws CommandFailure, ClusterException, InterruptedException {
            requireUp(known, status, member);
            send(known, command());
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
        ClusterCommand command() {
            return new ClusterCommand.Isolate(member, duration());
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
                defaultValue = "200ms",
                converter = TimeSpanOption.class,
                description = "Latency added to each message; at most 1m (default: 200ms).")
        private Duration by = Duration.ofMillis(200);

        public Slow(CommandContext context) {
            super(context);
        }

        @Override
        ClusterCommand command() {
            return new ClusterCommand.Slow(member, requireInRange("--by", by, ClientFault.MAX_DELAY), duration());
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

        @Parameters(arity = "0..1", paramLabel = "MEMBER", description = "Member name (default: all running members).")
        private Optional<String> member = Optional.empty();

        public Heal(CommandContext context) {
            super(context);
        }

        @Override
        void run(KnownCluster known, ClusterStatus status)
                throws CommandFailure, ClusterException, InterruptedException {
            if (member.isPresent()) {
                requireUp(known, status, member.get());
            }
            send(known, new ClusterCommand.Heal(member));
        }
    }
}
