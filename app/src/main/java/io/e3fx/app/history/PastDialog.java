package io.e3fx.app.history;

import atlantafx.base.theme.Styles;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.RequestDialog;
import io.e3fx.app.page.CoverageTexts;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.PastKeys;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyHistory;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.Tooltip;
import javafx.stage.Window;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/** A list of past changes, which are read while the dialog is there, and an action for those that are chosen. */
abstract class PastDialog extends RequestDialog {

    /** Reads the history in the cluster's newest revisions. */
    interface Reading {
        PastKeys.Result read(long maxRevisions) throws InterruptedException;
    }

    private final PageContext context;
    private final Reading reading;
    private final Label sentence = Nodes.label("", "dialog-sentence");
    private final ListView<Event> changes = new ListView<>();
    private final Button further = Nodes.button(Icon.HISTORY, "", this::lookFurther, Styles.SMALL);
    private long maxRevisions = KeyHistory.DEFAULT_REVISIONS;
    private Subscription underWay = Subscription.EMPTY;

    /**
     * Shows nothing yet: {@link #read} does.
     *
     * @param name of the texts
     * @param path what is asked about
     */
    PastDialog(Window owner, String name, Key path, Reading reading, PageContext context) {
        super(
                owner,
                Icon.HISTORY,
                context.texts().get(name + ".title"),
                button(context.texts().get(name + ".action", 0), ButtonBar.ButtonData.OK_DONE),
                button(context.texts().get("run.close"), ButtonBar.ButtonData.CANCEL_CLOSE));
        this.context = context;
        this.reading = reading;
        sentence.setId("past-sentence");
        sentence.setWrapText(true);
        sentence.setMinHeight(Label.USE_PREF_SIZE);
        further.setId("past-further");
        further.setTooltip(new Tooltip(text("past.further.cost")));
        changes.setId("past-changes");
        changes.setAccessibleText(context.texts().get(name + ".accessible"));
        changes.setCellFactory(_ -> new ChangeCell());
        Label title = Nodes.label(path.toString(), "dialog-path");
        title.setWrapText(true);
        content().getStyleClass().add("past");
        content().getChildren().addAll(title, sentence, further);
        action().setDisable(true);
        widen();
        onClosed(this::end);
    }

    /** Asks for the history; what was asked before is given up. */
    final void read() {
        sentence.setText(text("past.reading"));
        Nodes.show(sentence, true);
        Nodes.show(further, false);
        underWay.unsubscribe();
        long revisions = maxRevisions;
        underWay = context.background().runInterruptibly(() -> reading.read(revisions), this::show);
    }

    private void lookFurther() {
        maxRevisions = KeyHistory.further(maxRevisions);
        changes.requestFocus();
        read();
    }

    final ListView<Event> changes() {
        return changes;
    }

    @Override
    protected final Node firstFocus() {
        return changes;
    }

    final String text(String name, Object... arguments) {
        return context.texts().get(name, arguments);
    }

    /** What a line says. */
    abstract String line(Event change);

    /** Chooses what is most likely wanted; there is at least one. */
    abstract void choose();

    /** What is said of a history with nothing in it. */
    abstract String nothing();

    /** Ends what is under way: the dialog is gone. */
    void end() {
        underWay.unsubscribe();
    }

    private void show(PastKeys.Result result) {
        switch (result) {
            case PastKeys.Result.Found found -> {
                sentence.setText(about(found));
                Nodes.show(sentence, !sentence.getText().isEmpty());
                further.setText(CoverageTexts.action(found.coverage(), context.texts()));
                Nodes.show(further, !found.isCut() && !found.coverage().isExhaustive());
                changes.getItems().setAll(found.changes());
                if (!found.changes().isEmpty()) {
                    choose();
                }
                fit();
            }
            case PastKeys.Result.Failed(var problem) -> {
                Nodes.show(sentence, false);
                refuse(context.sentences().apply(problem));
                action().setDisable(true);
            }
        }
    }

    private String about(PastKeys.Result.Found found) {
        String what = found.changes().isEmpty() ? nothing() : found.isCut() ? text("past.cut") : "";
        return context.texts().join(what, CoverageTexts.sentence(found.coverage(), context.texts()));
    }

    private final class ChangeCell extends ListCell<Event> {
        @Override
        protected void updateItem(@Nullable Event change, boolean isEmpty) {
            super.updateItem(change, isEmpty);
            if (isEmpty || change == null) {
                setText(null);
                setGraphic(null);
                return;
            }
            setText(line(change));
            setGraphic(new IconView(
                    switch (change.action()) {
                        case CREATE -> Icon.ADD_KEY;
                        case DELETE, COMPARE_AND_DELETE, EXPIRE -> Icon.DELETE;
                        case GET, SET, UPDATE, COMPARE_AND_SWAP -> Icon.EDIT;
                    }));
        }
    }
}
