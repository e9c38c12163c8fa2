package io.e3fx.app.keys.operations;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.ValueEdit;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows the selected row of a preview: how its value changes, or the whole new value, which the user can edit if it is
 * text. Confined to the FX thread.
 */
public final class PreviewValue extends VBox implements AutoCloseable {

    /** A put as it was planned. */
    private record Shown(int row, PlanItem<KeyEntry> put, TreePath key, boolean mayEdit) {
        Bytes sourceValue() {
            return put.source().value().orElse(Bytes.EMPTY);
        }
    }

    private final EditedValues edits;
    private final PageContext context;
    private final Controls ui;
    private final ComparisonView comparison;
    private final ValuePane editor;
    private final VBox editorBox;
    private final Label title = Nodes.label("", "comparison-title");
    private final Button toValue;
    private final Button toChanges;
    private final Label status = Nodes.paragraph("", "remark");
    private final Button discard;
    private final Subscriptions subscriptions = new Subscriptions();
    private final Set<ValueEdit> warned = new HashSet<>();
    private final Set<ValueEdit> warnedAsDeselected = new HashSet<>();
    private Optional<Shown> shown = Optional.empty();
    private char separator = TreePath.SLASH;
    private Optional<ComparedSides> sides = Optional.empty();
    private String comparedKey = "";
    private boolean prefersValue;
    private boolean isReversed;
    private Runnable drawDiff = () -> {};

    /** Creates the view without a row. */
    public PreviewValue(EditedValues edits, PageContext context) {
        this.edits = edits;
        this.context = context;
        ui = new Controls(context.texts(), "preview");
        toValue = ui.button("edit", Icon.EDIT, () -> switchView(true));
        toChanges = ui.button("changes", () -> switchView(false));
        discard = ui.button("discard", this::discard);
        comparison = new ComparisonView(context.background(), context.texts(), toValue);
        editor = new ValuePane(context.texts().get("new.value"), context.values());
        editor.useInForm("preview-value");
        editor.addEventHandler(KeyEvent.KEY_PRESSED, press -> ValueField.runShortcut(press, editor));
        title.setMinWidth(0);
        editorBox =
                Nodes.column("preview-editor", Nodes.row("comparison-bar", title, Nodes.spacer(), toChanges), editor);
        Stream.of(comparison, editorBox, editor).forEach(part -> VBox.setVgrow(part, Priority.ALWAYS));
        getStyleClass().add("preview-value");
        getChildren().addAll(comparison, editorBox, Nodes.row("preview-edits", Nodes.grow(status), discard));
        subscriptions.add(editor.valueProperty().subscribe((_, value) -> typed(value)));
        // The pane is still loading the value when it reports the charset.
        subscriptions.add(editor.charsetProperty()
                .subscribe((_, _) -> context.background().mailbox().post(this::updateEditable)));
        subscriptions.add(edits.editsProperty().subscribe((_, _) -> showStatus()));
        clear();
    }

    /** Names the sides of a comparison in the titles, instead of a current and a new value. */
    void nameSides(ComparedSides both, boolean startsThere) {
        sides = Optional.of(both);
        isReversed = startsThere;
        drawDiff.run();
    }

    /** Sets the name that the next key has in the titles of a comparison. */
    void nameKey(String name) {
        comparedKey = name;
    }

    private String title(String name, String otherwise, TreePath key) {
        return sides.map(both -> both.text(name, comparedKey, context.texts()))
                .orElseGet(() -> context.texts().get(otherwise, key));
    }

    public void clear() {
        shown = Optional.empty();
        showParts(false, false);
    }

    /** Shows a diff that cannot be edited, such as that of a deletion. */
    public void showDiff(TreePath key, Optional<KeyEntry> before, Optional<KeyEntry> after) {
        shown = Optional.empty();
        Nodes.show(toValue, false);
        compare(key, before, after.flatMap(KeyEntry::value).orElse(Bytes.EMPTY));
    }

    /**
     * Shows a put with its edit, if it has one.
     *
     * @param put the put in this row of the plan without edits
     */
    public void showPut(Plan plan, int row, PlanItem<KeyEntry> put, TreePath key) {
        if (put.blocker().isPresent()) {
            clear();
        } else {
            show(new Shown(row, put, key, plan.mayEdit(put)));
        }
    }

    private void show(Shown next) {
        separator = next.key().separator();
        Bytes value = edits.value(next.row()).orElse(next.sourceValue());
        // Without a row, loading the pane does not count as typing.
        shown = Optional.empty();
        editor.setEditable(false);
        boolean differs = next.put()
                .existing()
                .flatMap(KeyEntry::value)
                .filter(old -> !old.equals(value))
                .isPresent();
        if (differs && !prefersValue) {
            shown = Optional.of(next);
            boolean isEditable = next.mayEdit() && ByteKind.of(next.sourceValue()) == ByteKind.TEXT;
            toValue.setText(ui.text(isEditable ? "edit" : "whole"));
            Nodes.show(toValue, true);
            compare(next.key(), next.put().existing(), value);
            return;
        }
        editor.setBase(next.sourceValue());
        editor.show(next.key(), value);
        shown = Optional.of(next);
        Nodes.show(toChanges, next.put().existing().isPresent());
        showParts(false, true);
        updateEditable();
    }

