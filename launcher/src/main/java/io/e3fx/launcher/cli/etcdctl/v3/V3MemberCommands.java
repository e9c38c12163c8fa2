package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.OwnUrls;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.etcdctl.v3.V3Connection.Target;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.Member;
import io.e3fx.messages.MemberAddRequest;
import io.e3fx.messages.MemberAddResponse;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.MemberPromoteRequest;
import io.e3fx.messages.MemberPromoteResponse;
import io.e3fx.messages.MemberRemoveRequest;
import io.e3fx.messages.MemberRemoveResponse;
import io.e3fx.messages.MemberUpdateRequest;
import io.e3fx.messages.MemberUpdateResponse;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.MoveLeaderResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.text.Durations;
import io.e3fx.text.GoFormat;
import io.e3fx.text.Sizes;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code member}, {@code endpoint} and {@code move-leader}: the members and their state. */
final class V3MemberCommands {
    private static final String NO_UNIX_SOCKETS = "Unix sockets are not supported";

    private static final String NO_ID = "member ID is not provided";

    private record EndpointStatus(String endpoint, StatusResponse status) {
        JsonObject toJson() {
            return JsonObject.EMPTY.with("Endpoint", endpoint).with("Status", V3Output.toJson(status));
        }
    }

    private V3MemberCommands() {}

