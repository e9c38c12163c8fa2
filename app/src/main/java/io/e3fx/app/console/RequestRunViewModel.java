package io.e3fx.app.console;

import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.app.session.requests.Secrets;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.undo.JournalLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/** Previews a request, has it confirmed, sends it and presents the response. Confined to the FX thread. */
final class RequestRunViewModel implements AutoCloseable {

    /** The maximum number of response characters to show. A larger response would stall the text area. */
    private static final int MAX_SHOWN_CHARS = 64 * 1024;

    /** Keeps the text area, so that the dialog keeps its size. */
    private static final Response NO_TEXT = new Response("", false, false);

    /** Asks the user to confirm a change. */
    interface Confirmation {
        /** Runs {@code send} if the user agrees. Without a warning, only a production cluster needs to ask. */
        void ask(RunPlan.Ready plan, Optional<String> warning, Runnable send);
    }

    /** Whether a request is in flight. */
    enum Phase {
        IDLE,
        STOPPABLE,
        WRITING
    }

    /**
     * The text of a response.
     *
     * @param isTable whether wrapping would break it
     * @param isGrowing whether its end is the interesting part
     */
    record Response(String text, boolean isTable, boolean isGrowing) {}

    private final Page page;
    private final Texts texts;
    private final RequestSender sender;
    private final Supplier<ObservedCluster> members;
    private final Confirmation confirmation;
    private final RunPlanner planner;
    private final Latest running;
    private final ReadOnlyObjectWrapper<RunPlan> plan = new ReadOnlyObjectWrapper<>(new RunPlan.Rejected(""));
    private final ReadOnlyObjectWrapper<Phase> phase = new ReadOnlyObjectWrapper<>(Phase.IDLE);
    private final ReadOnlyObjectWrapper<String> status = new ReadOnlyObjectWrapper<>("");
    private final ReadOnlyObjectWrapper<Optional<Response>> response = new ReadOnlyObjectWrapper<>(Optional.empty());
    private Optional<Output> output = Optional.empty();
    private String line = "";
    private boolean isClosed;

    RequestRunViewModel(Page page, RequestSender sender, Supplier<ObservedCluster> members, Confirmation confirmation) {
        this.page = page;
        this.texts = page.context().texts();
        this.sender = sender;
        this.members = members;
        this.confirmation = confirmation;
        this.planner = new RunPlanner(texts, sender, () -> TabAddresses.of(entered(), members.get()));
        this.running = new Latest(page.context().background());
    }

    void enter(String text) {
        boolean isPasted = insertedLength(line, text) > 1;
        line = text;
        plan.set(planner.of(text));
        if (phase.get() == Phase.IDLE) {
            status.set("");
        }
        if (isPasted) {
            clearResponseOnError();
        }
    }

    /**
     * Removes the last response if the command cannot be sent, because it would seem to be this command's. Typing does
     * not: an unfinished command is invalid too, and the user may be copying from the response.
     */
    void clearResponseOnError() {
        boolean hasError =
                plan.get() instanceof RunPlan.Rejected || denial().getValue().isPresent();
        if (hasError && phase.get() == Phase.IDLE) {
            output = Optional.empty();
            response.set(response.get().map(_ -> NO_TEXT));
        }
    }

    /** Returns the number of characters that one edit has inserted. */
    private static int insertedLength(String before, String after) {
        int shared = Math.min(before.length(), after.length());
        int start = 0;
        while (start < shared && before.charAt(start) == after.charAt(start)) {
            start++;
        }
        int end = 0;
        while (start + end < shared
                && before.charAt(before.length() - 1 - end) == after.charAt(after.length() - 1 - end)) {
            end++;
        }
        return after.length() - start - end;
    }

    void replay(Request request) {
        plan.set(planner.ofReplay(request));
    }

    /** The request, with passwords masked. */
    ObservableValue<String> request() {
        return plan.map(now -> {
            if (!(now instanceof RunPlan.Ready ready)) {
                return "";
            }
            Request raw = Secrets.masked(ready.request().raw());
            return RunPlanner.shorten(raw.method() + " " + raw.target()
                    + raw.bodyText().map(body -> "\n" + body).orElse(""));
        });
    }

