package io.e3fx.app.console;

import io.e3fx.app.copyas.CurlParser;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawRequest;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;

/**
 * Previews a request to the tab's cluster, sends it after confirmation, and shows the response. The request is a pasted
 * curl command or a replay of an earlier one.
 */
final class RequestRunDialog extends RequestDialog {

    /** The most characters that a text area shows without stalling. A response can be as large as 1 MiB. */
    private static final int MAX_SHOWN_CHARS = 64 * 1024;

    private final Page page;
    private final RawRequests sender;
    private final Texts texts;
    private final Latest running;
    private final TextArea line = new FormArea();
    private final TextArea responseBody = FormArea.readOnly("");
    private final Label request;
    private final Label notes;
    private final Label status;
    private final ObjectProperty<Optional<RawRequest>> ready = new SimpleObjectProperty<>(Optional.empty());

    RequestRunDialog(Page page, RawRequests sender, Optional<RawRequest> replayed) {
        super(
                page.host().window(),
                Icon.TERMINAL,
                page.text(replayed.isPresent() ? "run.replay.title" : "run.curl.title"),
                page.text("run.send"),
                page.text("run.close"));
        this.page = page;
        this.sender = sender;
        texts = page.context().texts();
        running = new Latest(page.context().background());
        Controls ui = page.controls("run");
        request = ui.label("request", "command-text");
        request.setMaxSize(Double.MAX_VALUE, 140);
        notes = ui.label("notes", "remark");
        status = ui.label("status", "field-name");
        Nodes.show(ui.named("answer", responseBody, "code"), false);
        if (replayed.isPresent()) {
            prepare(replayed.get());
            notes.setText(ui.text(replayed.get().isRead() ? "replay.read" : "replay.write"));
            setDestructive(!replayed.get().isRead());
        } else {
            line.setWrapText(true);
            line.setPrefRowCount(4);
            line.setPromptText(ui.text("curl.prompt"));
            line.textProperty().subscribe(this::read);
            append(field(ui.text("curl.label"), ui.id("line", line)));
        }
        append(Nodes.label(ui.text("request"), "field-name"), request, notes, status, responseBody);
        content().getStyleClass().add("connect-content");
        denyWhen(ready.map(next -> next.filter(one -> !one.isRead())
                .flatMap(_ -> page.availability().denial(Need.MAINTAIN).getValue())));
        widen();
        onClosed(running::cancel);
    }

    @Override
    protected Node firstFocus() {
        return ready.get().isPresent() ? action() : line;
    }

    private void read(String text) {
        ready.set(Optional.empty());
        action().setDisable(true);
        request.setText("");
        switch (CurlParser.parse(text)) {
            case CurlParser.Result.Invalid(var reason, var what) ->
                notes.setText(texts.get("run.wrong." + reason, what));
            case CurlParser.Result.Parsed parsed -> {
                prepare(parsed.request());
                String use = texts.get(parsed.request().isRead() ? "run.reads" : "run.writes", parsed.host());
                Stream<String> ignored = parsed.notes().stream().sorted().map(note -> texts.get("run.note." + note));
                notes.setText(texts.join(Stream.concat(Stream.of(use), ignored)));
            }
        }
    }

    private void prepare(RawRequest next) {
        ready.set(Optional.of(next));
        String body = next.bodyText().map(text -> "\n" + text).orElse("");
        String all = next.method() + " " + next.target() + body;
        request.setText(all.length() > 600 ? all.substring(0, 600) + "\u2026" : all);
        action().setDisable(false);
    }

    /** Sends the request. Anything but a read is confirmed like a bulk change, because its effect is unknown. */
    @Override
    protected void send() {
        RawRequest next = ready.get().orElseThrow();
        if (next.isRead()) {
            send(next);
        } else {
            page.safeguard().confirmIfProduction(next.method() + " " + next.path(), () -> send(next));
        }
    }

    private void send(RawRequest next) {
        action().setDisable(true);
        status.setText(texts.get("run.inProgress"));
        running.request(() -> sender.run(next), this::showResponse, this::showFailure);
    }

    private void showResponse(RawRequests.Response response) {
        action().setDisable(false);
        status.setText(texts.get(
                "run.answered",
                response.reply().status(),
                response.duration().toMillis(),
                response.reply().endpoint()));
        String body = response.reply().body();
        responseBody.setText(
                body.length() > MAX_SHOWN_CHARS
                        ? body.substring(0, MAX_SHOWN_CHARS) + "\n" + texts.get("run.cut")
                        : body);
        Nodes.show(responseBody, true);
    }

    private void showFailure(EtcdException failure) {
        action().setDisable(false);
        status.setText(page.describe(failure));
        Nodes.show(responseBody, false);
    }
}