    static void list(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        MemberListResponse response = session.send(V3Method.MEMBERS, MemberListRequest.newBuilder());
        List<Member> members = response.getMembersList();
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE, TABLE ->
                output.rows(
                        List.of("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"),
                        members.stream().map(V3MemberCommands::row).toList());
            case FIELDS -> {
                output.header(response.getHeader());
                for (Member member : members) {
                    output.field("ID", Long.toUnsignedString(member.getID()));
                    output.textField("Name", member.getName());
                    member.getPeerURLsList().forEach(url -> output.textField("PeerURL", url));
                    member.getClientURLsList().forEach(url -> output.textField("ClientURL", url));
                    output.field("IsLearner", member.getIsLearner());
                    output.line("");
                }
            }
            case JSON -> output.json(response);
        }
    }

    private static List<String> row(Member member) {
        return List.of(
                hex(member.getID()),
                member.getName().isEmpty() ? "unstarted" : "started",
                member.getName(),
                String.join(",", member.getPeerURLsList()),
                String.join(",", member.getClientURLsList()),
                Boolean.toString(member.getIsLearner()));
    }

    static void add(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words = session.arguments().positionals();
        if (words.isEmpty()) {
            throw V3CommandException.badArguments("member name not provided");
        }
        if (words.size() > 1) {
            StringBuilder problem = new StringBuilder("too many arguments");
            words.stream()
                    .filter(word -> word.toLowerCase(Locale.ROOT).startsWith("http"))
                    .forEach(
                            url -> problem.append(", did you mean --peer-urls=").append(url));
            throw V3CommandException.badArguments(problem.toString());
        }
        String name = words.getFirst();
        MemberAddResponse response = session.send(
                V3Method.MEMBER_ADD,
                MemberAddRequest.newBuilder()
                        .addAllPeerURLs(peerUrls(session))
                        .setIsLearner(session.arguments().isEnabled(V3Flag.LEARNER)));
        long id = response.getMember().getID();
        V3Output output = session.output();
        output.printResultWithoutFields(response, changeMessage(id, "added to", response.getHeader()));
        if (output.isSimple()) {
            List<String> cluster = new ArrayList<>();
            for (Member member : response.getMembersList()) {
                String shown = member.getID() == id ? name : member.getName();
                member.getPeerURLsList().forEach(url -> cluster.add(shown + "=" + url));
            }
            output.line("");
            printVariable(output, "ETCD_NAME", name);
            printVariable(output, "ETCD_INITIAL_CLUSTER", String.join(",", cluster));
            printVariable(
                    output,
                    "ETCD_INITIAL_ADVERTISE_PEER_URLS",
                    session.arguments().text(V3Flag.PEER_URLS));
            printVariable(output, "ETCD_INITIAL_CLUSTER_STATE", "existing");
        }
    }

    private static void printVariable(V3Output output, String name, String value) {
        output.line(name + "=" + GoFormat.quoted(value));
    }

    static void remove(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        long id = id(session);
        MemberRemoveResponse response = session.send(
                V3Method.MEMBER_REMOVE, MemberRemoveRequest.newBuilder().setID(id));
        session.output().printResultWithoutFields(response, changeMessage(id, "removed from", response.getHeader()));
    }

    static void update(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        long id = id(session);
        MemberUpdateResponse response = session.send(
                V3Method.MEMBER_UPDATE,
                MemberUpdateRequest.newBuilder().setID(id).addAllPeerURLs(peerUrls(session)));
        session.output().printResultWithoutFields(response, changeMessage(id, "updated in", response.getHeader()));
    }

    static void promote(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        long id = id(session);
        MemberPromoteResponse response = session.send(
                V3Method.MEMBER_PROMOTE, MemberPromoteRequest.newBuilder().setID(id));
        session.output().printResultWithoutFields(response, changeMessage(id, "promoted in", response.getHeader()));
    }

    private static String changeMessage(long id, String how, ResponseHeader header) {
        return String.format("Member %16x %s cluster %16x", id, how, header.getClusterId());
    }

    private static List<String> peerUrls(V3Session session) throws V3CommandException {
        String urls = session.arguments().text(V3Flag.PEER_URLS);
        if (urls.isEmpty()) {
            throw V3CommandException.badArguments("member peer urls not provided");
        }
        return Arrays.asList(urls.split(","));
    }

    private static long id(V3Session session) throws V3CommandException {
        String id = session.arguments().positional(NO_ID);
        try {
            return Long.parseUnsignedLong(id, 16);
        } catch (NumberFormatException _) {
            throw V3CommandException.badArguments(
                    "bad member ID arg (" + V3LeaseCommands.syntaxError("ParseUint", id) + "), expecting ID in Hex");
        }
    }

    private static String hex(long id) {
        return Long.toHexString(id);
    }

    /** Like {@link #endpoints}, for an action. A member that shares its URL is reached at its own, if that is configured. */
    static List<Target> actionTargets(V3Session session)
            throws EtcdException, V3CommandException, InterruptedException {
        List<Target> all = endpoints(session);
        if (session.embeddedConnection().isPresent() || all.stream().noneMatch(one -> isShared(one, all))) {
            return all;
        }
        Map<Optional<String>, Target> own = new HashMap<>();
        for (String url : session.endpoints()) {
            try {
                ResponseHeader header = session.sendTo(new Target(url), V3Method.STATUS, StatusRequest.newBuilder())
                        .getHeader();
                Optional<String> id = Optional.of(hex(header.getMemberId()));
                own.merge(id, new Target(url, id), (first, next) -> isShared(first, all) ? next : first);
            } catch (EtcdException _) {
                // Its member, if any, is tried at the shared URL.
            }
        }
        return all.stream()
                .map(one -> isShared(one, all) ? own.getOrDefault(one.memberId(), one) : one)
                .toList();
    }

    private static boolean isShared(Target one, List<Target> all) {
        return all.stream()
                        .filter(other -> authority(other).equals(authority(one)))
                        .count()
                > 1;
    }

    private static String authority(Target target) {
        return target.url().replaceFirst("^\\w+://", "");
    }

    /** Returns the configured endpoints or, if {@code --cluster} is given, the client URLs of all members. */
    private static List<Target> endpoints(V3Session session)
            throws EtcdException, V3CommandException, InterruptedException {
        if (session.embeddedConnection().isPresent()) {
            return session.embeddedConnection()
                    .get()
                    .endpoints(session.arguments().isEnabled(V3Flag.CLUSTER));
        }
        if (!session.arguments().isEnabled(V3Flag.CLUSTER)) {
            return session.endpoints().stream().map(Target::new).toList();
        }
        return session.send(V3Method.MEMBERS, MemberListRequest.newBuilder()).getMembersList().stream()
                .flatMap(member -> clientUrls(member.getClientURLsList()).stream()
                        .map(url -> new Target(url, Optional.of(hex(member.getID())))))
                .toList();
    }

    /** Like {@link #endpoints}, for a report about URLs. It identifies only the members that share theirs. */
    private static List<Target> reportedEndpoints(V3Session session)
            throws EtcdException, V3CommandException, InterruptedException {
        List<Target> all = endpoints(session);
        if (session.embeddedConnection().isEmpty() && all.stream().anyMatch(one -> isAmbiguous(one, all))) {
            return ownEndpoints(session);
        }
        List<Target> reported = new ArrayList<>();
        for (Target one : all) {
            boolean isIdentified = one.memberId().isPresent() && isShared(one, all) && isSelectable(one, session);
            reported.add(isIdentified ? one : new Target(one.url()));
        }
        return reported;
    }

    /** Whether several members advertise this loopback or wildcard URL, by which each means its own machine. */
    private static boolean isAmbiguous(Target one, List<Target> all) {
        if (one.memberId().isEmpty() || !isShared(one, all)) {
            return false;
        }
        return Hosts.isRelative(authority(one).replaceFirst(":\\d+$", ""));
    }

    /** Returns the URLs that lead to one member each. Omits a member that has none, with a warning. */
    private static List<Target> ownEndpoints(V3Session session)
            throws EtcdException, V3CommandException, InterruptedException {
        V3Client client = session.client();
        var members = client.members().value();
        OwnUrls ownUrls =
                OwnUrls.find(members, client, client.endpoints(), client.calls().scheduler());
        List<Target> targets = new ArrayList<>();
        // Stopped members have the same candidates.
        Set<String> listed = new HashSet<>();
        for (var member : members) {
            Optional<String> id = Optional.of(member.id());
            List<String> urls =
                    ownUrls.urlsOf(member).stream().map(URI::toString).toList();
            clientUrls(urls).forEach(url -> {
                if (listed.add(url)) {
                    targets.add(new Target(url, id));
                }
            });
            if (ownUrls.isUnchecked(member)) {
                session.console().err().println("Member " + member.id() + " is not checked: " + OwnUrls.ADVICE);
            }
        }
        return targets;
    }

    /** Warns if a load balancer does not lead to the member. That is no evidence that the member is down. */
    private static boolean isSelectable(Target member, V3Session session)
            throws V3CommandException, InterruptedException {
        try {
            session.sendTo(member, V3Method.STATUS, StatusRequest.newBuilder());
        } catch (EtcdException e) {
            String problem = V3Session.problem(e);
            if (e.is(FailureCause.OTHER_MEMBER) || e.is(FailureCause.PER_REQUEST_PROXY)) {
                session.console()
                        .err()
                        .println("Member " + member.memberId().orElseThrow()
                                + " is not checked, and its result is that of any member at its URL (" + problem + ")");
                return false;
            }
        }
        return true;
    }

    /**
     * Returns a member's advertised URLs, minus the unsupported Unix socket URLs. If that would leave none, returns all
     * of them, so that the member is reported as unhealthy instead of being skipped.
     */
    static List<String> clientUrls(List<String> advertised) {
        List<String> supported =
                advertised.stream().filter(url -> !isUnixSocket(url)).toList();
        return supported.isEmpty() ? advertised : supported;
    }

    private static boolean isUnixSocket(String url) {
        return url.startsWith("unix:") || url.startsWith("unixs:");
    }

    static void health(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Output output = session.output();
        List<JsonObject> all = new ArrayList<>();
        for (Target endpoint : reportedEndpoints(session)) {
            all.add(health(endpoint, session));
        }
        switch (output.format()) {
            case SIMPLE -> all.forEach(one -> session.console().err().println(message(one)));
            case TABLE ->
                output.rows(
                        List.of("endpoint", "health", "took", "error"),
                        all.stream()
                                .map(one -> List.of(
                                        one.text("endpoint"),
                                        Boolean.toString(one.isTrue("health")),
                                        one.text("took"),
                                        one.text("error")))
                                .toList());
            case JSON -> output.json(all);
            case FIELDS -> {
                for (JsonObject one : all) {
                    output.textField("Endpoint", one.text("endpoint"));
                    output.field("Health", one.isTrue("health"));
                    output.field("Took", one.text("took"));
                    output.field("Error", one.text("error"));
                    output.line("");
                }
            }
        }
        if (!all.stream().allMatch(one -> one.isTrue("health"))) {
            throw new V3CommandException("unhealthy cluster");
        }
    }

    /** Checks health with a linearizable read. "Permission denied" counts as healthy, an active alarm as unhealthy. */
    private static JsonObject health(Target endpoint, V3Session session)
            throws V3CommandException, InterruptedException {
        RangeRequest.Builder request = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health"));
        long startedAt = System.nanoTime();
        String problem = isUnixSocket(endpoint.url()) ? NO_UNIX_SOCKETS : "";
        try {
            if (problem.isEmpty()) {
                session.sendTo(endpoint, V3Method.RANGE, request);
            }
        } catch (EtcdException e) {
            problem = e.is(FailureCause.PERMISSION_DENIED) ? "" : V3Session.problem(e);
        }
        Duration took = Duration.ofNanos(System.nanoTime() - startedAt);
        if (problem.isEmpty()) {
            problem = alarmProblem(endpoint, session);
        }
        JsonObject health = JsonObject.EMPTY
                .with("endpoint", endpoint.url())
                .with("health", problem.isEmpty())
                .with("took", Durations.format(took));
        return problem.isEmpty() ? health : health.with("error", problem);
    }

    /** Lists the active alarms, or returns an empty string. As in etcdctl, a space follows each name. */
    private static String alarmProblem(Target endpoint, V3Session session)
            throws V3CommandException, InterruptedException {
        try {
            String names =
                    session
                            .sendTo(endpoint, V3Method.ALARM.asRead(), AlarmRequest.newBuilder())
                            .getAlarmsList()
                            .stream()
                            .map(alarm -> alarm.getAlarm().name() + " ")
                            .collect(Collectors.joining());
            return names.isEmpty() ? "" : "Active Alarm(s): " + names;
        } catch (EtcdException _) {
            return "Unable to fetch the alarm list";
        }
    }

    private static String message(JsonObject health) {
        return health.isTrue("health")
                ? health.text("endpoint")
                        + " is healthy: successfully committed proposal: took = "
                        + health.text("took")
                : health.text("endpoint") + " is unhealthy: failed to commit proposal: " + health.text("error");
    }

    private static void statusFailed(Target endpoint, String problem, V3Session session) {
        session.console().err().println("Failed to get the status of endpoint " + endpoint + " (" + problem + ")");
    }

    static void status(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<EndpointStatus> all = new ArrayList<>();
        List<Target> endpoints = reportedEndpoints(session);
        for (Target endpoint : endpoints) {
            if (isUnixSocket(endpoint.url())) {
                statusFailed(endpoint, NO_UNIX_SOCKETS, session);
                continue;
            }
            try {
                StatusResponse status = session.sendTo(endpoint, V3Method.STATUS, StatusRequest.newBuilder());
                all.add(new EndpointStatus(endpoint.url(), status));
            } catch (EtcdException e) {
                statusFailed(endpoint, V3Session.problem(e), session);
            }
        }
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE, TABLE ->
                output.rows(
                        List.of(
                                "endpoint",
                                "ID",
                                "version",
                                "db size",
                                "is leader",
                                "is learner",
                                "raft term",
                                "raft index",
                                "raft applied index",
                                "errors"),
                        all.stream().map(V3MemberCommands::statusRow).toList());
            case FIELDS -> all.forEach(one -> statusFields(one, output));
            case JSON -> output.json(all.stream().map(EndpointStatus::toJson).toList());
        }
        if (all.size() < endpoints.size()) {
            throw new V3CommandException("");
        }
    }

    private static List<String> statusRow(EndpointStatus one) {
        StatusResponse status = one.status();
        long id = status.getHeader().getMemberId();
        return List.of(
                one.endpoint(),
                hex(id),
                status.getVersion(),
                Sizes.decimalText(status.getDbSize()),
                Boolean.toString(status.getLeader() == id),
                Boolean.toString(status.getIsLearner()),
                Long.toString(status.getRaftTerm()),
                Long.toString(status.getRaftIndex()),
                Long.toString(status.getRaftAppliedIndex()),
                String.join(", ", status.getErrorsList()));
    }

    private static void statusFields(EndpointStatus one, V3Output output) {
        StatusResponse status = one.status();
        output.header(status.getHeader());
        output.textField("Version", status.getVersion());
        output.field("DBSize", status.getDbSize());
        output.field("Leader", Long.toUnsignedString(status.getLeader()));
        output.field("IsLearner", status.getIsLearner());
        output.field("RaftIndex", status.getRaftIndex());
        output.field("RaftTerm", status.getRaftTerm());
        output.field("RaftAppliedIndex", status.getRaftAppliedIndex());
        output.field("Errors", "[" + String.join(" ", status.getErrorsList()) + "]");
        output.textField("Endpoint", one.endpoint());
        output.line("");
    }

    static void moveLeader(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String target = session.arguments().positional("move-leader command needs 1 argument");
        long id;
        try {
            id = Long.parseUnsignedLong(target, 16);
        } catch (NumberFormatException _) {
            throw V3CommandException.badArguments(V3LeaseCommands.syntaxError("ParseUint", target));
        }
        for (String endpoint : session.endpoints()) {
            StatusResponse status = session.sendTo(new Target(endpoint), V3Method.STATUS, StatusRequest.newBuilder());
            long leader = status.getLeader();
            if (leader == status.getHeader().getMemberId()) {
                MoveLeaderResponse response = session.sendTo(
                        new Target(endpoint, Optional.of(hex(leader))),
                        V3Method.MOVE_LEADER,
                        MoveLeaderRequest.newBuilder().setTargetID(id));
                session.output()
                        .printResultWithoutFields(
                                response, "Leadership transferred from " + hex(leader) + " to " + hex(id));
                return;
            }
        }
        throw V3CommandException.badArguments(
                "no leader endpoint given at [" + String.join(" ", session.endpoints()) + "]");
    }
}