    /** What the request does and what is ignored, or why it cannot be sent. */
    ObservableValue<String> notes() {
        return plan.map(now -> switch (now) {
            case RunPlan.Rejected(String reason) -> reason;
            case RunPlan.Help _ -> "";
            case RunPlan.Import _ -> texts.get("run.puts");
            case RunPlan.Ready ready ->
                texts.join(Stream.of(
                                ready.elsewhere().stream(),
                                ready.notes().stream(),
                                Stream.of(texts.get("run.note.PASSWORD")).filter(_ -> ready.hasPassword()))
                        .flatMap(notes -> notes));
        });
    }

    /** Why the tab does not allow the request now, such as that it is read-only. */
    ObservableValue<Optional<String>> denial() {
        return plan.flatMap(now -> need(now)
                .map(page.availability()::denial)
                .orElseGet(() -> new SimpleObjectProperty<>(Optional.empty())));
    }

    ObservableValue<Boolean> cannotSend() {
        return Bindings.createBooleanBinding(
                () -> phase.get() != Phase.IDLE || plan.get() instanceof RunPlan.Rejected, phase, plan);
    }

    /** The text, if it is to be imported instead of sent. */
    ObservableValue<Optional<String>> script() {
        return plan.map(now -> now instanceof RunPlan.Import(String script) ? Optional.of(script) : Optional.empty());
    }

    ObservableValue<Phase> phase() {
        return phase.getReadOnlyProperty();
    }

    ObservableValue<String> status() {
        return status.getReadOnlyProperty();
    }

    ObservableValue<Optional<Response>> response() {
        return response.getReadOnlyProperty();
    }

    boolean isWrite() {
        return need(plan.get()).isPresent();
    }

    /** Whether Enter sends the command, instead of starting a new line of it. */
    boolean isComplete() {
        return switch (plan.get()) {
            case RunPlan.Rejected _ -> false;
            case RunPlan.Help _ -> true;
            case RunPlan.Import _ -> !line.endsWith("\\");
            case RunPlan.Ready ready when ready.isV2MemberList() -> true;
            case RunPlan.Ready ready ->
                ready.command().isPresent() && !ready.name().equals("txn") && !line.endsWith("\\");
        };
    }

    /** Whether the command may be kept in the history. */
    boolean mayRemember() {
        return !line.isEmpty() && plan.get() instanceof RunPlan.Ready ready && !ready.hasPassword();
    }

    void send() {
        if (plan.get() instanceof RunPlan.Help(String text)) {
            status.set("");
            response.set(Optional.of(new Response(text, false, false)));
        } else if (plan.get() instanceof RunPlan.Ready ready && !isWrite()) {
            start(ready);
        } else if (plan.get() instanceof RunPlan.Ready ready) {
            begin(Phase.STOPPABLE);
            running.request(
                    () -> warnings(ready),
                    warnings -> {
                        finish("");
                        Optional<String> warning =
                                warnings.isEmpty() ? Optional.empty() : Optional.of(texts.join(warnings.stream()));
                        confirmation.ask(ready, warning, () -> start(ready));
                    },
                    this::fail);
        }
    }

    void stop() {
        running.cancel();
        finish(texts.get("run.stopped"));
    }

    @Override
    public void close() {
        isClosed = true;
        running.cancel();
    }

    private static Optional<Need> need(RunPlan plan) {
        if (plan instanceof RunPlan.Import) {
            return Optional.of(Need.PUT);
        }
        return plan instanceof RunPlan.Ready ready ? ready.effect().need() : Optional.empty();
    }

    /** Returns what the user must confirm before a write is sent. Blocks. */
    private List<String> warnings(RunPlan.Ready ready) throws EtcdException, InterruptedException {
        Optional<String> warning = ready.effect().warning().map(texts::get);
        if (ready.effect().isCountable()
                && sender.calls().isPresent()
                && ready.request() instanceof ApiRequest.V3(GatewayCall call)) {
            try {
                long count = sender.calls().get().countDeleted(call.message());
                ReadBounds undo = JournalLimits.defaults().captureBounds();
                boolean isUndoable = sender.isJournaled(ready.request()) && count <= undo.maxNodes();
                String outlook = texts.get(isUndoable ? "run.undoLimit" : "run.noUndo", undo.maxValueBytes() >> 20);
                warning = Optional.of(texts.get("run.deletes", count, outlook));
            } catch (EtcdException failure) {
                if (!failure.is(EtcdException.Reason.PERMISSION_DENIED)) {
                    throw failure;
                }
            }
        }
        return Stream.concat(ready.elsewhere().stream(), warning.stream()).toList();
    }

