package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Breadcrumb;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.BooleanExpression;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/** Shows the path of the current key and the editor's buttons. */
final class EditorHeader extends HBox {

    private static final double NARROW = 600;
    private static final double MIN_PATH_WIDTH = 160;

    private final EditorViewModel model;
    private final EditorActions actions;
    private final Texts texts;
    private final Breadcrumb breadcrumb;
    private final Button find;
    private final Button edit;
    private final Button save;
    private final Button revert;
    private final Button delete;
    private final BooleanExpression isNotViewing;
    private final StackPane pageButton = new StackPane();
    private final ToggleButton compare = new ToggleButton();
    private Optional<TreePath> shownPath = Optional.empty();

    /**
     * Creates an empty header.
     *
     * @param notice takes its room from the path, so that no button moves
     * @param begin starts editing
     * @param focusValue returns the focus to the value, so that typing continues there after a click on a button
     */
    EditorHeader(
            EditorViewModel model,
            EditorPages pages,
            EditorActions actions,
            Texts texts,
            Button notice,
            Runnable begin,
            Runnable saveDraft,
            Runnable focusValue) {
        this.model = model;
        this.actions = actions;
        this.texts = texts;
        getStyleClass().add("pane-header");
        setAlignment(Pos.CENTER_LEFT);
        breadcrumb = new Breadcrumb(actions::open);
        find = Nodes.iconButton(Icon.SEARCH, texts.get("value.find"), () -> {});
        find.setId("value-find");
        edit = Nodes.button(Icon.EDIT, texts.get("editor.edit"), begin, Styles.ACCENT);
        save = Nodes.button(
                Icon.SAVE,
                texts.get("editor.save"),
                () -> {
                    focusValue.run();
                    saveDraft.run();
                },
                Styles.ACCENT);
        revert = Nodes.button(Icon.REVERT, texts.get("editor.revert"), () -> {
            model.revert();
            focusValue.run();
        });
        delete = Nodes.iconButton(Icon.DELETE, texts.get("editor.delete"), this::delete, Styles.DANGER);
        new Controls(texts, "editor").named("compare", compare).setGraphic(Icon.HISTORY.view());
        compare.setOnAction(_ -> {
            pages.toggleDraftChange();
            focusValue.run();
        });
        edit.setId("edit");
        save.setId("save");
        save.disableProperty()
                .bind(model.stateProperty()
                        .map(state -> !(state instanceof EditState.Editing editing && editing.isChanged())));
        revert.setId("revert");
        delete.setId("delete");
        isNotViewing = BooleanExpression.booleanExpression(
                model.stateProperty().map(state -> !(state instanceof EditState.Viewing)));
        delete.disableProperty().bind(isNotViewing);
        compare.setId("compare");
        revert.setTooltip(new Tooltip(texts.get("editor.revert")));
        for (ButtonBase button : List.of(edit, save, revert, compare)) {
            button.setMinWidth(USE_PREF_SIZE);
            button.setAccessibleText(button.getText());
        }
        widthProperty().map(width -> width.doubleValue() < NARROW).subscribe(this::arrange);
        HBox path = Nodes.row(
                "editor-path", breadcrumb, Nodes.iconButton(Icon.COPY, texts.get("editor.copyPath"), this::copyPath));
        path.setMinWidth(0);
        path.setPrefWidth(0);
        path.visibleProperty()
                .bind(notice.visibleProperty().not().or(path.widthProperty().greaterThan(MIN_PATH_WIDTH)));
        HBox lead = Nodes.grow(Nodes.row("editor-lead", notice, Nodes.grow(path)));
        lead.setMinSize(0, 0);
        lead.setPrefSize(0, 0);
        List.of(this, compare, revert, save).forEach(part -> Nodes.show(part, false));
        Nodes.addLazily(this, lead, pageButton, find, compare, revert, save, edit, delete);
    }

    /** In a narrow header, reduces the less used buttons to icons to leave space for the path. */
    private void arrange(boolean isNarrow) {
        for (ButtonBase button : List.of(revert, compare)) {
            button.setContentDisplay(isNarrow ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT);
        }
        boolean hasValue = model.stateProperty().get().shown().isPresent() || edit.isVisible();
        boolean isCrowded = isNarrow && save.isVisible();
        Nodes.show(find, hasValue && !isCrowded);
        Nodes.show(pageButton, !isCrowded);
    }

    void setPageButton(Button button) {
        pageButton.getChildren().setAll(button);
    }

    void setOnFind(Runnable action) {
        find.setOnAction(_ -> action.run());
    }

    void show(EditState state, EditorPages.Page page) {
        if (!state.path().equals(shownPath)) {
            shownPath = state.path();
            shownPath.ifPresent(breadcrumb::show);
        }
        Nodes.show(this, state.path().isPresent());
        boolean isEditing = state instanceof EditState.Editing;
        boolean isViewing = state instanceof EditState.Viewing || state instanceof EditState.Loading;
        boolean isBusy = state.typed().isPresent() && !isEditing;
        boolean isMerging = page instanceof EditorPages.Page.Merging;
        Nodes.show(edit, isViewing);
        // Keep Delete visible during an edit. If it reappeared in Save's position after saving, the second click of a
        // double-click on Save would land on Delete.
        Nodes.show(delete, isViewing || isEditing || isBusy);
        Nodes.show(save, (isEditing || isBusy) && !isMerging);
        Nodes.show(revert, (isEditing || isBusy) && !isMerging);
        Nodes.show(compare, (isEditing || isBusy) && !isMerging);

        revert.setDisable(!isEditing);
        compare.setDisable(!(state instanceof EditState.Editing editing && editing.isChanged()) && !isBusy);
        compare.setSelected(page instanceof EditorPages.Page.DraftChange);
        save.setText(texts.get(isBusy ? "editor.saving" : "editor.save"));
        arrange(getWidth() < NARROW);
    }

    void enableWhen(BooleanExpression canEdit, BooleanExpression canSave, BooleanExpression canDelete) {
        edit.disableProperty().bind(canEdit.not().or(isNotViewing));
        save.disableProperty().bind(canSave.not());
        delete.disableProperty().bind(canDelete.not().or(isNotViewing));
    }

    private void delete() {
        model.stateProperty().get().shown().ifPresent((KeyNode node) -> actions.delete(node));
    }

    private void copyPath() {
        model.stateProperty().get().path().ifPresent(path -> actions.copy(path.text(), texts.get("copied.path")));
    }
}
