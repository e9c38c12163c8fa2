package io.e3fx.app.console;

import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Shows a {@link RequestRunViewModel}: an etcdctl or curl command that the user enters, or an earlier request. */
final class RequestRunDialog extends RequestDialog {

    private final Page page;
    private final RequestRunViewModel model;
    private final CommandField field;

    RequestRunDialog(Page page, RequestRunViewModel model, List<String> history, boolean isReplay) {
        super(
                page.host().window(),
                Icon.TERMINAL,
                page.text(isReplay ? "run.replay.title" : "run.curl.title"),
                page.text("run.send"),
                page.text("run.close"));
        this.page = page;
        this.model = model;
        field = new CommandField(page, history);
        if (isReplay) {
            setDestructive(model.isWrite());
        } else {
            field.line().textProperty().subscribe(model::enter);
            field.line().addEventFilter(KeyEvent.KEY_PRESSED, this::sendOnEnter);
            append(field);
        }
        Controls ui = page.controls("run");
        Label request = ui.label("request", "command-text");
        request.setMaxSize(Double.MAX_VALUE, 140);
        request.textProperty().bind(model.request());
        Label notes = ui.label("notes", "remark");
        notes.textProperty().bind(model.notes());
        Label status = ui.label("status", "field-name");
        status.textProperty().bind(model.status());
        TextArea body = ui.named("response", FormArea.readOnly(""), "code");
        model.response().subscribe(now -> {
            Nodes.show(body, now.isPresent());
            now.ifPresent(response -> {
                body.setWrapText(!response.isTable());
                body.setText(response.text());
                body.positionCaret(response.isGrowing() ? body.getLength() : 0);
            });
        });
        ui.id("stop", addButton(ui.text("stop"), model::stop))
                .visibleProperty()
                .bind(model.phase().map(RequestRunViewModel.Phase.STOPPABLE::equals));
        action().textProperty()
                .bind(model.script().map(script -> page.text(script.isPresent() ? "differences.look" : "run.send")));
        action().disableProperty().bind(model.cannotSend());
        append(Nodes.label(ui.text("request"), "field-name"), request, notes, status, body);
        content().getStyleClass().add("connect-content");
        denyWhen(model.denial());
        widen();
        onClosed(model::close);
        onClosed(field::cancel);
    }

    /** Shows the confirmation of a write. */
    static RequestRunViewModel.Confirmation confirmation(Page page) {
        return (plan, warning, send) -> {
            if (warning.isPresent()) {
                page.form(Icon.WARNING, "run.confirm", plan.name())
                        .destructive()
                        .add(Nodes.paragraph(plan.summary(), "dialog-path"))
                        .paragraph(warning.get())
                        .writing(page.gate(), Impact.BULK)
                        .confirm(send);
            } else {
                page.gate().confirm(Impact.BULK, plan.summary(), send);
            }
        };
    }

    @Override
    protected Node firstFocus() {
        return action().isDisabled() ? field.line() : action();
    }

    private void sendOnEnter(KeyEvent press) {
        if (press.getCode() != KeyCode.ENTER || press.isShiftDown()) {
            return;
        }
        model.clearResponseOnError();
        if (model.isComplete()) {
            press.consume();
            if (action().isVisible()) {
                action().fire();
            }
        }
    }

    @Override
    protected void send() {
        Optional<String> script = model.script().getValue();
        if (script.isPresent()) {
            close();
            page.host().follow(page.cluster(), new Link.ImportText(script.get(), true, TreePath.ROOT));
            return;
        }
        if (model.mayRemember()) {
            field.remember();
        }
        field.line().requestFocus();
        field.line().selectAll();
        model.send();
    }
}
