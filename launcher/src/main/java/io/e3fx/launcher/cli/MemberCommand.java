package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Order;
import io.e3fx.launcher.cluster.ProcessState;
import java.io.IOException;
import java.util.concurrent.Callable;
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
abstract class MemberCommand implements Callable<Integer> {

    final CommandContext place;

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    MemberCommand(CommandContext place) {
        this.place = place;
    }

    /** Checks the options before the cluster is looked up. */
    void validate() {}

    abstract void run(KnownCluster known, ClusterStatus seen)
            throws CommandFailure, ClusterException, InterruptedException, IOException;

    @Override
    public final Integer call() throws CommandFailure, ClusterException, InterruptedException, IOException {
        validate();
        KnownCluster known = place.existing(cluster.name());
        run(known, known.look());
        return ExitCode.OK;
    }

    /** Sends the request to the cluster's owner, and prints the result. */
    final void give(KnownCluster known, Order order) throws ClusterException, InterruptedException {
        place.console().out().println(known.give(order, NodeRuntime.find()));
    }

    static void requireRunning(KnownCluster known, ClusterStatus seen) throws CommandFailure {
        if (!seen.isRunning()) {
            throw CommandFailure.notRunning(known);
        }
    }

    /**
     * Returns the named member, which must be running and not paused.
     *
     * @throws CommandFailure otherwise, with a suggested fix
     */
    static ClusterStatus.Sighted requireUp(KnownCluster known, ClusterStatus seen, String name) throws CommandFailure {
        ClusterStatus.Sighted member = MemberNames.require(seen, name);
        requireRunning(known, seen);
        return switch (member.state()) {
            case ProcessState.Up _ -> member;
            case ProcessState.Paused _ ->
                throw new CommandFailure(
                        ExitCode.FAILED, name + " is paused: resume it with 'e3fx resume " + name + "'");
            case ProcessState.Stopped _, ProcessState.Failed _ -> throw notRunning(name);
        };
    }

    static CommandFailure notRunning(String member) {
        return new CommandFailure(
                ExitCode.FAILED, member + " is not running: start it with 'e3fx start " + member + "'");
    }
}
