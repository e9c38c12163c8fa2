package io.e3fx.app.console;

import io.e3fx.app.copyas.CurlParser;
import io.e3fx.app.copyas.ShellWords;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.app.session.requests.Secrets;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/**
 * Previews a request, sends it to the tab's cluster after confirmation, and shows the response. The user either enters
 * an etcdctl or curl command, or resends an earlier request.
 */
final class RequestRunDialog extends RequestDialog {

    /**
     * The maximum number of response characters to show. A response can be as large as 1 MiB, which would stall the
     * text area.
     */
    private static final int MAX_SHOWN_CHARS = 64 * 1024;

    /**
     * A command that is valid and can be sent.
     *
     * @param need the kind of write access that the command requires; empty for a read
     */
    private record Ready(Optional<Need> need, boolean hasPassword, boolean runsOnEnter, Runnable send) {}

    private final Page page;
    private final JournaledKeys keys;
    private final Supplier<ObservedCluster> members;
    private final RawRequests sender;
    private final Texts texts;
    private final Latest running;
    private final CommandField field;
    private final Node stop;
    private final BooleanProperty isBusy = new SimpleBooleanProperty();
    private final TextArea responseBody = FormArea.readOnly("");
    private final Label request;
    private final Label notes;
    private final Label status;
    private final ObjectProperty<Optional<Ready>> ready = new SimpleObjectProperty<>(Optional.empty());
    private Output output = new Output();
    private boolean isClosed;

    RequestRunDialog(
            Page page,
            RawRequests sender,
            JournaledKeys keys,
            Supplier<ObservedCluster> members,
            List<String> history,
            Optional<RawRequest> replayed) {
        super(
                page.host().window(),
                Icon.TERMINAL,
                page.text(replayed.isPresent() ? "run.replay.title" : "run.curl.title"),
                page.text("run.send"),
                page.text("run.close"));
        this.page = page;
        this.sender = sender;
        this.keys = keys;
        this.members = members;
        field = new CommandField(page, history);
        texts = page.context().texts();
        running = new Latest(page.context().background());
        Controls ui = page.controls("run");
        request = ui.label("request", "command-text");
        request.setMaxSize(Double.MAX_VALUE, 140);
        notes = ui.label("notes", "remark");
        status = ui.label("status", "field-name");
        Nodes.show(ui.named("response", responseBody, "code"), false);
        stop = ui.id("stop", addButton(ui.text("stop"), () -> {
            running.cancel();
            finish(ui.text("stopped"));
        }));
        stop.setVisible(false);
        action().disableProperty().bind(isBusy.or(ready.isEqualTo(Optional.empty())));
        if (replayed.isPresent()) {
            prepare(
                    replayed.get(),
                    false,
                    Stream.of(ui.text(replayed.get().isRead() ? "replay.read" : "replay.write")));
            setDestructive(!replayed.get().isRead());
        } else {
            field.line().textProperty().subscribe(this::read);
            field.line().addEventFilter(KeyEvent.KEY_PRESSED, press -> {
                if (press.getCode() == KeyCode.ENTER
                        && !press.isShiftDown()
                        && ready.get().filter(Ready::runsOnEnter).isPresent()) {
                    press.consume();
                    if (action().isVisible()) {
                        action().fire();
                    }
                }
            });
            append(field);
        }
        append(Nodes.label(ui.text("request"), "field-name"), request, notes, status, responseBody);
        content().getStyleClass().add("connect-content");
        denyWhen(ready.flatMap(next -> next.flatMap(Ready::need)
                .map(page.availability()::denial)
                .orElseGet(() -> new SimpleObjectProperty<>(Optional.empty()))));
        widen();
        onClosed(() -> {
            isClosed = true;
            running.cancel();
            field.cancel();
        });
    }

    @Override
    protected Node firstFocus() {
        return ready.get().isPresent() ? action() : field.line();
    }

