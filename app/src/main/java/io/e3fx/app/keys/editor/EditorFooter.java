package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.LineEndings;
import io.e3fx.app.format.ValueSize;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import org.jspecify.annotations.Nullable;

/** Shows the value's size, its line endings, how many replacement characters (U+FFFD) it contains, and whether it is a draft. */
final class EditorFooter extends HBox {

    private final Texts texts;
    private final Label size = Nodes.label("", "footer-text");
    private final MenuButton lineEndings = new MenuButton();
    private final Label replaced = Nodes.label("", "tag", "draft");
    private final Label draft = Nodes.label("", "tag", "draft");

    /** The value whose size is displayed, kept so that an unchanged value is not measured again; initially null. */
    private @Nullable Bytes counted;

    private Bytes latest = Bytes.EMPTY;
    private boolean isSizeHeld;
    private LineEndings latestEndings = LineEndings.NONE;
    private Optional<KeyNode> draftBase = Optional.empty();
    private Set<TreePath> unstored = Set.of();

    EditorFooter(Texts texts, Consumer<LineEndings> changeLineEndings) {
        this.texts = texts;
        getStyleClass().add("pane-footer");
        setAlignment(Pos.CENTER_LEFT);
        lineEndings.setId("line-ending");
        lineEndings.getStyleClass().addAll(Styles.SMALL, Styles.FLAT);
        lineEndings.setMinWidth(USE_PREF_SIZE);
        lineEndings.setPopupSide(Side.TOP);
        lineEndings.setTooltip(new Tooltip(texts.get("editor.lineEnding")));
        for (LineEndings ending : List.of(LineEndings.LF, LineEndings.CRLF)) {
            MenuItem item = new MenuItem(texts.get("editor.lineEnding.use." + ending));
            item.setOnAction(_ -> {
                if (ending != latestEndings) {
                    changeLineEndings.accept(ending);
                }
            });
            lineEndings.getItems().add(item);
        }
        getChildren().addAll(size, lineEndings, replaced, Nodes.spacer(), draft);
    }

    void showLineEndings(LineEndings endings) {
        latestEndings = endings;
        if (isSizeHeld) {
            return;
        }
        Nodes.show(lineEndings, endings != LineEndings.NONE);
        lineEndings.setText(endings == LineEndings.MIXED ? texts.get("editor.lineEnding.MIXED") : endings.name());
        lineEndings.setAccessibleText(texts.get("editor.lineEnding") + ": " + lineEndings.getText());
    }

    void show(EditState state, KeyNode node, Bytes value) {
        latest = value;
        if (!isSizeHeld && !value.equals(counted)) {
            count(value);
        }
        boolean isDraft = state instanceof EditState.Editing editing && editing.isChanged();
        draftBase = isDraft ? Optional.of(node) : Optional.empty();
        showDraft();
    }

    /** Sets the keys whose drafts could not be written to disk. */
    void setUnstored(Set<TreePath> keys) {
        unstored = keys;
        showDraft();
    }

    private void showDraft() {
        Nodes.show(draft, draftBase.isPresent());
        draftBase.ifPresent(base -> {
            boolean isUnstored = unstored.contains(base.path());
            Nodes.toggleStyleClass(draft, "unstored", isUnstored);
            draft.setText(
                    isUnstored
                            ? texts.get("editor.unstored")
                            : texts.get("editor.draft", Texts.number(base.modRevision())));
        });
    }

    /** Keeps the displayed size and line endings while the value is not yet in the layout in which it is stored. */
    void holdSize(boolean isHeld) {
        isSizeHeld = isHeld;
        if (!isHeld) {
            count(latest);
            showLineEndings(latestEndings);
        }
    }

    private String describeSize(Bytes value) {
        ValueSize now = ValueSize.of(value);
        if (!value.isText()) {
            // Binary data may be displayed as decoded lines, but those are not part of the value.
            return texts.get("editor.size.binary", now.byteCount());
        }
        String counts = texts.get("editor.size", now.byteCount(), now.lineCount());
        if (now.lineCount() != 1 || value.indexOf('\n', 0) < 0) {
            return counts;
        }
        return texts.get("editor.size.newline", counts);
    }

    private void count(Bytes value) {
        counted = value;
        size.setText(describeSize(value));
        Optional<ValueWarning.LostBytes> warning = ValueWarning.LostBytes.of(value);
        Nodes.show(replaced, warning.isPresent());
        warning.ifPresent(found -> replaced.setText(texts.get("editor.replaced", found.replacementCount())));
    }
}