    private void start(RunPlan.Ready ready) {
        begin(ready.isStoppable() ? Phase.STOPPABLE : Phase.WRITING);
        Output out = new Output(
                ready.command().stream()
                        .flatMap(command -> command.words().stream())
                        .anyMatch(word -> word.endsWith("table")),
                ready.name().equals("watch"));
        output = Optional.of(out);
        ObservedCluster cluster = members.get();
        RequestLogLine logged =
                new RequestLogLine(ready, page.session().access().separator(), texts);
        Retries.Call<Ran> work = () -> run(ready, cluster, out, logged);
        Consumer<Ran> done = ran -> finish(ran.remarks());
        String subject = logged.attempted();
        if (!ready.isStoppable()) {
            page.context()
                    .background()
                    .change(new ChangeIntent<>(ChangeKind.COMMAND, subject, Ran::result), work, done, this::fail);
            return;
        }
        if (ready.effect() != RequestEffect.READ) {
            page.gate().log(ChangeKind.COMMAND, subject).accept(ChangeResult.of(ChangeResult.Outcome.SENT));
        }
        running.request(work, done, this::fail);
    }

    private record Ran(String remarks, ChangeResult result) {}

    /** Sends the request, writes the response to {@code out}, and describes the outcome. Blocks. */
    private Ran run(RunPlan.Ready ready, ObservedCluster cluster, Output out, RequestLogLine logged)
            throws EtcdException, InterruptedException {
        RequestSender entry = sender.asOneEntry();
        List<String> remarks = new ArrayList<>();
        if (ready.command().isPresent()) {
            TabConnection connection = new TabConnection(texts, entry, entered(), cluster, ready.effect(), logged);
            remarks.addAll(connection.run(ready.command().get(), out));
        } else {
            Scheduler clock = page.session().access().scheduler();
            long startedAt = clock.nanoTime();
            RawReply reply = entry.send(ready.request());
            logged.responded(reply);
            remarks.add(texts.get(
                    "run.responded", reply.status(), clock.since(startedAt).toMillis(), reply.endpoint()));
            String text = ready.isV2MemberList() ? V2MemberList.output(reply, entry) : reply.body();
            out.append(text.getBytes(StandardCharsets.UTF_8));
        }
        if (entry.isUndoable()) {
            remarks.add(texts.get("run.undoable"));
        }
        if (out.isFull()) {
            remarks.add(texts.get("run.full"));
        }
        return new Ran(
                texts.join(remarks.stream().distinct()),
                logged.result(entry.keys().written()));
    }

    private List<Endpoint> entered() {
        return page.session().access().endpoints();
    }

    private void begin(Phase next) {
        output = Optional.empty();
        phase.set(next);
        status.set(texts.get("run.inProgress"));
        response.set(response.get().map(_ -> NO_TEXT));
    }

    private void finish(String outcome) {
        phase.set(Phase.IDLE);
        status.set(outcome);
        if (isClosed) {
            page.host().warn(texts.get("requests.title") + ": " + outcome);
        }
    }

    private void fail(EtcdException failure) {
        finish(
                failure instanceof TooLargeException large
                        ? TabConnection.tooMany(texts, large)
                        : page.describe(failure));
        output = Optional.empty();
        response.set(Optional.empty());
    }

    /** Presents output as it arrives. Once it is full, writing throws an exception, which stops a running watch. */
    private final class Output extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final AtomicBoolean isPosted = new AtomicBoolean();
        private final boolean isTable;
        private final boolean isGrowing;

        Output(boolean isTable, boolean isGrowing) {
            this.isTable = isTable;
            this.isGrowing = isGrowing;
        }

        @Override
        public void write(int b) throws IOException {
            if (isFull()) {
                throw new IOException("the output is full");
            }
            append(new byte[] {(byte) b});
        }

        void append(byte[] more) {
            bytes.write(more, 0, Math.min(more.length, MAX_SHOWN_CHARS + 1 - bytes.size()));
            if (!isPosted.getAndSet(true)) {
                page.context().background().mailbox().post(this::show);
            }
        }

        boolean isFull() {
            return bytes.size() > MAX_SHOWN_CHARS;
        }

        private void show() {
            isPosted.set(false);
            if (output.filter(this::equals).isPresent()) {
                String text = bytes.toString(StandardCharsets.UTF_8);
                response.set(Optional.of(
                        new Response(isFull() ? text + "\n" + texts.get("run.cut") : text, isTable, isGrowing)));
            }
        }
    }
}