    private void read(String text) {
        ready.set(Optional.empty());
        request.setText("");
        status.setText(isBusy.get() ? status.getText() : "");
        switch (CurlParser.parse(text)) {
            case CurlParser.Result.Invalid(var reason, var what) -> {
                notes.setText(texts.get("run.wrong." + reason, what));
                // Fall back to parsing the text as an etcdctl command. An etcdctl command can be mistaken for an
                // invalid curl command if one of its arguments is the word "curl".
                if (reason == CurlParser.Reason.NOT_CURL
                        || (reason != CurlParser.Reason.TOO_LONG && isKeyCommand(text))) {
                    readEtcdctl(text);
                }
            }
            case CurlParser.Result.Parsed _ when isKeyCommand(text) -> readEtcdctl(text);
            case CurlParser.Result.Parsed parsed -> {
                String use = texts.get(parsed.request().isRead() ? "run.reads" : "run.writes", parsed.host());
                Stream<String> ignored = parsed.notes().stream().sorted().map(note -> texts.get("run.note." + note));
                prepare(
                        parsed.request(),
                        parsed.notes().contains(CurlParser.Note.USER),
                        Stream.concat(Stream.of(use), ignored));
            }
        }
    }

    private static boolean isKeyCommand(String text) {
        return Stream.of(text.split("curl", 2)[0].split("\\s"))
                .anyMatch(Set.of("get", "put", "del", "watch")::contains);
    }

    private void readEtcdctl(String text) {
        try {
            EtcdctlParser.Line line = EtcdctlParser.parse(text);
            Optional<CommandCalls> calls = page.session().commandCalls();
            if (calls.isEmpty() || "2".equals(line.command().environment().get("ETCDCTL_API"))) {
                notes.setText(texts.get("run.wrong.NOT_CURL"));
                return;
            }
            switch (line.command().preview()) {
                case EmbeddedCommand.Printed(String error)
                when error.contains("Error: ") -> notes.setText(shorten(error.substring(error.indexOf("Error: "))));
                case EmbeddedCommand.Printed(String help) -> {
                    notes.setText("");
                    ready.set(Optional.of(new Ready(Optional.empty(), true, true, () -> showOutput("", help))));
                }
                case EmbeddedCommand.Planned plan ->
                    prepare(() -> new EtcdctlRun(page, calls.get(), members.get(), line, plan), text);
            }
        } catch (ShellWords.UnsupportedSyntaxException e) {
            notes.setText(texts.get("run.wrong.SHELL", shorten(String.valueOf(e.getMessage()))));
        }
    }

    /**
     * Previews an etcdctl command.
     *
     * @param next prepares the command for the current members; called again before each run, because the members may
     *     have changed since the preview
     */
    private void prepare(Supplier<EtcdctlRun> next, String text) {
        EtcdctlRun run = next.get();
        boolean hasPassword = run.plan().hasPassword() || hasPassword(run.request());
        boolean isComplete = !run.plan().name().equals("txn") && !text.endsWith("\\");
        Ready command =
                new Ready(run.need(), hasPassword, isComplete, () -> confirm(run.rules(), () -> start(next.get())));
        run.rejection().ifPresentOrElse(notes::setText, () -> prepare(command, run.request(), run.notes()));
    }

    /**
     * Previews a curl command or a resent request. Unless the request is a read, the user must confirm it like a bulk
     * change, because the app cannot predict its effect.
     */
    private void prepare(RawRequest next, boolean hasLogin, Stream<String> remarks) {
        RequestRules rules = new RequestRules(page, next);
        Optional<Need> need = Optional.of(Need.MAINTAIN).filter(_ -> !next.isRead());
        Ready command = new Ready(need, hasLogin || hasPassword(next), false, () -> confirm(rules, () -> send(next)));
        Stream<String> limit = page
                .session()
                .commandCalls()
                .flatMap(_ -> CommandCalls.parse(next))
                .filter(CommandCalls::needsLimit)
                .map(_ -> texts.get("run.note.LIMIT", CommandCalls.MAX_KEYS))
                .stream();
        rules.rejection().ifPresentOrElse(notes::setText, () -> prepare(command, next, Stream.concat(remarks, limit)));
    }

    private void prepare(Ready command, RawRequest next, Stream<String> remarks) {
        ready.set(Optional.of(command));
        String body = Secrets.masked(next).bodyText().map(text -> "\n" + text).orElse("");
        request.setText(shorten(next.method() + " " + next.target() + body));
        Stream<String> secret = Stream.of(texts.get("run.note.PASSWORD")).filter(_ -> command.hasPassword());
        notes.setText(texts.join(Stream.concat(remarks, secret)));
    }

