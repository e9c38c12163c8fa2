package io.e3fx.launcher.cli.members;

import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.MemberNames;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberRoles;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx add|promote|remove|wipe}: changes the members of a running cluster. */
public final class MembershipCommands {

    private MembershipCommands() {}

    /** A command that deletes a member's data, after confirmation. */
    abstract static class Destructive extends MemberCommand {

        @Mixin
        private final YesOption yes = new YesOption();

        @Parameters(paramLabel = "MEMBER", description = MemberCommand.MEMBER)
        private String member = "";

        private final Function<String, ClusterCommand> command;

        Destructive(CommandContext context, Function<String, ClusterCommand> command) {
            super(context);
            this.command = command;
        }

        @Override
        final void run(KnownCluster known, ClusterStatus status)
                throws CommandFailure, ClusterException, InterruptedException, IOException {
            String name = status.layout().isRemoved(member)
                    ? member
                    : MemberNames.resolve(status, List.of(member), MemberRoles.Need.CONNECTED)
                            .getFirst();
            status.requireRunning();
            yes.confirm(context, "the data of member " + name);
            send(known, command.apply(name));
        }
    }

    @Command(
            name = "add",
            description = {
                "Add a member to a running cluster and wait until it is ready.",
                "As in etcd, all other members must be healthy and connected for at least 5 s."
            },
            footer = {"", "Examples:", "  e3fx add", "  e3fx add -c demo --name spare", "  e3fx add --learner"})
    public static final class Add extends MemberCommand {

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "Member name (default: the first unused of etcd1, etcd2, …).")
        private Optional<String> name = Optional.empty();

        @Option(names = "--learner", description = "Add a learner, which does not vote until 'promote'.")
        private boolean isLearner;

        public Add(CommandContext context) {
            super(context);
        }

        @Override
        void run(KnownCluster known, ClusterStatus status)
                throws CommandFailure, ClusterException, InterruptedException {
            status.requireRunning();
            if (name.isPresent() && !ClusterName.isValid(name.get())) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "invalid member name '" + name.get() + "': use letters, digits, dots, underscores and hyphens");
            }
            send(known, new ClusterCommand.Add(name, isLearner));
        }
    }

    @Command(
            name = "promote",
            description = {"Make a learner a voter.", "Waits until it has caught up with the leader."},
            footer = {"", "Examples:", "  e3fx promote etcd4", "  e3fx promote -c demo spare"})
    public static final class Promote extends MemberCommand {

        @Parameters(paramLabel = "MEMBER", description = "The learner's name.")
        private String member = "";

        public Promote(CommandContext context) {
            super(context);
        }

        @Override
        void run(KnownCluster known, ClusterStatus status)
                throws CommandFailure, ClusterException, InterruptedException {
            send(known, new ClusterCommand.Promote(requireUp(known, status, member, MemberRoles.Need.CONNECTED)));
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a member from a running cluster and delete its data.",
                "A majority of the other members must be healthy. The last member cannot be removed."
            },
            footer = {"", "Examples:", "  e3fx remove etcd4", "  e3fx remove -c demo etcd1 --yes"})
    public static final class Remove extends Destructive {

        public Remove(CommandContext context) {
            super(context, ClusterCommand.Remove::new);
        }
    }

    @Command(
            name = "wipe",
            description = {
                "Delete a member's data and re-add the member with a new ID.",
                "Waits until it has caught up. All other members must be healthy."
            },
            footer = {"", "Examples:", "  e3fx wipe etcd2", "  e3fx wipe -c demo etcd1 --yes"})
    public static final class Wipe extends Destructive {

        public Wipe(CommandContext context) {
            super(context, ClusterCommand.Wipe::new);
        }
    }
}
