package io.e3fx.launcher.cli.members;

import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.MemberNames;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberRoles;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** {@code e3fx start|stop|kill|pause|resume MEMBER…}: controls the processes of members. */
public final class LifecycleCommand extends MemberCommand {

    public enum Kind {
        START("Start stopped members and wait until they are ready."),
        STOP("Stop members gracefully, and kill them if they do not exit in time."),
        KILL("Kill members to simulate a crash (SIGKILL)."),
        PAUSE("Pause members (SIGSTOP): their processes remain but do not respond."),
        RESUME("Resume paused members (SIGCONT).");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        List<ClusterCommand> commands(List<String> members) {
            return switch (this) {
                case START -> List.of(new ClusterCommand.Start(members));
                case STOP -> each(members, ClusterCommand.Stop::new);
                case KILL -> each(members, ClusterCommand.Kill::new);
                case PAUSE -> each(members, ClusterCommand.Pause::new);
                case RESUME -> each(members, ClusterCommand.Resume::new);
            };
        }

        private static List<ClusterCommand> each(List<String> members, Function<String, ClusterCommand> command) {
            return members.stream().map(command).toList();
        }

        public String commandName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Kind kind;

    @Parameters(arity = "1..*", paramLabel = "MEMBER", description = MemberCommand.MEMBER)
    private List<String> members = new ArrayList<>();

    private LifecycleCommand(CommandContext context, Kind kind) {
        super(context);
        this.kind = kind;
    }

    public static CommandLine commandLine(CommandContext context, Kind kind) {
        CommandLine line = new CommandLine(new LifecycleCommand(context, kind));
        String name = kind.commandName();
        line.getCommandSpec().name(name);
        line.getCommandSpec()
                .usageMessage()
                .description(kind.description)
                .footer("", "Examples:", "  e3fx " + name + " etcd2", "  e3fx " + name + " -c demo etcd1 etcd3");
        return line;
    }

    @Override
    void run(KnownCluster known, ClusterStatus status) throws CommandFailure, ClusterException, InterruptedException {
        List<String> names = MemberNames.resolve(
                status, members, MemberRoles.Need.of(kind.commands(members).getFirst()));
        for (String member : names) {
            checkProcessState(known, status, member);
        }
        for (ClusterCommand command : kind.commands(names)) {
            send(known, command);
        }
    }

    private void checkProcessState(KnownCluster known, ClusterStatus status, String member) throws CommandFailure {
        boolean hasProcess =
                MemberNames.require(status, member).state().processId().isPresent();
        boolean needsProcess = switch (kind) {
            case START, STOP -> false;
            case KILL, PAUSE, RESUME -> true;
        };
        if (needsProcess && !hasProcess && status.isRunning()) {
            throw notRunning(known, member);
        }
        if (kind == Kind.RESUME && MemberNames.require(status, member).state() instanceof ProcessState.Up) {
            throw new CommandFailure(member + " is not paused");
        }
    }
}
