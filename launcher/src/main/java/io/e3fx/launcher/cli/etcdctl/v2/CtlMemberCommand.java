package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlErrors;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.PeerUrls;
import io.e3fx.text.GoFormat;
import java.io.PrintStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl member}: lists, adds, updates and removes members. */
@Command(
        name = "member",
        description = "List, add, update and remove members.",
        footer = {
            "",
            "Examples:",
            "  e3fx ctl member list",
            "  e3fx ctl member add etcd4 http://10.0.0.4:2380",
            "  e3fx ctl member update 8e9e05c52164694d http://10.0.0.4:12380",
            "  e3fx ctl member remove 8e9e05c52164694d"
        })
final class CtlMemberCommand extends CommandGroup {

    CtlMemberCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Command(name = "list", description = "List the members and show which one is the leader.")
    int list(@Parameters(hidden = true, arity = "0..*") @Nullable List<String> arguments) throws InterruptedException {
        return withoutArguments(arguments, session -> {
            List<Member> members = session.send(client -> client.members()).value();
            Optional<Member> leader;
            try {
                leader = session.send(client -> client.leader()).value();
            } catch (EtcdException e) {
                return ctl.fail("Failed to get leader:  " + CtlErrors.summary(e));
            }
            if (leader.isEmpty()) {
                return ctl.fail(
                        "Failed to get leader:  client: etcd cluster is unavailable or misconfigured; no member has a leader");
            }
            for (Member member : members) {
                boolean isLeader = member.id().equals(leader.get().id());
                ctl.console().out().println(line(member, isLeader));
            }
            return CtlExitCode.OK;
        });
    }

    @Command(
            name = "add",
            description = {
                "Add a member and print the settings to start it with.",
                "Start it immediately: until then the cluster counts it as an unavailable member."
            })
    int add(
            @Parameters(
                            paramLabel = "NAME PEERURL",
                            hideParamSyntax = true,
                            arity = "0..*",
                            description = "The new member's name and peer URL.")
                    @Nullable
                    List<String> arguments)
            throws InterruptedException {
        List<String> given = Arguments.list(arguments);
        if (given.size() != 2) {
            return ctl.usageError("Provide a name and a single member peerURL");
        }
        return ctl.runClusterCommand(session -> {
            String name = given.getFirst();
            List<URI> urls = PeerUrls.parse(List.of(given.getLast()));
            Member added = session.send(client -> client.membership().add(urls)).value();
            PrintStream out = ctl.console().out();
            out.println("Added member named " + name + " with ID " + added.id() + " to cluster");
            List<Member> members = session.send(client -> client.members()).value();
            out.println();
            out.println("ETCD_NAME=" + GoFormat.quoted(name));
            out.println("ETCD_INITIAL_CLUSTER=" + GoFormat.quoted(initialCluster(members, added, name)));
            out.println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
            return CtlExitCode.OK;
        });
    }

    @Command(name = "update", description = "Update the peer URLs of a member.")
    int update(
            @Parameters(
                            paramLabel = "ID PEERURL[,PEERURL]",
                            hideParamSyntax = true,
                            arity = "0..*",
                            description = "The member's ID from 'member list', and its new peer URLs.")
                    @Nullable
                    List<String> arguments)
            throws InterruptedException {
        List<String> given = Arguments.list(arguments);
        if (given.size() != 2) {
            return ctl.usageError(
                    "Provide an ID and a list of comma separated peerURL (0xabcd http://example.com,http://example1.com)");
        }
        return ctl.runClusterCommand(session -> {
            String id = given.getFirst();
            List<URI> urls = PeerUrls.parse(Arrays.asList(given.getLast().split(",", -1)));
            session.send(client -> client.membership().update(id, urls));
            ctl.console().out().println("Updated member with ID " + id + " in cluster");
            return CtlExitCode.OK;
        });
    }

    @Command(name = "remove", description = "Remove a member, which then exits.")
    int remove(
            @Parameters(
                            paramLabel = "ID",
                            hideParamSyntax = true,
                            arity = "0..*",
                            description = "The member's ID from 'member list'.")
                    @Nullable
                    List<String> arguments)
            throws InterruptedException {
        List<String> given = Arguments.list(arguments);
        if (given.size() != 1) {
            return ctl.usageError("Provide a single member ID");
        }
        String id = given.getFirst();
        return ctl.runClusterCommand(session -> {
            List<Member> members = session.send(client -> client.members()).value();
            if (members.stream().noneMatch(member -> member.id().equals(id))) {
                return unknown(id, members);
            }
            try {
                session.send(client -> client.membership().remove(id));
            } catch (EtcdException e) {
                ctl.console()
                        .err()
                        .println("Received an error trying to remove member " + id + ": " + CtlErrors.summary(e));
                ctl.console().err().print(CtlErrors.advice(e));
                return CtlExitCode.FAILED;
            }
            ctl.console().out().println("Removed member " + id + " from cluster");
            return CtlExitCode.OK;
        });
    }

    private int unknown(String id, List<Member> members) {
        PrintStream err = ctl.console().err();
        for (Member member : members) {
            if (member.name().equals(id)) {
                err.println("Found a member named " + id + "; if this is correct, please use its ID, eg:");
                err.println("\te3fx ctl member remove " + member.id());
            }
        }
        return ctl.fail("Couldn't find a member in the cluster with an ID of " + id + ".");
    }

    private static String initialCluster(List<Member> members, Member added, String name) {
        List<String> urls = new ArrayList<>();
        for (Member member : members) {
            String shown = member.id().equals(added.id()) ? name : member.name();
            member.peerUrls().forEach(url -> urls.add(shown + "=" + url));
        }
        return String.join(",", urls);
    }

    static String line(Member member, boolean isLeader) {
        if (member.isUnstarted()) {
            return member.id() + "[unstarted]: peerURLs=" + urls(member.peerUrls());
        }
        return member.id()
                + ": name="
                + member.name()
                + " peerURLs="
                + urls(member.peerUrls())
                + " clientURLs="
                + urls(member.clientUrls())
                + " isLeader="
                + isLeader;
    }

    private static String urls(List<URI> urls) {
        return urls.stream().map(URI::toString).collect(Collectors.joining(","));
    }
}
