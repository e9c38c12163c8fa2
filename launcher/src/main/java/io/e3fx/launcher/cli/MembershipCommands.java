package io.e3fx.launcher.cli;

import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Order;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx add|remove|wipe}: changes the members of a running cluster. */
final class MembershipCommands {

    private MembershipCommands() {}

    private static int give(CommandContext place, KnownCluster known, Order order)
            throws ClusterException, InterruptedException {
        place.console().out().println(known.give(order, NodeRuntime.find()));
        return ExitCode.OK;
    }

    /** A member of a cluster that runs. */
    private static KnownCluster running(CommandContext place, ClusterOption cluster, String member)
            throws CommandFailure, ClusterException {
        KnownCluster known = place.existing(cluster.name());
        ClusterStatus seen = known.look();
        var _ = MemberNames.require(seen, member);
        if (!seen.isRunning()) {
            throw CommandFailure.notRunning(known);
        }
        return known;
    }

    /** {@code e3fx add}. */
    @Command(
            name = "add",
            description = {
                "Add a member to a running cluster and wait until it is ready.",
                "As in etcd, all other members must be healthy and connected for at least 5 s."
            },
            exitCodeListHeading = "%nExit statuses:%n",
            exitCodeList = {
                "0:the member is ready",
                "1:the member could not be added, or the cluster does not exist",
                "2:invalid arguments",
                "3:the cluster is not running"
            },
            footer = {"", "Examples:", "  e3fx add", "  e3fx add -c demo --name spare"})
    static final class Add implements Callable<Integer> {
        private final CommandContext place;

        @Mixin
        private final ClusterOption cluster = new ClusterOption();

        @Option(
                names = "--name",
                paramLabel = "NAME",
                description = "Member name (default: the first unused of etcd1, etcd2, …).")
        private Optional<String> name = Optional.empty();

        Add(CommandContext place) {
            this.place = place;
        }

        @Override
        public Integer call() throws CommandFailure, ClusterException, InterruptedException {
            KnownCluster known = place.existing(cluster.name());
            if (!known.look().isRunning()) {
                throw CommandFailure.notRunning(known);
            }
            if (name.isPresent() && !ClusterHome.isName(name.get())) {
                throw new CommandFailure(
                        ExitCode.USAGE,
                        "invalid member name '" + name.get() + "': use letters, digits, dots, underscores and hyphens");
            }
            return give(place, known, new Order.Add(name));
        }
    }

    /** {@code e3fx remove MEMBER}. */
    @Command(
            name = "remove",
            description = {
                "Remove a member from a running cluster and delete its data.",
                "A majority of the other members must be healthy. The last member cannot be removed."
            },
            exitCodeListHeading = "%nExit statuses:%n",
            exitCodeList = {
                "0:the member was removed",
                "1:the member could not be removed, or the member or cluster does not exist",
                "2:invalid arguments",
                "3:the cluster is not running"
            },
            footer = {"", "Examples:", "  e3fx remove etcd4", "  e3fx remove -c demo etcd1 --yes"})
    static final class Remove implements Callable<Integer> {
        private final CommandContext place;

        @Mixin
        private final ClusterOption cluster = new ClusterOption();

        @Mixin
        private final YesOption yes = new YesOption();

        @Parameters(paramLabel = "MEMBER", description = "Member name, such as etcd2.")
        private String member = "";

        Remove(CommandContext place) {
            this.place = place;
        }

        @Override
        public Integer call() throws CommandFailure, ClusterException, InterruptedException, IOException {
            KnownCluster known = running(place, cluster, member);
            yes.confirm(place, "the data of member " + member);
            return give(place, known, new Order.Remove(member));
        }
    }

    /** {@code e3fx wipe MEMBER}. */
    @Command(
            name = "wipe",
            description = {
                "Delete a member's data and re-add the member with a new ID.",
                "Waits until it has caught up. All other members must be healthy."
            },
            exitCodeListHeading = "%nExit statuses:%n",
            exitCodeList = {
                "0:the member is ready again",
                "1:the command failed, or the member or cluster does not exist",
                "2:invalid arguments",
                "3:the cluster is not running"
            },
            footer = {"", "Examples:", "  e3fx wipe etcd2", "  e3fx wipe -c demo etcd1 --yes"})
    static final class Wipe implements Callable<Integer> {
        private final CommandContext place;

        @Mixin
        private final ClusterOption cluster = new ClusterOption();

        @Mixin
        private final YesOption yes = new YesOption();

        @Parameters(paramLabel = "MEMBER", description = "Member name, such as etcd2.")
        private String member = "";

        Wipe(CommandContext place) {
            this.place = place;
        }

        @Override
        public Integer call() throws CommandFailure, ClusterException, InterruptedException, IOException {
            KnownCluster known = running(place, cluster, member);
            yes.confirm(place, "the data of member " + member);
            return give(place, known, new Order.Wipe(member));
        }
    }
}