    private static boolean hasPassword(RawRequest request) {
        return !Secrets.masked(request).equals(request);
    }

    static String shorten(String text) {
        return text.length() > 600 ? text.substring(0, 600) + "\u2026" : text;
    }

    @Override
    protected void send() {
        Ready next = ready.get().orElseThrow();
        if (!next.hasPassword() && !field.line().getText().isEmpty()) {
            field.remember();
        }
        field.line().requestFocus();
        field.line().selectAll();
        next.send().run();
    }

    private void send(RawRequest next) {
        begin(next.isRead());
        if (next.isRead()) {
            running.request(() -> sender.run(next), this::showResponse, this::showFailure);
        } else {
            page.context().background().change(() -> sender.run(next), this::showResponse, this::showFailure);
        }
    }

    private void confirm(RequestRules rules, Runnable run) {
        begin(true);
        running.request(
                rules::warning,
                warning -> {
                    finish("");
                    rules.confirm(warning, run);
                },
                this::showFailure);
    }

    private void start(EtcdctlRun run) {
        begin(run.isStoppable());
        Output out = output;
        out.isWatch = run.plan().name().equals("watch");
        // Wrapping would break etcdctl's tables.
        responseBody.setWrapText(run.line().command().words().stream().noneMatch(word -> word.endsWith("table")));
        if (run.isStoppable()) {
            running.request(() -> out.withTruncationNote(run.run(keys, out)), this::finish, this::showFailure);
        } else {
            page.context()
                    .background()
                    .change(() -> out.withTruncationNote(run.run(keys, out)), this::finish, this::showFailure);
        }
    }

    private void begin(boolean isStoppable) {
        output = new Output();
        isBusy.set(true);
        stop.setVisible(isStoppable);
        status.setText(texts.get("run.inProgress"));
        responseBody.clear();
    }

    private void finish(String outcome) {
        isBusy.set(false);
        stop.setVisible(false);
        status.setText(outcome);
        if (isClosed) {
            page.host().warn(texts.get("requests.title") + ": " + outcome);
        }
    }

    private void showResponse(RawRequests.Response response) {
        RawReply reply = response.reply();
        responseBody.setWrapText(true);
        showOutput(
                texts.get("run.responded", reply.status(), response.duration().toMillis(), reply.endpoint()),
                reply.body());
    }

    private void showOutput(String outcome, String body) {
        finish(outcome);
        showBody(body.substring(0, Math.min(body.length(), MAX_SHOWN_CHARS)), body.length() > MAX_SHOWN_CHARS);
    }

    private void showBody(String body, boolean isTruncated) {
        responseBody.setText(isTruncated ? body + "\n" + texts.get("run.cut") : body);
        Nodes.show(responseBody, true);
    }

    private void showFailure(EtcdException failure) {
        finish(
                failure instanceof TooLargeException large
                        ? texts.get(
                                "run.tooMany",
                                large.count(),
                                CommandCalls.MAX_LOADED_KEYS,
                                CommandCalls.MAX_LOADED_BYTES >> 20)
                        : page.describe(failure));
        Nodes.show(responseBody, false);
    }

    /**
     * Shows a command's output as it arrives. Once the output exceeds {@link #MAX_SHOWN_CHARS}, this stream throws an
     * exception, which stops a running watch command.
     */
    private final class Output extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final AtomicBoolean isPosted = new AtomicBoolean();
        private boolean isWatch;

        @Override
        public void write(int b) throws IOException {
            if (bytes.size() > MAX_SHOWN_CHARS) {
                throw new IOException("the output is full");
            }
            bytes.write(b);
            if (!isPosted.getAndSet(true)) {
                page.context().background().mailbox().post(this::show);
            }
        }

        private void show() {
            isPosted.set(false);
            if (equals(output)) {
                showBody(bytes.toString(StandardCharsets.UTF_8), bytes.size() > MAX_SHOWN_CHARS);
                responseBody.positionCaret(isWatch ? responseBody.getLength() : 0);
            }
        }

        /** Appends a note to the outcome if the output was truncated. */
        String withTruncationNote(String outcome) {
            return bytes.size() > MAX_SHOWN_CHARS ? texts.join(Stream.of(outcome, texts.get("run.full"))) : outcome;
        }
    }
}
