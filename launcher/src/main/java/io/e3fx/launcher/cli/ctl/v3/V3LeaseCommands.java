package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.http.GatewayStream;
import io.e3fx.launcher.client.http.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** {@code lease}: grants, renews, shows and revokes leases. */
final class V3LeaseCommands {

    private static final String NOT_FOUND = "etcdserver: requested lease not found";
    private static final String BAD_ID = "bad lease ID arg (%s), expecting ID in Hex";

    private V3LeaseCommands() {}

    /**
     * Reads a lease's ID.
     *
     * @param problem the sentence when it is none, with a place for the reason
     */
    static long id(String text, String problem) throws V3CommandException {
        try {
            return Long.parseLong(text, 16);
        } catch (NumberFormatException _) {
            throw V3CommandException.arguments(String.format(problem, syntax("ParseInt", text)));
        }
    }

    static String syntax(String function, String text) {
        return "strconv." + function + ": parsing \"" + text + "\": invalid syntax";
    }

    static void grant(V3Session session) throws V3CommandException, InterruptedException {
        String ttl = session.arguments()
                .words(1, "lease grant command needs TTL argument")
                .getFirst();
        if (!ttl.matches("-?[0-9]{1,18}")) {
            throw V3CommandException.arguments("bad TTL (" + syntax("ParseInt", ttl) + ")");
        }
        JsonObject answer;
        try {
            answer = session.ask("lease/grant", JsonObject.EMPTY.with("TTL", ttl));
        } catch (EtcdException e) {
            throw new V3CommandException(
                    V3CommandException.FAILED, "failed to grant lease (" + V3Session.problem(e) + ")");
        }
        show(
                session,
                answer,
                "lease " + shown(answer) + " granted with TTL(" + answer.number("TTL") + "s)",
                flat(answer)
                        .with("ID", answer.number("ID"))
                        .with("TTL", answer.number("TTL"))
                        .with("Error", ""));
    }

    static void revoke(V3Session session) throws V3CommandException, InterruptedException {
        long id = id(session, "lease revoke command needs 1 argument");
        try {
            JsonObject answer = session.ask("lease/revoke", JsonObject.EMPTY.with("ID", id));
            session.output().done(answer, "lease " + shown(id) + " revoked");
        } catch (EtcdException e) {
            throw new V3CommandException(
                    V3CommandException.FAILED, "failed to revoke lease (" + V3Session.problem(e) + ")");
        }
    }

    static void timeToLive(V3Session session) throws V3CommandException, InterruptedException {
        long id = id(session, "lease timetolive command needs lease ID as argument");
        boolean hasKeys = session.arguments().is(V3Flag.KEYS);
        JsonObject answer =
                ask(session, "lease/timetolive", JsonObject.EMPTY.with("ID", id).with("keys", hasKeys));
        long ttl = answer.number("TTL");
        long granted = answer.number("grantedTTL");
        List<String> keys = answer.texts("keys");
        String sentence = "lease "
                + shown(id)
                + " granted with TTL("
                + granted
                + "s), remaining("
                + ttl
                + "s)"
                + (hasKeys
                        ? keys.stream()
                                .map(V3LeaseCommands::text)
                                .collect(Collectors.joining(" ", ", attached keys([", "])"))
                        : "");
        show(
                session,
                answer,
                ttl < 0 && granted == 0 ? "lease " + shown(id) + " already expired" : sentence,
                flat(answer)
                        .with("id", id)
                        .with("ttl", ttl)
                        .with("granted-ttl", granted)
                        .with("keys", keys.isEmpty() ? JsonObject.NULL : keys));
        if (session.output().format() == V3Output.Format.FIELDS) {
            session.output().field("GrantedTTL", granted);
            keys.forEach(key -> session.output().textField("Key", text(key)));
        }
    }

    static void list(V3Session session) throws V3CommandException, InterruptedException {
        JsonObject answer = ask(session, "lease/leases", JsonObject.EMPTY);
        List<Long> ids = answer.objects("leases").stream()
                .map(lease -> lease.number("ID"))
                .toList();
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> {
                output.line("found " + ids.size() + " leases");
                ids.forEach(id -> output.line(shown(id)));
            }
            case FIELDS -> {
                output.header(answer);
                ids.forEach(id -> output.field("ID", id));
            }
            case JSON ->
                output.json(flat(answer)
                        .with(
                                "leases",
                                ids.stream()
                                        .map(id -> JsonObject.EMPTY.with("id", id))
                                        .toList()));
            case TABLE -> throw output.unsupported();
        }
    }

    /** Renews it when a third of its time is over, until it is gone. */
    static void keepAlive(V3Session session) throws V3CommandException, InterruptedException {
        long id = id(session, "lease keep-alive command needs lease ID as argument");
        boolean isOnce = session.arguments().is(V3Flag.ONCE);
        while (true) {
            JsonObject answer = renewed(session, id);
            long ttl = answer.number("TTL");
            if (ttl <= 0) {
                if (isOnce) {
                    throw new V3CommandException(V3CommandException.NO_CONNECTION, NOT_FOUND);
                }
                if (session.output().isSimple()) {
                    session.output().line("lease " + shown(id) + " expired or revoked.");
                }
                return;
            }
            show(
                    session,
                    answer,
                    "lease " + shown(id) + " keepalived with TTL(" + ttl + ")",
                    flat(answer).with("ID", id).with("TTL", ttl));
            if (isOnce) {
                return;
            }
            Thread.sleep(Duration.ofSeconds(ttl).dividedBy(3));
        }
    }

    private static JsonObject renewed(V3Session session, long id) throws V3CommandException, InterruptedException {
        try (GatewayStream stream = session.open("lease/keepalive", JsonObject.EMPTY.with("ID", id))) {
            return stream.next().orElse(JsonObject.EMPTY);
        } catch (EtcdException e) {
            throw new V3CommandException(V3CommandException.NO_CONNECTION, V3Session.problem(e));
        }
    }

    /** Prints an answer about one lease. */
    private static void show(V3Session session, JsonObject answer, String sentence, JsonObject json)
            throws V3CommandException {
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> output.line(sentence);
            case FIELDS -> {
                output.header(answer);
                output.field("ID", answer.number("ID"));
                output.field("TTL", answer.number("TTL"));
            }
            case JSON -> output.json(json);
            case TABLE -> throw output.unsupported();
        }
    }

    private static JsonObject ask(V3Session session, String method, JsonObject question)
            throws V3CommandException, InterruptedException {
        try {
            return session.ask(method, question);
        } catch (EtcdException e) {
            throw new V3CommandException(V3CommandException.NO_CONNECTION, V3Session.problem(e));
        }
    }

    private static long id(V3Session session, String problem) throws V3CommandException {
        return id(session.arguments().words(1, problem).getFirst(), BAD_ID);
    }

    /** The header's fields beside those of the answer, as etcdctl has them here. */
    private static JsonObject flat(JsonObject answer) {
        return answer.object("header");
    }

    private static String text(String base64) {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    private static String shown(JsonObject answer) {
        return shown(answer.number("ID"));
    }

    private static String shown(long id) {
        return HexFormat.of().toHexDigits(id);
    }
}
