package io.e3fx.app.keys.operations;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.TtlText;
import io.e3fx.app.v2.V2Writes;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.CreateInOrder;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.stage.FileChooser;
import javafx.stage.Window;

/** Asks for the path, value and TTL of a new key or directory, and creates it. */
public final class NewNodeDialog extends RequestDialog {

    public enum Kind {
        KEY("key", Icon.ADD_KEY),
        DIRECTORY("directory", Icon.ADD_DIRECTORY),
        /** An in-order key: the cluster generates its name within a directory. */
        IN_ORDER("inOrder", Icon.ADD_KEY);

        private final String text;
        private final Icon icon;

        Kind(String text, Icon icon) {
            this.text = text;
            this.icon = icon;
        }
    }

    /**
     * The location of the new node.
     *
     * @param directory the default parent directory
     * @param connection determines the path syntax
     */
    public record Place(TreePath directory, ConnectionSettings connection) {
        /** Returns the initial text of the path field. */
        String text() {
            char separator = connection.separator();
            if (directory.isRoot()) {
                return separator == TreePath.SLASH ? directory.toString() : "";
            }
            return directory.toString() + separator;
        }
    }

    private final Kind kind;
    private final ConnectionSettings connection;
    private final KeyAccess access;
    private final PageContext context;
    private final Consumer<TreePath> onCreated;
    private final TextField path = new TextField();
    private final ValueField value;
    private final TextField ttl = new TextField();
    private Node firstFocus = path;
    private boolean suggestsName;

    /**
     * Creates the dialog.
     *
     * @param onCreated receives the path of the created node
     */
    public NewNodeDialog(
            Window owner, Kind kind, Place place, KeyAccess access, PageContext context, Consumer<TreePath> onCreated) {
        super(owner, kind.icon, context.texts(), "new." + kind.text);
        this.kind = kind;
        this.connection = place.connection();
        this.access = access;
        this.context = context;
        this.onCreated = onCreated;
        writesThrough(context.background().gate(), Impact.ONE_KEY);
        boolean isInOrder = kind == Kind.IN_ORDER;
        Controls ui = new Controls(context.texts(), "new");
        path.setId("new-path");
        path.setText(isInOrder ? place.directory().toString() : place.text());
        path.setPrefColumnCount(36);
        // A field selects its whole text when it gets the focus without a click. The user only adds a name.
        path.focusedProperty().subscribe((_, isFocused) -> {
            if (isFocused && !path.isPressed()) {
                context.background().mailbox().post(this::selectName);
            }
        });

        value = new ValueField("new-value", context, action(), this::showError, this::setAsking);
        scope().add(value::close);
        if (kind == Kind.KEY) {
            value.followName(path.textProperty());
        }
        askBeforeDropping(value::hasTypedValue, context.texts());

        append(
                field(text(isInOrder ? "new.inOrder.path" : "new.path"), path),
                KeyPathInput.install(path, connection, context.texts()));
        boolean mayLackSlash = !connection.has(Trait.TEXT_PATHS) && connection.separator() == TreePath.SLASH;
        if (isInOrder || mayLackSlash) {
            append(message(text(isInOrder ? "new.inOrder.remark" : "new.v3.remark")));
        }
        if (kind != Kind.DIRECTORY) {
            Button fromFile = ui.id("from-file", ui.button("fromFile", Icon.SAVE, this::chooseFile));
            fromFile.getStyleClass().addAll(Styles.SMALL, Styles.FLAT);
            value.addBesideName(fromFile);
            append(value);
            giveRoomTo(value);
            addStyleClass("new-key-dialog");
        }
        append(ui.field("ttl", ttl));
        window().addEventFilter(KeyEvent.KEY_PRESSED, this::createOnSave);
    }

    private void createOnSave(KeyEvent press) {
        if (Shortcuts.of(AppCommand.SAVE.shortcut().orElseThrow()).match(press) && !action().isDisabled()) {
            press.consume();
            action().fire();
        }
    }

    /** Selects a suggested name, so that typing replaces it. Otherwise the user continues at the end. */
    private void selectName() {
        int start = suggestsName ? path.getText().lastIndexOf(connection.separator()) + 1 : path.getLength();
        path.selectRange(start, path.getLength());
        suggestsName = false;
    }

