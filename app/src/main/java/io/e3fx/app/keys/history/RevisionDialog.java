package io.e3fx.app.keys.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.browser.KeyTreeView;
import io.e3fx.app.keys.history.RevisionViewModel.State;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** The key tree at an earlier revision. It is modal, so no command of the live page can be applied to its selection. */
final class RevisionDialog {

    private final Page page;
    private final RevisionViewModel model;
    private final Dialog<ButtonType> dialog;
    private final Banner banner = new Banner();
    private final TextField revision = new TextField();
    private final Label invalid;
    private final Button previous;
    private final Button next;
    private final EmptyState message = new EmptyState();
    private final BorderPane treePane = new BorderPane();
    private final PastValueView value;
    private final SplitPane split;
    private Optional<KeyTreeView> tree = Optional.empty();

    /** A dialog that selects and expands {@code start}. */
    RevisionDialog(Window owner, Page page, PastRevisions revisions, Key start) {
        this.page = page;
        PageContext context = page.context();
        model = new RevisionViewModel(
                revisions, page.cluster().keys().top(), start, context.background(), context.failureMessages());
        invalid = Nodes.label(page.text("revision.invalid"), "field-problem");
        previous = Nodes.iconButton(Icon.CHEVRON_LEFT, page.text("revision.previous"), () -> model.step(-1));
        next = Nodes.iconButton(Icon.CHEVRON_RIGHT, page.text("revision.next"), () -> model.step(1));
        value = new PastValueView(page);
        split = new SplitPane(treePane, value);
        split.setDividerPositions(0.42);
        StackPane body = new StackPane(message, split);
        body.getStyleClass().add("past-frame");
        VBox.setVgrow(body, Priority.ALWAYS);
        VBox content = new VBox(banner, toolbar(), body);
        dialog = Dialogs.create(owner);
        dialog.getDialogPane().getStyleClass().add("revision-dialog");
        dialog.setTitle(page.text("revision.title", page.host().title(page.cluster())));

        dialog.getDialogPane().setContent(content);
        dialog.getDialogPane()
                .getButtonTypes()
                .add(new ButtonType(page.text("run.close"), ButtonBar.ButtonData.CANCEL_CLOSE));
        dialog.setOnHidden(_ -> {
            model.close();
            value.close();
        });
        model.stateProperty().subscribe(this::show);
        model.valueProperty().subscribe(value::show);
    }

    /** Opens the dialog at a revision; 0 stands for the current one. */
    void open(long first) {
        model.open(first);
        dialog.show();
        revision.requestFocus();
    }

    private HBox toolbar() {
        Label name = Nodes.label(page.text("revision.field"), "field-name");
        name.setLabelFor(revision);
        revision.setId("revision");
        revision.setAccessibleText(name.getText());
        revision.setOnAction(_ -> openTyped());
        previous.setId("revision-previous");
        next.setId("revision-next");
        Button go = Nodes.button(Icon.HISTORY, page.text("revision.go"), this::openTyped);
        HBox toolbar = new HBox(name, previous, revision, next, go, invalid);
        toolbar.setAlignment(Pos.CENTER_LEFT);
        toolbar.getStyleClass().add("past-toolbar");
        return toolbar;
    }

    private void openTyped() {
        RevisionViewModel.parse(revision.getText()).ifPresentOrElse(model::open, () -> Nodes.show(invalid, true));
    }

    private void show(State state) {
        String number = Texts.number(state.revision());
        tree.ifPresent(KeyTreeView::close);
        tree = Optional.empty();
        treePane.setCenter(null);
        showRevision(state.revision());
        Nodes.show(split, state instanceof State.Shown);
        Nodes.show(message, !split.isVisible());
        switch (state) {
            case State.Loading _ -> message.display(Icon.STARTING, page.text("tree.loading"), "");
            case State.Shown shown -> showTree(shown);
            case State.Compacted(var _, long oldest) ->
                message.display(
                        Icon.WARNING,
                        page.text("revision.compacted", number),
                        page.text("revision.compacted.sentence", Texts.number(oldest)),
                        openButton("revision.open", oldest));
            case State.Future(var _, long current) ->
                message.display(
                        Icon.WARNING,
                        page.text("revision.future", number),
                        page.text("revision.future.sentence", Texts.number(current)),
                        openButton("revision.open", current));
            case State.Failed(long failed, var problem) ->
                message.display(
                        Icon.ERROR,
                        page.text("revision.failed"),
                        page.context().failureMessages().apply(problem),
                        openButton("revision.retry", failed));
        }
        banner.display(
                Banner.Tone.WARNING,
                state instanceof State.Shown ? page.text("revision.banner", number) : page.text("revision.notLive"),
                state instanceof State.Shown shown
                        ? page.text("revision.banner.sentence", Texts.number(shown.currentRevision()))
                        : page.text("revision.notLive.sentence"));
    }

    /** Shows the revision number, without overwriting what the user typed while that revision was loading. */
    private void showRevision(long shown) {
        if (shown > 0 && !Long.valueOf(shown).equals(revision.getUserData())) {
            revision.setUserData(shown);
            revision.setText(Long.toString(shown));
            revision.selectAll();
        }
        Nodes.show(invalid, false);
        previous.setDisable(shown <= 1);
        next.setDisable(shown == 0);
    }

    private void showTree(State.Shown shown) {
        KeyTreeView view = new KeyTreeView(
                shown.tree(), page.context().texts(), page.context().clock());
        view.control().setId("revision-tree");
        tree = Optional.of(view);
        treePane.setCenter(view);
    }

    private Button openButton(String text, long target) {
        Button button = Nodes.button(
                Icon.HISTORY, page.text(text, Texts.number(target)), () -> model.open(target), Styles.ACCENT);
        button.setId("revision-open");
        return button;
    }
}
