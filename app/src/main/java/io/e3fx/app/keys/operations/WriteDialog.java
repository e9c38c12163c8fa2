package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.operations.WriteForm.Flag;
import io.e3fx.app.keys.operations.WriteForm.Method;
import io.e3fx.app.keys.operations.WriteForm.PrevExist;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.v2.ConflictText;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Lets the user compose a conditional write. Shows the request as a curl command, sends it, and shows the response. */
final class WriteDialog extends RequestDialog {

    private static final int MAX_SHOWN = 400;

    private final Page page;
    private final KeyAccess access;
    private final Consumer<KeyNode> previewDelete;
    private final ComboBox<Method> method;
    private final TextField key = new TextField();
    private final ValueField value;
    private final TextField ttl = new TextField();
    private final TextField prevIndex = new TextField();
    private final TextField prevValue = new TextField();
    private final ComboBox<PrevExist> prevExist;
    private final CheckBox dir = new CheckBox("dir");
    private final CheckBox refresh;
    private final CheckBox recursive;
    private final Label line = Nodes.paragraph("", "command-text");
    private final Label response = Nodes.paragraph("", "write-response");

    /**
     * Creates the dialog and prefills the form from the displayed key.
     *
     * @param previewDelete opens the preview for a recursive delete. That delete affects only keys that are
     *     unchanged since the preview read them.
     */
    WriteDialog(Page page, TreePath path, Optional<KeyNode> shown, Consumer<KeyNode> previewDelete) {
        super(page.host().window(), Icon.TERMINAL, page.context().texts(), "write");
        this.page = page;
        access = page.cluster().access();
        this.previewDelete = previewDelete;
        writesThrough(page.gate(), Impact.ONE_KEY);
        Controls ui = page.controls("write");
        method = ui.choice("method", List.of(Method.PUT, Method.POST, Method.DELETE));
        prevExist = ui.choice("prevExist", List.of(PrevExist.ANY, PrevExist.TRUE, PrevExist.FALSE));
        refresh = ui.checkBox("refresh", false);
        recursive = ui.checkBox("recursive", false);
        key.setText(path.toString());

        value = new ValueField("write-value", page.context(), action(), this::showError, this::setAsking);
        scope().add(value::close);
        value.followName(key.textProperty());
        askBeforeDropping(value::hasTypedValue, page.context().texts());

        ttl.setPromptText(page.text("ttl.prompt"));
        if (shown.orElse(null) instanceof KeyRow row) {
            row.value().ifPresent(value::setStored);
            prevIndex.setText(Long.toString(row.modRevision()));
            if (row.lease() == 0) {
                // A v2 put without a TTL makes the key permanent. Detaching a v3 key has its own confirmation.
                row.remainingTtl().ifPresent(left -> ttl.setText(Long.toString(left.toSeconds())));
            }
        } else {
            // Without a condition, the empty form would blank a value that the user has not seen.
            prevExist.setValue(PrevExist.FALSE);
        }
        line.setId("write-line");
        response.setId("write-response");
        Nodes.show(response, false);
        VBox command = new VBox(line);
        command.getStyleClass().addAll("command", "write-line");
        Nodes.show(dir, page.session().has(Trait.DIRECTORIES));

        append(
                row(field(page.text("write.method"), method), field(page.text("new.path"), ui.id("key", key))),
                value,
                row(ui.field("ttl", ttl), field(page.text("write.prevExist"), prevExist)),
                row(
                        field(page.text("write.prevIndex"), ui.id("prev-index", prevIndex)),
                        field(page.text("write.prevValue"), ui.id("prev-value", prevValue))),
                Nodes.row("write-row", dir, refresh, recursive),
                command,
                response);
        Stream.of(method, prevExist).forEach(choice -> choice.valueProperty().subscribe(this::showLine));
        value.valueProperty().subscribe((_, _) -> showLine());
        Stream.of(key, ttl, prevIndex, prevValue)
                .forEach(field -> field.textProperty().subscribe(this::showLine));
        Stream.of(dir, refresh, recursive)
                .forEach(flag -> flag.selectedProperty().subscribe(this::showLine));
        showLine();
    }

    @Override
    protected Node firstFocus() {
        return key;
    }

    @Override
    protected void send() {
        if (!value.isDisabled() && !value.mayWrite()) {
            return;
        }
        switch (form().read()) {
            case WriteForm.Parsed.Invalid(var fault) -> showError(page.text("write.fault." + fault));
            case WriteForm.Parsed.Ready(Write.DeletePrefix tree) -> preview(TreePath.deletedBy(tree));

            case WriteForm.Parsed.Ready(Write write)
            when replacesTtl(write) -> page.safeguard().beforeDetaching(write, () -> send(write));
            case WriteForm.Parsed.Ready(Write write) -> send(write);
        }
    }