    /** Shows the dialog with the exact bytes of another key, and with its lease or its remaining TTL. */
    public void showCopy(KeyRow source, TreePath suggestion) {
        KeyPathInput.suggest(path, suggestion.toString(), connection);
        suggestsName = true;
        value.setStored(source.value().orElse(Bytes.EMPTY));
        if (source.lease() != 0) {
            ttl.setText(Lease.hexId(source.lease()));
            Label remark = message(text("new.ttl.sourceLease"));
            remark.visibleProperty().bind(ttl.textProperty().isEqualTo(ttl.getText()));
            append(remark);
        } else if (source.expires()) {
            suggestTtl(source);
        }
        show();
    }

    /** Reads what is left of the TTL, because a v2 expiration is a time on the server's clock, which may differ from ours. */
    private void suggestTtl(KeyRow source) {
        source.remainingTtl().ifPresent(this::showTtl);
        String suggested = ttl.getText();
        var _ = context.background()
                .request(
                        () -> access.getAt(source.path()).flatMap(KeyNode::remainingTtl),
                        left -> left.filter(_ -> ttl.getText().equals(suggested))
                                .ifPresent(this::showTtl),
                        ShownErrors::logCause);
    }

    private void showTtl(Duration left) {
        ttl.setText(Long.toString(left.toSeconds()));
    }

    /** Shows the dialog with this path entered, so that the user starts with the value. */
    public void showFor(TreePath key) {
        path.setText(key.toString());
        firstFocus = value.input();
        show();
    }

    @Override
    protected Node firstFocus() {
        return firstFocus;
    }

    @Override
    protected void send() {
        String typed = path.getText().strip();
        TreePath key = connection.path(typed);
        boolean isNameMissing = typed.isEmpty() || typed.charAt(typed.length() - 1) == connection.separator();
        if (isNameMissing && kind != Kind.IN_ORDER) {
            showError(text("new.path.missing"));
            path.requestFocus();
            return;
        }
        Optional<Ttl> newTtl = parseTtl();
        if (newTtl.isEmpty()) {
            showError(text("new.ttl.wrong"));
            ttl.requestFocus();
            return;
        }
        if (!value.mayWrite()) {
            return;
        }
        action().setDisable(true);
        Write write = write(key, value.get(), newTtl.get());
        context.background()
                .write(ChangeIntent.ofKey(ChangeKind.WRITE, key), () -> access.write(write), this::showResult);
    }

    private Write write(TreePath key, Bytes newValue, Ttl newTtl) {
        return switch (kind) {
            case KEY -> Write.create(key.key(), newValue, newTtl);
            case DIRECTORY -> V2Writes.putDirectory(key, newTtl, Guard.Existence.MUST_NOT_EXIST);
            case IN_ORDER -> new CreateInOrder(key.key(), newValue, newTtl);
        };
    }

    private void showResult(WriteOutcome result) {
        switch (result) {
            case WriteOutcome.Applied(var event) -> {
                close();
                onCreated.accept(connection.path(event.node().key()));
            }
            case WriteOutcome.Conflict conflict ->
                showError(context.texts().get("problem.exists", connection.path(conflict.key())));
            case WriteOutcome.Rejected notDone ->
                showError(context.failureMessages().apply(notDone.failure()));
            case WriteOutcome.Unknown(var problem) ->
                showError(context.failureMessages().apply(problem));
        }
    }

    private Optional<Ttl> parseTtl() {
        String typed = ttl.getText().strip();
        Optional<Long> lease = connection.has(Trait.LEASES) ? Lease.id(typed) : Optional.empty();
        if (lease.isPresent()) {
            return Optional.of(new Ttl.OnLease(lease.get()));
        }
        return typed.isEmpty() ? Optional.of(Ttl.NONE) : TtlText.parse(typed).map(Ttl::of);
    }

    private void chooseFile() {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(text("new.fromFile"));
        File file = chooser.showOpenDialog(path.getScene().getWindow());
        if (file != null) {
            load(file.toPath());
        }
    }

    /** Makes the file's bytes the value. */
    void load(Path file) {
        ValueFile.read(file, context, connection, this::useFileContent, this::showError);
    }

    private void useFileContent(Bytes bytes) {
        value.set(bytes);
        showError("");
    }

    private String text(String name) {
        return context.texts().get(name);
    }
}
