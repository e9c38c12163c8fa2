package io.e3fx.launcher.cli.members;

import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberRoles;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code e3fx lead MEMBER}: transfers leadership. */
@Command(
        name = "lead",
        description = "Transfer leadership to a member and wait until it is the leader.",
        footer = {"", "Examples:", "  e3fx lead etcd2", "  e3fx lead -c demo etcd3"})
public final class LeadCommand extends MemberCommand {

    @Parameters(paramLabel = "MEMBER", description = MemberCommand.MEMBER)
    private String member = "";

    public LeadCommand(CommandContext context) {
        super(context);
    }

    @Override
    void run(KnownCluster known, ClusterStatus status) throws CommandFailure, ClusterException, InterruptedException {
        send(known, new ClusterCommand.Lead(requireUp(known, status, member, MemberRoles.Need.CONNECTED)));
    }
}
