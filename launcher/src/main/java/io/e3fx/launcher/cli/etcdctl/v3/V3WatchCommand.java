package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.range.ResumingWatch;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.os.NativeText;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import picocli.CommandLine.PicocliException;

/** {@code watch}: prints changes until Ctrl+C, failing over to another member if necessary. */
final class V3WatchCommand {

    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";

    private final KeyOutput output;
    private final V3Session session;

    private final ResumingWatch watch;

    private V3WatchCommand(V3Session session, WatchCreateRequest.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        this.session = session;
        this.output = KeyOutput.of(session);
        this.watch = session.watch(request);
    }

    /**
     * Runs the command.
     *
     * @param parser parses a line of {@code watch -i}
     */
    static void run(V3Session session, Function<List<String>, V3Arguments> parser)
            throws EtcdException, V3CommandException, IOException, InterruptedException {
        if (session.arguments().isEnabled(V3Flag.INTERACTIVE)) {
            session.requireTerminal("watch -i");
            runInteractively(session, parser);
        } else {
            of(session, session.arguments()).follow();
        }
    }

    /** Starts a watch for each {@code watch} line of standard input, until that ends. Each has its own thread. */
    private static void runInteractively(V3Session session, Function<List<String>, V3Arguments> parser)
            throws EtcdException, V3CommandException, IOException, InterruptedException {
        var _ = session.client();
        BufferedReader in = NativeText.lines(session.console().in());
        List<V3WatchCommand> watches = new ArrayList<>();
        ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("watch").daemon().factory());
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                List<String> words = V3TxnCommand.words(line);
                String invalid = "Invalid command " + line;
                if (words.isEmpty()) {
                    session.console().err().println("Invalid command: " + line + " (watch and progress supported)");
                } else if (words.getFirst().equals("progress")) {
                    watches.forEach(command -> command.watch.requestProgress());
                } else if (!words.getFirst().equals("watch")) {
                    session.console().err().println(invalid + " (only support watch)");
                } else if (words.size() < 2) {
                    session.console().err().println(invalid + " (command type or key is not provided)");
                } else {
                    watches.add(of(session, parse(parser, words)));
                    watches.getLast().start(threads);
                }
            }
        } finally {
            threads.shutdownNow();
        }
        throw new V3CommandException(V3CommandException.BAD_INPUT, "error reading watch request line: EOF");
    }

    private static V3Arguments parse(Function<List<String>, V3Arguments> parser, List<String> words)
            throws V3CommandException {
        try {
            return parser.apply(words);
        } catch (PicocliException e) {
            throw V3CommandException.badArguments(String.valueOf(e.getMessage()));
        }
    }

    private void start(Executor threads) {
        threads.execute(() -> {
            try {
                follow();
            } catch (EtcdException e) {
                session.console().err().println("watch was canceled (" + V3Session.problem(e) + ")");
            } catch (V3CommandException | InterruptedException _) {
                // The cancellation has been printed, or the command is exiting.
            }
        });
    }

    private static V3WatchCommand of(V3Session session, V3Arguments arguments)
            throws EtcdException, V3CommandException, InterruptedException {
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
                .setPrevKv(arguments.isEnabled(V3Flag.PREV_KV))
                .setProgressNotify(arguments.isEnabled(V3Flag.PROGRESS_NOTIFY));
        return new V3WatchCommand(session, request);
    }

    private void follow() throws EtcdException, V3CommandException, InterruptedException {
        try (watch) {
            while (!session.console().isOutputClosed()) {
                WatchResponse response = watch.next();
                synchronized (session) { // Keeps the lines of concurrent watches apart.
                    show(response);
                }
            }
        }
    }

    private void show(WatchResponse response) throws V3CommandException {
        if (response.getCanceled()) {
            String reason = response.getCompactRevision() > 0 ? COMPACTED : response.getCancelReason();
            session.console().err().println("watch was canceled (" + reason + ")");
            output.events(response);
            throw new V3CommandException(V3CommandException.CANCELLED_BY_SERVER, "watch is canceled by the server");
        }
        if (response.getEventsCount() == 0) {
            session.output().line("progress notify: " + response.getHeader().getRevision());
        }
        output.events(response);
    }
}