    private void compare(TreePath key, Optional<KeyEntry> before, Bytes after) {
        Bytes old = before.flatMap(KeyEntry::value).orElse(Bytes.EMPTY);
        drawDiff = () -> comparison.show(
                sides.map(both -> both.inOrder(isReversed).text("diff", comparedKey, context.texts()))
                        .orElseGet(() -> context.texts().get("differences.compare", key)),
                context.decrypted(key.key(), isReversed ? after : old, isReversed ? old : after));
        drawDiff.run();
        showParts(true, false);
    }

    private void showParts(boolean showsDiff, boolean showsValue) {
        Nodes.show(comparison, showsDiff);
        Nodes.show(editorBox, showsValue);
        showStatus();
    }

    private void switchView(boolean toEditor) {
        prefersValue = toEditor;
        Shown now = shown.orElseThrow();
        if (toEditor) {
            show(now);
            editor.focus();
        } else if (editor.invalidInputProperty().get()) {
            editor.focus();
        } else {
            Nodes.show(toValue, true);
            compare(now.key(), now.put().existing(), editor.valueProperty().get());
            comparison.focus();
        }
    }

    /** Bytes that are not UTF-8 become text once the user has selected their charset. */
    private void updateEditable() {
        shown.filter(_ -> editorBox.isVisible()).ifPresent(now -> {
            ByteKind kind = ByteKind.of(now.sourceValue());
            boolean hasCharset = !editor.selectedCharset(now.key()).equals(StandardCharsets.UTF_8);
            boolean isEditable = now.mayEdit() && (kind == ByteKind.TEXT || (kind == ByteKind.OTHER && hasCharset));
            editor.setEditable(isEditable);
            String name = isEditable ? "editable" : "value";
            title.setText(title(name, "preview." + name, now.key()));
        });
    }

    private void typed(Bytes value) {
        shown.filter(now -> now.mayEdit()
                        && editorBox.isVisible()
                        && !editor.invalidInputProperty().get())
                .ifPresent(now -> edits.put(new ValueEdit(now.row(), now.put(), value)));
    }

    private void discard() {
        edits.clear();
        shown.ifPresent(this::show);
    }

    private void showStatus() {
        status.setText(ui.text("edited", edits.get().size()));
        Nodes.show(discard.getParent(), !edits.isEmpty());
    }

    /**
     * Whether the edited values may be written now. If not, says why; a warning is given once for each value.
     *
     * @param cleared the rows that are not selected, whose edits would be lost
     */
    public boolean mayWrite(BitSet cleared, Consumer<String> showError) {
        if (editorBox.isVisible() && editor.invalidInputProperty().get()) {
            editor.focus();
            return false;
        }
        return confirmsDeselected(cleared, showError) && confirmsSyntax(cleared, showError);
    }

    private boolean confirmsDeselected(BitSet cleared, Consumer<String> showError) {
        List<ValueEdit> lost =
                edits.get().stream().filter(edit -> cleared.get(edit.row())).toList();
        if (!warnedAsDeselected.addAll(lost)) {
            return true;
        }
        TreePath key = TreePath.of(lost.getFirst().planned().target().bytes(), separator);
        showError.accept(ui.text("deselected", lost.size(), key));
        return false;
    }

    private boolean confirmsSyntax(BitSet cleared, Consumer<String> showError) {
        List<String> warnings = new ArrayList<>();
        for (ValueEdit edit : edits.get()) {
            Bytes source = edit.planned().source().value().orElse(Bytes.EMPTY);
            if (cleared.get(edit.row()) || !warned.add(edit)) {
                continue;
            }
            TreePath key = TreePath.of(edit.planned().target().bytes(), separator);
            Charset charset = editor.selectedCharset(key);
            Optional<ValueWarning> warning = ValueWarning.of(
                    key,
                    context.choices().format(key),
                    EncodedText.toUtf8(source, charset),
                    EncodedText.toUtf8(edit.value(), charset));
            switch (warning.orElse(null)) {
                case ValueWarning.Broken broken ->
                    warnings.add(ui.text("broken", key, context.texts().get(broken.title())));
                case ValueWarning.Repeated(String path) -> warnings.add(ui.text("repeated", key, path));
                case ValueWarning.UnpairedBrace _ -> warnings.add(ui.text("brace", key));
                case ValueWarning.BrokenMessage _ -> warnings.add(ui.text("protobuf", key));
                case ValueWarning.LostBytes _ -> {}
                case null -> {}
            }
        }
        if (!warnings.isEmpty()) {
            warnings.add(ui.text("anyway"));
            showError.accept(context.texts().join(warnings.stream()));
        }
        return warnings.isEmpty();
    }

    @Override
    public void close() {
        shown = Optional.empty();
        subscriptions.close();
        comparison.close();
        editor.close();
    }
}
