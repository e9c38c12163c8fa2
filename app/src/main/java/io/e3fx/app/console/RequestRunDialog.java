package io.e3fx.app.console;

import atlantafx.base.theme.Styles;
import io.e3fx.app.copyas.CurlParser;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.http.RawRequest;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * Previews a request to the tab's cluster, sends it after confirmation, and shows the response. The request is a pasted
 * curl command or a replay of an earlier one.
 */
public final class RequestRunDialog {

    /** A response can be 1 MiB; a text area handles this many characters without stalling. */
    private static final int MAX_SHOWN_CHARS = 64 * 1024;

    private final Dialog<ButtonType> dialog;
    private final RawRequests sender;
    private final Background background;
    private final Texts texts;
    private final Function<? super EtcdException, String> failureMessages;
    private final TextArea line = new FormArea();
    private final Label request = Nodes.paragraph("", "command-text");
    private final Label notes = Nodes.paragraph("", "remark");
    private final Label status = Nodes.label("", "field-name");
    private final TextArea responseBody = new FormArea();
    private final Button send;
    private final Node close;
    private Optional<RawRequest> ready = Optional.empty();
    private Subscription running = Subscription.EMPTY;

    /**
     * Creates the dialog.
     *
     * @param confirm runs its second argument once the request may be sent
     */
    public RequestRunDialog(
            Window owner,
            RawRequests sender,
            BiConsumer<RawRequest, Runnable> confirm,
            Background background,
            Texts texts,
            Function<? super EtcdException, String> failureMessages) {
        this.sender = sender;
        this.background = background;
        this.texts = texts;
        this.failureMessages = failureMessages;
        ButtonType sendType = new ButtonType(texts.get("run.send"), ButtonBar.ButtonData.OK_DONE);
        ButtonType closeType = new ButtonType(texts.get("run.close"), ButtonBar.ButtonData.CANCEL_CLOSE);
        dialog = Dialogs.create(owner);

        dialog.getDialogPane().getStyleClass().addAll("request-dialog", "run-dialog");
        dialog.getDialogPane().getButtonTypes().setAll(sendType, closeType);
        send = (Button) dialog.getDialogPane().lookupButton(sendType);
        close = dialog.getDialogPane().lookupButton(closeType);
        send.setId("run-send");
        send.getStyleClass().add(Styles.ACCENT);
        send.addEventFilter(ActionEvent.ACTION, press -> {
            press.consume();
            ready.ifPresent(next -> confirm.accept(next, () -> send(next)));
        });
        dialog.setOnHidden(_ -> running.unsubscribe());
    }

    /** Opens the dialog to enter a curl command. */
    public void showCurl() {
        line.setId("run-line");
        line.setWrapText(true);
        line.setPrefRowCount(4);
        line.setPromptText(texts.get("run.curl.prompt"));
        line.setAccessibleText(texts.get("run.curl.label"));
        Label name = Nodes.label(texts.get("run.curl.label"), "field-name");
        name.setLabelFor(line);
        VBox field = new VBox(name, line);
        field.getStyleClass().add("field");
        show("run.curl.title", field);
        line.textProperty().subscribe(this::read);
        line.requestFocus();
    }

    /** Opens the dialog to replay a request. */
    public void showReplay(RawRequest again) {
        show("run.replay.title");
        prepare(again);
        notes.setText(texts.get(again.isRead() ? "run.replay.read" : "run.replay.write"));
        send.setDefaultButton(again.isRead());
        (again.isRead() ? send : close).requestFocus();
    }

    private void show(String title, Node... first) {
        dialog.setTitle(texts.get(title));
        request.setId("run-request");
        request.setMaxHeight(140);
        request.setMaxWidth(Double.MAX_VALUE);
        notes.setId("run-notes");
        status.setId("run-status");
        status.setWrapText(true);
        responseBody.setId("run-answer");
        responseBody.setEditable(false);
        responseBody.setWrapText(true);
        responseBody.setPrefRowCount(10);
        responseBody.setAccessibleText(texts.get("run.answer"));
        responseBody.getStyleClass().add("code");
        VBox all = new VBox(
                Dialogs.head(Icon.TERMINAL, texts.get(title)),
                new VBox(first),
                Nodes.label(texts.get("run.request"), "field-name"),
                request,
                notes,
                status,
                responseBody);
        all.getStyleClass().addAll("dialog-content", "connect-content");
        dialog.getDialogPane().setContent(Dialogs.scrolling(all));
        send.setDisable(true);
        Nodes.show(responseBody, false);
        Nodes.show(status, false);
        dialog.show();
    }

    private void read(String text) {
        ready = Optional.empty();
        send.setDisable(true);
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
        Dialogs.fit(dialog);
    }

    private void prepare(RawRequest next) {
        ready = Optional.of(next);
        String body = next.bodyText().map(text -> "\n" + text).orElse("");
        String all = next.method() + " " + next.target() + body;
        request.setText(all.length() > 600 ? all.substring(0, 600) + "\u2026" : all);
        send.setDisable(false);
    }

    private void send(RawRequest next) {
        send.setDisable(true);
        status.setText(texts.get("run.inProgress"));
        Nodes.show(status, true);
        running = background.request(() -> sender.run(next), this::showResponse, this::showFailure);
    }

    private void showResponse(RawRequests.Response response) {
        send.setDisable(false);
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
        Dialogs.fit(dialog);
    }

    private void showFailure(EtcdException failure) {
        send.setDisable(false);
        status.setText(failureMessages.apply(failure));
        Nodes.show(responseBody, false);
        Dialogs.fit(dialog);
    }
}
