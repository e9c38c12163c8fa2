package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.http.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** {@code member}, {@code endpoint} and {@code move-leader}: the members and their state. */
final class V3MemberCommands {

    private static final String NO_ID = "member ID is not provided";

    private V3MemberCommands() {}

    static void list(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        JsonObject answer = session.ask("cluster/member/list", JsonObject.EMPTY);
        List<JsonObject> members = answer.objects("members");
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE, TABLE ->
                output.rows(
                        List.of("ID", "Status", "Name", "Peer Addrs", "Client Addrs", "Is Learner"),
                        members.stream().map(V3MemberCommands::row).toList());
            case FIELDS -> {
                output.header(answer);
                for (JsonObject member : members) {
                    output.field("ID", Long.toUnsignedString(member.number("ID")));
                    output.textField("Name", member.text("name"));
                    member.texts("peerURLs").forEach(url -> output.textField("PeerURL", url));
                    member.texts("clientURLs").forEach(url -> output.textField("ClientURL", url));
                    output.field("IsLearner", member.is("isLearner"));
                    output.line("");
                }
            }
            case JSON -> output.json(answer);
        }
    }

    private static List<String> row(JsonObject member) {
        return List.of(
                shown(member.number("ID")),
                member.text("name").isEmpty() ? "unstarted" : "started",
                member.text("name"),
                String.join(",", member.texts("peerURLs")),
                String.join(",", member.texts("clientURLs")),
                Boolean.toString(member.is("isLearner")));
    }

    static void add(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<String> words = session.arguments().words();
        if (words.isEmpty()) {
            throw V3CommandException.arguments("member name not provided");
        }
        if (words.size() > 1) {
            StringBuilder problem = new StringBuilder("too many arguments");
            words.stream()
                    .filter(word -> word.toLowerCase(Locale.ROOT).startsWith("http"))
                    .forEach(
                            url -> problem.append(", did you mean --peer-urls=").append(url));
            throw V3CommandException.arguments(problem.toString());
        }
        String name = words.getFirst();
        JsonObject request = JsonObject.EMPTY.with("peerURLs", peerUrls(session));
        JsonObject answer = session.ask(
                "cluster/member/add",
                session.arguments().is(V3Flag.LEARNER) ? request.with("isLearner", true) : request);
        long id = answer.object("member").number("ID");
        V3Output output = session.output();
        output.doneWithoutFields(answer, changed(id, "added to", answer));
        if (output.isSimple()) {
            List<String> cluster = new ArrayList<>();
            for (JsonObject member : answer.objects("members")) {
                String shown = member.number("ID") == id ? name : member.text("name");
                member.texts("peerURLs").forEach(url -> cluster.add(shown + "=" + url));
            }
            output.line("");
            variable(output, "ETCD_NAME", name);
            variable(output, "ETCD_INITIAL_CLUSTER", String.join(",", cluster));
            variable(
                    output,
                    "ETCD_INITIAL_ADVERTISE_PEER_URLS",
                    session.arguments().text(V3Flag.PEER_URLS));
            variable(output, "ETCD_INITIAL_CLUSTER_STATE", "existing");
        }
    }

    private static void variable(V3Output output, String name, String value) {
        output.line(name + "=" + GoStrings.quoted(JsonObject.utf8(value)));
    }

    static void remove(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        long id = id(session);
        JsonObject answer = session.ask("cluster/member/remove", JsonObject.EMPTY.with("ID", unsigned(id)));
        session.output().doneWithoutFields(answer, changed(id, "removed from", answer));
    }

    static void update(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        long id = id(session);
        JsonObject answer = session.ask(
                "cluster/member/update",
                JsonObject.EMPTY.with("ID", unsigned(id)).with("peerURLs", peerUrls(session)));
        session.output().doneWithoutFields(answer, changed(id, "updated in", answer));
    }

    static void promote(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        long id = id(session);
        JsonObject answer = session.ask("cluster/member/promote", JsonObject.EMPTY.with("ID", unsigned(id)));
        session.output().doneWithoutFields(answer, changed(id, "promoted in", answer));
    }

    private static String changed(long id, String how, JsonObject answer) {
        return String.format(
                "Member %16x %s cluster %16x", id, how, answer.object("header").number("cluster_id"));
    }

    private static List<String> peerUrls(V3Session session) throws V3CommandException {
        String urls = session.arguments().text(V3Flag.PEER_URLS);
        if (urls.isEmpty()) {
            throw V3CommandException.arguments("member peer urls not provided");
        }
        return Arrays.asList(urls.split(","));
    }

    private static long id(V3Session session) throws V3CommandException {
        String id = session.arguments().words(1, NO_ID).getFirst();
        try {
            return Long.parseUnsignedLong(id, 16);
        } catch (NumberFormatException _) {
            throw V3CommandException.arguments(
                    "bad member ID arg (" + V3LeaseCommands.syntax("ParseUint", id) + "), expecting ID in Hex");
        }
    }

    /** A number that the gateway takes whole. */
    private static String unsigned(long id) {
        return Long.toUnsignedString(id);
    }

    private static String shown(long id) {
        return Long.toHexString(id);
    }

    /** The given endpoints, or the client URLs of all members. */
    private static List<String> endpoints(V3Session session)
            throws EtcdException, V3CommandException, InterruptedException {
        if (!session.arguments().is(V3Flag.CLUSTER)) {
            return session.endpoints();
        }
        return session.ask("cluster/member/list", JsonObject.EMPTY).objects("members").stream()
                .flatMap(member -> member.texts("clientURLs").stream())
                .toList();
    }

    static void health(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Output output = session.output();
        List<JsonObject> all = new ArrayList<>();
        for (String endpoint : endpoints(session)) {
            all.add(health(endpoint, session));
        }
        switch (output.format()) {
            case SIMPLE -> all.forEach(one -> session.console().err().println(sentence(one)));
            case TABLE ->
                output.rows(
                        List.of("endpoint", "health", "took", "error"),
                        all.stream()
                                .map(one -> List.of(
                                        one.text("endpoint"),
                                        Boolean.toString(one.is("health")),
                                        one.text("took"),
                                        one.text("error")))
                                .toList());
            case JSON -> output.json(all);
            case FIELDS -> {
                for (JsonObject one : all) {
                    output.textField("Endpoint", one.text("endpoint"));
                    output.field("Health", one.is("health"));
                    output.field("Took", one.text("took"));
                    output.field("Error", one.text("error"));
                    output.line("");
                }
            }
        }
        if (!all.stream().allMatch(one -> one.is("health"))) {
            throw new V3CommandException(V3CommandException.FAILED, "unhealthy cluster");
        }
    }

    /** Reads a key through consensus; that the user may not read it is an answer, too. */
    private static JsonObject health(String endpoint, V3Session session)
            throws V3CommandException, InterruptedException {
        JsonObject question = JsonObject.EMPTY.withBytes("key", JsonObject.utf8("health"));
        long began = System.nanoTime();
        String problem = "";
        try {
            session.askAt(endpoint, "kv/range", question);
        } catch (RefusedException e) {
            problem = V3Session.problem(e);
            problem = problem.equals("etcdserver: permission denied") ? "" : problem;
        } catch (EtcdException e) {
            problem = V3Session.problem(e);
        }
        JsonObject health = JsonObject.EMPTY
                .with("endpoint", endpoint)
                .with("health", problem.isEmpty())
                .with("took", GoStrings.time(Duration.ofNanos(System.nanoTime() - began)));
        return problem.isEmpty() ? health : health.with("error", problem);
    }

    private static String sentence(JsonObject health) {
        return health.is("health")
                ? health.text("endpoint")
                        + " is healthy: successfully committed proposal: took = "
                        + health.text("took")
                : health.text("endpoint") + " is unhealthy: failed to commit proposal: " + health.text("error");
    }

    static void status(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        List<JsonObject> all = new ArrayList<>();
        List<String> endpoints = endpoints(session);
        for (String endpoint : endpoints) {
            try {
                JsonObject status = session.askAt(endpoint, "maintenance/status", JsonObject.EMPTY);
                all.add(JsonObject.EMPTY.with("Endpoint", endpoint).with("Status", status));
            } catch (EtcdException e) {
                session.console()
                        .err()
                        .println(
                                "Failed to get the status of endpoint " + endpoint + " (" + V3Session.problem(e) + ")");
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
            case JSON -> output.json(all);
        }
        if (all.size() < endpoints.size()) {
            throw new V3CommandException(V3CommandException.FAILED, "");
        }
    }

    private static List<String> statusRow(JsonObject one) {
        JsonObject status = one.object("Status");
        long id = status.object("header").number("member_id");
        return List.of(
                one.text("Endpoint"),
                shown(id),
                status.text("version"),
                GoStrings.size(status.number("dbSize")),
                Boolean.toString(status.number("leader") == id),
                Boolean.toString(status.is("isLearner")),
                Long.toString(status.number("raftTerm")),
                Long.toString(status.number("raftIndex")),
                Long.toString(status.number("raftAppliedIndex")),
                String.join(", ", status.texts("errors")));
    }

    private static void statusFields(JsonObject one, V3Output output) {
        JsonObject status = one.object("Status");
        output.header(status);
        output.textField("Version", status.text("version"));
        output.field("DBSize", status.number("dbSize"));
        output.field("Leader", Long.toUnsignedString(status.number("leader")));
        output.field("IsLearner", status.is("isLearner"));
        output.field("RaftIndex", status.number("raftIndex"));
        output.field("RaftTerm", status.number("raftTerm"));
        output.field("RaftAppliedIndex", status.number("raftAppliedIndex"));
        output.field("Errors", "[" + String.join(" ", status.texts("errors")) + "]");
        output.textField("Endpoint", one.text("Endpoint"));
        output.line("");
    }

    static void moveLeader(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        String target = session.arguments()
                .words(1, "move-leader command needs 1 argument")
                .getFirst();
        long id;
        try {
            id = Long.parseUnsignedLong(target, 16);
        } catch (NumberFormatException _) {
            throw V3CommandException.arguments(V3LeaseCommands.syntax("ParseUint", target));
        }
        for (String endpoint : session.endpoints()) {
            JsonObject status = session.askAt(endpoint, "maintenance/status", JsonObject.EMPTY);
            long leader = status.number("leader");
            if (leader == status.object("header").number("member_id")) {
                JsonObject answer = session.askAt(
                        endpoint, "maintenance/transfer-leadership", JsonObject.EMPTY.with("targetID", unsigned(id)));
                session.output()
                        .doneWithoutFields(answer, "Leadership transferred from " + shown(leader) + " to " + shown(id));
                return;
            }
        }
        throw V3CommandException.arguments(
                "no leader endpoint given at [" + String.join(" ", session.endpoints()) + "]");
    }
}
