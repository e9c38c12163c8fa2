package io.e3fx.app.ui.diff;

import io.e3fx.app.format.ValueChange;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WrappingRow;
import io.e3fx.app.ui.text.DisclosureBoxes;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.Disclosure;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The summary and the line diff of two values, with buttons for the next and the previous change. */
public final class ComparisonView extends BorderPane implements AutoCloseable {

    private final ComparisonViewModel model;
    private final Texts texts;
    private final Label title = Nodes.label("", "comparison-title");
    private final Label count = Nodes.label("", "footer-text");
    private final Label summary = Nodes.truncating(Nodes.label("", "change-summary"));
    private final Button previous;
    private final Button next;
    private final DisclosureBoxes boxes;
    private final HBox bar;
    private final DifferenceList list;
    private final EmptyState empty = new EmptyState();
    private final Subscriptions subscriptions = new Subscriptions();

    /** The diff as one searchable text. */
    private final TextBuffer lines = new TextBuffer();

    private boolean isFollowing;
    private boolean hasSummary = true;
    private Key key = Key.EMPTY;
    private Bytes before = Bytes.EMPTY;
    private Bytes after = Bytes.EMPTY;

    /**
     * Creates an empty view.
     *
     * @param more extra controls for the end of the toolbar
     */
    public ComparisonView(Background background, Texts texts, Node... more) {
        this.model = new ComparisonViewModel(background);
        this.texts = texts;
        getStyleClass().add("comparison");
        list = new DifferenceList(texts.get("compare.accessible"), texts, DifferenceList.Numbers.SHOWN);
        list.setId("difference");
        Controls ui = new Controls(texts, "compare");
        previous = ui.iconButton("previous", "Shift+F7", Icon.CHEVRON_UP, () -> go(-1));
        next = ui.iconButton("next", "F7", Icon.CHEVRON_DOWN, () -> go(1));
        previous.setId("previous-change");
        next.setId("next-change");
        title.setMinWidth(0);
        HBox.setHgrow(title, Priority.SOMETIMES);
        boxes = new DisclosureBoxes(texts, disclosure -> model.compare(key, before, after, disclosure));
        bar = new WrappingRow("comparison-bar", title, count, Nodes.spacer(), previous, next);
        bar.getChildren().addAll(more);
        summary.setWrapText(true);
        setTop(new VBox(bar, summary));
        setBottom(boxes);
        setCenter(new StackPane(list, empty));
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        subscriptions.add(model.stateProperty().subscribe(state -> show(state)));
        subscriptions.add(lines.stateProperty().subscribe(this::follow));
        subscriptions.add(
                list.getSelectionModel().selectedIndexProperty().subscribe(now -> searchFrom(now.intValue())));
    }

    /**
     * Shows the diff of two values, after decoding them into readable text. If the values differ from those shown
     * before, any secrets that the user has revealed are masked again.
     *
     * @param heading the title, which names the two values
     */
    public void show(String heading, ChangeSummaries.Values values) {
        title.setText(heading);
        key = values.key();
        if (!values.before().equals(before) || !values.after().equals(after)) {
            before = values.before();
            after = values.after();
            boxes.offerFor(List.of(before, after));
            boxes.select(new Disclosure(boxes.selected().managedFields(), false));
        }
        model.compare(key, before, after, boxes.selected());
    }

    /** The displayed lines as one text. Selecting a range in it selects the corresponding row and scrolls to it. */
    public TextBuffer lines() {
        return lines;
    }

    /** Places the find bar above the diff. */
    public void setFindBar(Node findBar) {
        setTop(new VBox(bar, summary, findBar));
    }

    /** Leaves out the summary, to save height beside a list whose selected row already has it. */
    public void omitSummary() {
        hasSummary = false;
    }

    /** Leaves out the summary and the toolbar, for a low pane. F7 still moves to the next change. */
    public void showOnlyLines() {
        setTop(null);
    }

    /** Appends this view to a dialog, which then closes it. */
    public Form addTo(Form form) {
        return form.add(in(form));
    }

    /** Styles this view for a dialog, and widens the dialog, which then closes the view. */
    public ComparisonView in(RequestDialog dialog) {
        getStyleClass().add("in-dialog");
        dialog.widen();
        dialog.onClosed(this::close);
        return this;
    }

    /** Focuses the diff. While there is none, this view holds the focus for it. */
    public void focus() {
        (list.isVisible() ? list : this).requestFocus();
    }

    @Override
    public void close() {
        subscriptions.close();
        model.clear();
    }

    private void show(ComparisonViewModel.State state) {
        switch (state) {
            case ComparisonViewModel.State.Working _ -> {
                list.show(state);
                summary.setText("");
                lines.show("");
                count.setText("");
                empty.display(Icon.STARTING, texts.get("compare.working"), "");
                showList(false);
            }
            case ComparisonViewModel.State.Failed(String details) ->
                empty.display(Icon.ERROR, texts.get("problem.defect", details), "");
            case ComparisonViewModel.State.Ready(Difference difference, Optional<ValueChange> change) -> {
                isFollowing = true;
                list.show(difference);
                lines.show(list.text());
                isFollowing = false;
                searchFrom(list.getSelectionModel().getSelectedIndex());
                boolean hasBoth = !before.isEmpty() && !after.isEmpty();
                summary.setText(change.filter(_ -> hasBoth && !difference.isEmpty())
                        .map(found -> ChangeText.of(found, texts))
                        .orElse(""));
                count.setText(texts.get("compare.count", difference.addedCount(), difference.removedCount()));
                if (before.equals(after)) {
                    empty.display(Icon.CHECK, texts.get("compare.same.title"), texts.get("compare.same.sentence"));
                } else {
                    empty.display(Icon.INFO, texts.get("compare.hidden.title"), texts.get("compare.hidden.sentence"));
                }
                showList(!difference.isEmpty());
            }
        }
        Nodes.show(summary, hasSummary && !summary.getText().isEmpty());
        previous.setDisable(list.getItems().isEmpty());
        next.setDisable(list.getItems().isEmpty());
    }

    private void showList(boolean isShown) {
        boolean hadFocus = Nodes.isFocusOwner(this) || Nodes.isFocusOwner(list);
        Nodes.show(list, isShown);
        Nodes.show(empty, !isShown);
        if (hadFocus) {
            focus();
        }
    }

    /** Moves to the change after or before the selected line, wrapping around. */
    private void go(int direction) {
        List<Integer> changes = list.changeStarts();
        if (changes.isEmpty()) {
            return;
        }
        int now = list.getSelectionModel().getSelectedIndex();
        List<Integer> ahead = changes.stream()
                .filter(place -> direction > 0 ? place > now : place < now)
                .toList();
        if (direction > 0) {
            list.reveal(ahead.isEmpty() ? changes.getFirst() : ahead.getFirst());
        } else {
            list.reveal(ahead.isEmpty() ? changes.getLast() : ahead.getLast());
        }
    }

    /** Reveals the row of the current search match. */
    private void follow(TextBuffer.State found) {
        if (found.from() < found.to() && !isFollowing) {
            isFollowing = true;
            list.reveal(list.indexAt(found.from()));
            isFollowing = false;
        }
    }

    /** Makes the search continue from the selected row. */
    private void searchFrom(int row) {
        if (isFollowing || row < 0 || row >= list.getItems().size()) {
            return;
        }
        int place = list.offsetOf(row);
        lines.select(place, place);
    }

    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.F7) {
            go(press.isShiftDown() ? -1 : 1);
            press.consume();
        }
    }
}
