package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.ClusterCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code e3fx lead MEMBER}: transfers leadership. */
@Command(
        name = "lead",
        description = "Transfer leadership to a member and wait until it is the leader.",
        footer = {"", "Examples:", "  e3fx lead etcd2", "  e3fx lead -c demo etcd3"})
final class LeadCommand extends MemberCommand {

    @Parameters(paramLabel = "MEMBER", description = "Member name, such as etcd2.")
    private String member = "";

    LeadCommand(CommandContext context) {
        super(context);
    }

    @Override
    void run(KnownCluster known, ClusterStatus status) throws CommandFailure, ClusterException, InterruptedException {
        var _ = requireUp(known, status, member);
        send(known, new ClusterCommand.Lead(member));
    }
}
