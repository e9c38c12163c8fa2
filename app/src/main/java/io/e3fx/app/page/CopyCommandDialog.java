package io.e3fx.app.page;

import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.http.Request;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.ComboBox;

/**
 * Shows the command line of a program for an operation on one key or directory, and copies it. It starts with what was
 * copied last. Confined to the FX thread.
 */
final class CopyCommandDialog {

    enum Operation {
        READ,
        PUT,
        WRITE,
        WATCH
    }

    /** A text area is slow with a long line. */
    private static final int MAX_SHOWN_CHARACTERS = 2_000;

    private final Page page;
    private Program lastProgram = Program.ETCDCTL;
    private Operation lastOperation = Operation.READ;

    CopyCommandDialog(Page page) {
        this.page = page;
    }

    /** Offers the given operations, which include a read. One that the API has no request for is empty. */
    void show(TreePath path, Map<Operation, Optional<Request>> requests) {
        page.cluster().withRequestText(text -> show(path, requests, text));
    }

    private void show(TreePath path, Map<Operation, Optional<Request>> requests, RequestText text) {
        Controls ui = page.controls("copyCommand");
        ComboBox<Program> program = ui.choice("program", List.of(Program.ETCDCTL, Program.CURL, Program.HTTPIE));
        ComboBox<Operation> operation = ui.choice("operation", List.copyOf(requests.keySet()));
        program.setValue(lastProgram);
        operation.setValue(requests.containsKey(lastOperation) ? lastOperation : Operation.READ);
        FormArea preview = FormArea.readOnly("");
        preview.setPrefRowCount(5);
        Form form = new Form(page.host().window(), Icon.TERMINAL, ui.texts(), "copyCommand")
                .add(Nodes.paragraph(path.toString(), "dialog-path"))
                .add(Nodes.row("connect-row", ui.field("program", program), ui.field("operation", operation)))
                .add(ui.named("line", preview, "code"));
        ObjectProperty<Optional<String>> line = new SimpleObjectProperty<>(Optional.empty());
        Runnable update = () -> {
            Optional<Request> request = requests.getOrDefault(operation.getValue(), Optional.empty());
            line.set(request.flatMap(one -> text.line(program.getValue(), one)));
            String whyNot = page.text(request.isEmpty() ? "copied.line.noRequest" : "copied.line.none");
            preview.setText(Texts.truncated(line.get().orElse(whyNot), MAX_SHOWN_CHARACTERS));
            form.enabledIf(line.get().isPresent());
        };
        program.valueProperty().subscribe(update);
        operation.valueProperty().subscribe(update);
        update.run();
        form.widen();
        form.confirm(() -> {
            lastProgram = program.getValue();
            lastOperation = operation.getValue();
            page.host().copy(line.get().orElseThrow(), page.text("copied.line." + lastProgram));
        });
    }
}