    private void preview(TreePath deleted) {
        var _ = page.context()
                .background()
                .request(
                        () -> access.findInTree(deleted),
                        found -> found.ifPresentOrElse(
                                node -> {
                                    close();
                                    previewDelete.accept(node);
                                },
                                () -> showError(page.text("problem.notFound", deleted))),
                        failure -> showError(page.describe(failure)));
    }

    private static boolean replacesTtl(Write write) {
        return (write instanceof Write.Put && !write.guard().equals(Guard.ABSENT)) || write instanceof Write.SetTtl;
    }

    private void send(Write write) {
        action().setDisable(true);
        page.context()
                .background()
                .change(
                        ChangeIntent.ofKey(ChangeKind.of(write), access.locate(write.key()))
                                .<Map.Entry<WriteOutcome, Optional<ConflictText>>>from(Map.Entry::getKey),
                        () -> {
                            WriteOutcome outcome = access.write(write);
                            return Map.entry(outcome, ConflictText.of(access, write.guard(), outcome));
                        },
                        response -> showResult(response.getKey(), response.getValue()),
                        failure -> showResult(WriteOutcome.of(failure), Optional.empty()));
    }

    private WriteForm form() {
        Map<Flag, CheckBox> boxes = Map.of(Flag.DIR, dir, Flag.REFRESH, refresh, Flag.RECURSIVE, recursive);
        Set<Flag> flags = EnumSet.allOf(Flag.class);
        flags.removeIf(flag -> !Objects.requireNonNull(boxes.get(flag)).isSelected());
        return new WriteForm(
                method.getValue(),
                page.session().access().path(key.getText()),
                value.get(),
                ttl.getText(),
                prevIndex.getText(),
                prevValue.getText(),
                prevExist.getValue(),
                flags);
    }

    private void showLine() {
        boolean isPut = method.getValue() == Method.PUT;
        boolean isDelete = method.getValue() == Method.DELETE;
        refresh.setDisable(!isPut);
        prevExist.setDisable(!isPut);
        recursive.setDisable(!isDelete);
        ttl.setDisable(isDelete);
        value.setDisable(isDelete || (isPut && (dir.isSelected() || refresh.isSelected())));
        prevIndex.setDisable(method.getValue() == Method.POST);
        prevValue.setDisable(method.getValue() == Method.POST);
        dir.setDisable(method.getValue() == Method.POST);
        setImpact(form().read() instanceof WriteForm.Parsed.Ready(Write write) ? impact(write) : Impact.ONE_KEY);
        line.setText(
                switch (form().read()) {
                    case WriteForm.Parsed.Invalid(var fault) -> page.text("write.fault." + fault);
                    case WriteForm.Parsed.Ready(Write write) ->
                        page.cluster()
                                .apiRequests()
                                .of(write)
                                .map(page.cluster().requestText()::curl)
                                .map(line -> Texts.truncated(line, MAX_SHOWN))
                                .orElseGet(() -> page.text("copied.line.noRequest"));
                });
    }

    private Impact impact(Write write) {
        if (write instanceof Write.DeletePrefix) {
            // The preview of the delete asks.
            return Impact.NONE;
        }
        // A v2 directory expires with all its keys.
        boolean expiresDirectory = dir.isSelected() && write.ttl().toSeconds().isPresent();
        return expiresDirectory ? Impact.BULK : Impact.ONE_KEY;
    }

    private void showResult(WriteOutcome result, Optional<ConflictText> conflictText) {
        showError("");
        Nodes.show(response, result instanceof WriteOutcome.Applied);
        if (result instanceof WriteOutcome.Applied) {
            value.markUntyped();
        }
        switch (result) {
            case WriteOutcome.Applied(WriteEvent event) ->
                response.setText(describe(
                        Event.of(page.session().access().path(event.node().key()), event)));
            case WriteOutcome.Conflict _ ->
                showError(conflictText
                        .map(conflict -> conflict.describe(page::text))
                        .orElseGet(() -> page.text("write.conflict")));
            case WriteOutcome.Rejected(var problem) -> showError(page.describe(problem));
            case WriteOutcome.Unknown(var problem) -> showError(page.describe(problem));
        }
    }

    /** Describes the response, and updates the index field for the next conditional write. */
    private String describe(Event event) {
        if (!event.isDelete() && event.node() instanceof KeyRow) {
            prevIndex.setText(
                    prevIndex.getText().isBlank()
                            ? ""
                            : Long.toString(event.node().modRevision()));
        }
        return page.text(
                "write.done",
                event.label(),
                event.node().path(),
                Texts.number(event.node().modRevision()),
                event.prevNode()
                        .map(before -> Texts.number(before.modRevision()))
                        .orElse("\u2013"));
    }

    private static HBox row(VBox first, VBox second) {
        HBox row = new HBox(first, second);
        HBox.setHgrow(second, Priority.ALWAYS);
        HBox.setHgrow(first, Priority.SOMETIMES);
        row.getStyleClass().add("write-row");
        return row;
    }
}
