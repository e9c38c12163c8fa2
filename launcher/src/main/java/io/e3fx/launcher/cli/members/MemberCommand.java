package io.e3fx.launcher.cli.members;

import io.e3fx.launcher.cli.command.ClusterOption;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.MemberNames;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberRoles;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RunningCluster;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that acts on members of a local cluster. */
@Command(
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:done",
            "1:the command failed, or the member or cluster does not exist",
            "2:invalid arguments",
            "3:the cluster is not running"
        })
abstract class MemberCommand extends Subcommand {

    static final String MEMBER = "Member name, such as etcd2, or leader or follower.";
    static final String MEMBER_OR_ALL = "Member name, leader or follower (default: all running members).";

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    MemberCommand(CommandContext context) {
        super(context);
    }

    /** Checks the options before the cluster is looked up. */
    void validate() {}

    abstract void run(KnownCluster known, ClusterStatus status)
            throws CommandFailure, ClusterException, InterruptedException, IOException;

    @Override
    public final Integer call() throws CommandFailure, ClusterException, InterruptedException, IOException {
        validate();
        KnownCluster known = context.existingCluster(cluster.name());
        run(known, known.readStatus());
        return ExitCode.OK;
    }

    /** Executes the command with {@link RunningCluster#execute}, and prints the result. */
    final void send(KnownCluster known, ClusterCommand command) throws ClusterException, InterruptedException {
        context.console().out().println(new RunningCluster(known).execute(command, NodeRuntime.find()));
    }

    /**
     * Returns the name of the member that the word means, which must be running and not paused.
     *
     * @throws CommandFailure if the member is unknown, not running or paused; the message suggests a fix
     */
    static String requireUp(KnownCluster known, ClusterStatus status, String word, MemberRoles.Need need)
            throws CommandFailure, ClusterException, InterruptedException {
        String name = MemberNames.resolve(status, List.of(word), need).getFirst();
        status.requireRunning();
        return switch (MemberNames.require(status, name).state()) {
            case ProcessState.Up _ -> name;
            case ProcessState.Paused _ ->
                throw new CommandFailure(name + " is paused: resume it with '"
                        + ClusterName.optionCommandLine("resume", known.name()) + " " + name + "'");
            case ProcessState.Stopped _, ProcessState.Failed _ -> throw notRunning(known, name);
        };
    }

    static CommandFailure notRunning(KnownCluster known, String member) {
        return new CommandFailure(member + " is not running: start it with '"
                + ClusterName.optionCommandLine("start", known.name()) + " " + member + "'");
    }
}
