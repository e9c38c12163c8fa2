package io.e3fx.app.console;

import atlantafx.base.theme.Styles;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.client.http.Request;
import io.e3fx.client.transport.Exchange;
import io.e3fx.icons.Icon;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;

/** The table of sent requests, newest first, with actions to copy or replay one. */
final class RequestsPane extends BorderPane {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

    private final Page page;
    private final Controls ui;
    private final Table<LoggedRequest> table;

    /**
     * Creates the pane.
     *
     * @param run replays the given request, or prompts for a command if its argument is empty
     */
    RequestsPane(Page page, RequestsViewModel model, Consumer<Optional<Request>> run) {
        this.page = page;
        ui = page.controls("requests");
        table = ui.<LoggedRequest>table("table", "title")
                .column("time", 125, sent -> TIME.format(sent.at()))
                .column("method", 95, sent -> sent.request().method().name())
                .column("target", 420, LoggedRequest::target)
                .atLeast(390)
                .column("status", 190, this::status)
                .column("millis", 80, sent -> Texts.number(sent.duration().toMillis()))
                .column("member", 150, model::member);
        table.empty().display(Icon.TERMINAL, ui.text("none.title"), ui.text("none.sentence"));
        table.setContextMenu(menu(() -> run.accept(table.selected().map(LoggedRequest::request))));
        table.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (press.isShortcutDown() && !press.isAltDown() && press.getCode() == KeyCode.C) {
                copy(Program.CURL, "copied.line.CURL");
                press.consume();
            }
        });
        TextField filter = ui.filter("filter");
        CheckBox polls = ui.checkBox("polls", false);
        setTop(new WrappingRow(
                "tool-head",
                Nodes.grow(filter),
                polls,
                ui.toggle("pause", model.pausedProperty()),
                ui.button("clear", Icon.DELETE, model::clear),
                ui.button("runCurl", Icon.TERMINAL, () -> run.accept(Optional.empty()), Styles.ACCENT)));
        setCenter(table);
        model.filterProperty().bind(filter.textProperty());
        model.showsPollsProperty().bind(polls.selectedProperty());
        model.visibleProperty().bind(Nodes.onScreen(this));
        page.scope().watch(model.shownProperty(), table::setRows);
    }

    private String status(LoggedRequest request) {
        String text = request.result().text();
        return switch (request.result()) {
            case Exchange.HttpStatus _, Exchange.GrpcError _ -> text;
            case Exchange.StreamOpened _ -> ui.text("streamOpened", text);
            case Exchange.WatchRejected _ -> ui.text("watchRejected", text);
            case Exchange.Incomplete _ -> ui.text("incomplete", text);
            case Exchange.NoResponse _ -> ui.text("noResponse", text);
        };
    }

    private ContextMenu menu(Runnable replaySelected) {
        MenuItem curl = Nodes.menuItem(ui.text("copy.curl"), () -> copy(Program.CURL, "copied.line.CURL"));
        MenuItem etcdctl = Nodes.menuItem(ui.text("copy.etcdctl"), () -> copy(Program.ETCDCTL, "copied.etcdctl"));
        MenuItem httpie = Nodes.menuItem(ui.text("copy.httpie"), () -> copy(Program.HTTPIE, "copied.httpie"));
        MenuItem replay = Nodes.menuItem(ui.text("replay"), replaySelected);
        ContextMenu menu = new ContextMenu(curl, etcdctl, httpie, new SeparatorMenuItem(), replay);
        menu.setOnShowing(_ -> {
            Optional<LoggedRequest> request = table.selected();
            Optional<LoggedRequest> partial = request.filter(sent -> !sent.isRepeatable());
            curl.setDisable(line(Program.CURL).isEmpty());
            httpie.setDisable(line(Program.HTTPIE).isEmpty());
            etcdctl.setDisable(line(Program.ETCDCTL).isEmpty());
            replay.setDisable(request.isEmpty() || partial.isPresent());
            replay.setText(
                    ui.text(partial.map(sent -> "replay.not." + sent.body()).orElse("replay")));
        });
        return menu;
    }

    private void copy(Program program, String what) {
        line(program).ifPresent(line -> page.host().copy(line, page.text(what)));
    }

    private Optional<String> line(Program program) {
        ConnectionSettings access = page.cluster().shellAccess();
        return table.selected()
                .filter(sent -> sent.body() != LoggedRequest.BodyState.TOO_LARGE)
                .flatMap(sent -> RequestText.to(access, sent.endpoint()).line(program, sent.request()));
    }
}
