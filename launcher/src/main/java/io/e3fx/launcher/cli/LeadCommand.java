package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code e3fx lead MEMBER}: moves the leadership. */
@Command(
        name = "lead",
        description = "Transfer leadership to a member and wait until it is the leader.",
        exitCodeListHeading = "%nExit statuses:%n",
        exitCodeList = {
            "0:the member is the leader",
            "1:the transfer failed, or the member or cluster does not exist",
            "2:invalid arguments",
            "3:the cluster is not running"
        },
        footer = {"", "Examples:", "  e3fx lead etcd2", "  e3fx lead -c demo etcd3"})
final class LeadCommand implements Callable<Integer> {

    private final CommandContext place;

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Parameters(paramLabel = "MEMBER", description = "Member name, such as etcd2.")
    private String member = "";

    LeadCommand(CommandContext place) {
        this.place = place;
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, InterruptedException {
        KnownCluster known = place.existing(cluster.name());
        ClusterStatus seen = known.look();
        ClusterStatus.Sighted chosen = MemberNames.require(seen, member);
        MemberOrder.requireAwake(known, seen, chosen);
        known.makeLeader(chosen.member());
        place.console().out().println(member + " is the leader");
        return ExitCode.OK;
    }
}
