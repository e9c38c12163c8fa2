package io.e3fx.launcher.cli.ctl.v3;

import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.UnavailableException;
import io.e3fx.launcher.client.http.GatewayStream;
import io.e3fx.launcher.client.http.JsonObject;
import java.util.List;
import java.util.Optional;

/** {@code watch}: prints changes until Ctrl+C, whichever member goes. */
final class V3WatchCommand {

    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";

    private final KeyOutput output;
    private final V3Session session;
    private long nextRevision;

    private V3WatchCommand(V3Session session) {
        this.session = session;
        this.output = KeyOutput.of(session);
    }

    static void run(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Arguments arguments = session.arguments();
        if (arguments.parsed().originalArgs().contains("--")) {
            throw V3CommandException.arguments("running a command for each event is not supported here");
        }
        List<String> words = arguments.words();
        if (words.isEmpty()) {
            throw V3CommandException.arguments("bad number of arguments");
        }
        if (words.size() > 1 && arguments.is(V3Flag.PREFIX)) {
            throw V3CommandException.arguments("`range_end` and `--prefix` are mutually exclusive");
        }
        JsonObject range = arguments.range(words);
        V3WatchCommand watch = new V3WatchCommand(session);
        watch.nextRevision = arguments.number(V3Flag.REV);
        watch.follow(arguments.is(V3Flag.PREV_KV) ? range.with("prev_kv", true) : range);
    }

    private void follow(JsonObject range) throws EtcdException, V3CommandException, InterruptedException {
        while (true) {
            JsonObject request = range.with("start_revision", nextRevision);
            try (GatewayStream stream = session.open("watch", JsonObject.EMPTY.with("create_request", request))) {
                Optional<JsonObject> message = stream.next();
                while (message.isPresent()) {
                    show(message.get());
                    message = stream.next();
                }
            } catch (UnavailableException e) {
                // The next member goes on from there; if none answers, opening says so.
                if (nextRevision == 0) {
                    throw e;
                }
            }
        }
    }

    private void show(JsonObject message) throws V3CommandException {
        long revision = message.object("header").number("revision");
        if (message.is("created")) {
            nextRevision = nextRevision == 0 ? revision + 1 : nextRevision;
            return;
        }
        if (message.is("canceled")) {
            String reason = message.text("cancel_reason");
            boolean isCompacted = message.number("compact_revision") > 0;
            session.console().err().println("watch was canceled (" + (isCompacted ? COMPACTED : reason) + ")");
        }
        output.events(message);
        if (message.is("canceled")) {
            throw new V3CommandException(V3CommandException.ENDED_BY_MEMBER, "watch is canceled by the server");
        }
        nextRevision = Math.max(nextRevision, revision + 1);
    }
}
