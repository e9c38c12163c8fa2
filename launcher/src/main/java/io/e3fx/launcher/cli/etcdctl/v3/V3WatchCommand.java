package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.rpc.V3Stream;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import java.util.List;
import java.util.Optional;

/** {@code watch}: prints changes until Ctrl+C, failing over to another member if necessary. */
final class V3WatchCommand {

    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";

    private final KeyOutput output;
    private final V3Session session;

    /**
     * The request that creates the watch. Its start revision advances as events are printed, so sending it again
     * resumes the watch.
     */
    private final WatchCreateRequest.Builder request;

    private V3WatchCommand(V3Session session, WatchCreateRequest.Builder request) {
        this.session = session;
        this.output = KeyOutput.of(session);
        this.request = request;
    }

    static void run(V3Session session) throws EtcdException, V3CommandException, InterruptedException {
        V3Arguments arguments = session.arguments();
        if (arguments.parsed().originalArgs().contains("--")) {
            throw V3CommandException.badArguments("running a command for each event is not supported by e3fx");
        }
        List<String> words = arguments.positionals();
        if (words.isEmpty()) {
            throw V3CommandException.badArguments("bad number of arguments");
        }
        if (words.size() > 1 && arguments.isEnabled(V3Flag.PREFIX)) {
            throw V3CommandException.badArguments("`range_end` and `--prefix` are mutually exclusive");
        }
        V3Arguments.Range range = arguments.range(words);
        WatchCreateRequest.Builder request = WatchCreateRequest.newBuilder()
                .setKey(range.key())
                .setRangeEnd(range.end())
                .setStartRevision(arguments.number(V3Flag.REV))
                .setPrevKv(arguments.isEnabled(V3Flag.PREV_KV));
        new V3WatchCommand(session, request).follow();
    }

    /** Prints events, and resumes on the next member if the stream is lost. Fails if no member accepts the watch. */
    private void follow() throws EtcdException, V3CommandException, InterruptedException {
        while (true) {
            try (V3Stream<WatchResponse> stream =
                    session.open(V3Method.WATCH, WatchRequest.newBuilder().setCreateRequest(request))) {
                Optional<WatchResponse> response = Optional.of(stream.first());
                while (response.isPresent()) {
                    show(response.get());
                    if (session.console().isOutputClosed()) {
                        return;
                    }
                    response = next(stream);
                }
            }
        }
    }

    /**
     * Returns the next response, joining its fragments if it has any. Returns empty if the stream has ended or the
     * connection is lost.
     */
    private static Optional<WatchResponse> next(V3Stream<WatchResponse> stream)
            throws EtcdException, InterruptedException {
        WatchResponse.Builder whole = WatchResponse.newBuilder();
        try {
            for (Optional<WatchResponse> part = stream.next(); part.isPresent(); part = stream.next()) {
                whole.mergeFrom(part.get());
                if (!part.get().getFragment()) {
                    return Optional.of(whole.build());
                }
            }
            return Optional.empty();
        } catch (UnavailableException _) {
            return Optional.empty();
        }
    }

    private void show(WatchResponse response) throws V3CommandException {
        if (response.getCanceled()) {
            String reason = response.getCompactRevision() > 0 ? COMPACTED : response.getCancelReason();
            session.console().err().println("watch was canceled (" + reason + ")");
            output.events(response);
            throw new V3CommandException(V3CommandException.CANCELLED_BY_SERVER, "watch is canceled by the server");
        }
        if (response.getEventsCount() > 0) {
            output.events(response);
            // If the watch must be resumed, start after the last event. Starting from the header's revision could skip
            // events, because a watch that is catching up has not reached that revision yet.
            request.setStartRevision(response.getEventsList().getLast().getKv().getModRevision() + 1);
        } else if (request.getStartRevision() == 0) {
            request.setStartRevision(response.getHeader().getRevision() + 1);
        }
    }
}
