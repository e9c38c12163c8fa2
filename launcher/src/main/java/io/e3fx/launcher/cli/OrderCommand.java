package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.Order;
import io.e3fx.launcher.cluster.ProcessState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** {@code e3fx start|stop|kill|pause|resume MEMBER…}: sends a command to the cluster's owner process. */
final class OrderCommand extends MemberCommand {

    enum Kind {
        START("Start stopped members and wait until they are ready."),
        STOP("Stop members gracefully, and kill them if they do not exit in time."),
        KILL("Kill members to simulate a crash (SIGKILL)."),
        PAUSE("Pause members (SIGSTOP): their processes remain but do not respond."),
        RESUME("Resume paused members (SIGCONT).");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        List<Order> orders(List<String> members) {
            return switch (this) {
                case START -> List.of(new Order.Start(members));
                case STOP -> each(members, Order.Stop::new);
                case KILL -> each(members, Order.Kill::new);
                case PAUSE -> each(members, Order.Pause::new);
                case RESUME -> each(members, Order.Resume::new);
            };
        }

        private static List<Order> each(List<String> members, Function<String, Order> order) {
            return members.stream().map(order).toList();
        }

        String commandName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Kind kind;

    @Parameters(arity = "1..*", paramLabel = "MEMBER", description = "Member name, such as etcd2.")
    private List<String> members = new ArrayList<>();

    private OrderCommand(CommandContext place, Kind kind) {
        super(place);
        this.kind = kind;
    }

    static CommandLine commandLine(CommandContext place, Kind kind) {
        CommandLine line = new CommandLine(new OrderCommand(place, kind));
        String name = kind.commandName();
        line.getCommandSpec().name(name);
        line.getCommandSpec()
                .usageMessage()
                .description(kind.description)
                .footer("", "Examples:", "  e3fx " + name + " etcd2", "  e3fx " + name + " -c demo etcd1 etcd3");
        return line;
    }

    @Override
    void run(KnownCluster known, ClusterStatus seen) throws CommandFailure, ClusterException, InterruptedException {
        for (String member : members) {
            MemberNames.require(seen, member);
        }
        for (String member : members) {
            refuseWithoutProcess(seen, member);
        }
        for (Order order : kind.orders(members)) {
            give(known, order);
        }
    }

    private void refuseWithoutProcess(ClusterStatus seen, String member) throws CommandFailure {
        boolean hasProcess =
                MemberNames.require(seen, member).state().processId().isPresent();
        boolean needsProcess = switch (kind) {
            case START, STOP -> false;
            case KILL, PAUSE, RESUME -> true;
        };
        if (needsProcess && !hasProcess && seen.isRunning()) {
            throw notRunning(member);
        }
        if (kind == Kind.RESUME && MemberNames.require(seen, member).state() instanceof ProcessState.Up) {
            throw new CommandFailure(ExitCode.FAILED, member + " is not paused");
        }
    }
}
