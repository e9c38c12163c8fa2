package io.e3fx.app.ui.diff;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.MergeText.Resolution;
import io.e3fx.app.ui.text.Edit;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.text.TextNames;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.icons.Icon;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Separator;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * The merge editor. The top half shows both sides of the current conflict and the buttons that resolve it; the bottom
 * half shows the editable result.
 */
public final class MergeView extends BorderPane implements AutoCloseable {

    /** The height needed to show one changed line of each version, plus the buttons. */
    private static final double MIN_HEIGHT = 140;

    private static final double MIN_RESULT_HEIGHT = 80;

    private final Texts texts;
    private final Consumer<String> onAccept;
    private final Label count = Nodes.unshrinkable(Nodes.label("", "comparison-title"));
    private final Button previous;
    private final Button next;
    private final Button allMine;
    private final Button allTheirs;
    private final Button useMerged;
    private final DifferenceList mine;
    private final DifferenceList theirs;
    private final ComparisonViewModel myChange;
    private final ComparisonViewModel theirChange;
    private final Map<Resolution, ToggleButton> resolutionButtons = new EnumMap<>(Resolution.class);
    private final Label field = Nodes.hiddenWhenEmpty(Nodes.truncating(Nodes.label("", "side-title", "command-text")));
    private final VBox conflict;
    private final TextBuffer result = new TextBuffer();
    private final TextView resultView;
    private final VBox resultSide;
    private final SplitPane parts = new SplitPane();
    private final Node scrollingParts = Nodes.scrolling(parts);
    private final EmptyState working = new EmptyState();
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<MergeViewModel> model = Optional.empty();
    private final Subscriptions shown = new Subscriptions();
    private Optional<MergeText.ConflictRange> shownConflict = Optional.empty();
    private Spans conflicts = Spans.none();
    private int currentConflict = -1;
    private boolean isFinding;
    private boolean isShowing;
    private boolean isFresh;
    private Optional<Edit> pendingEdit = Optional.empty();

    /**
     * Creates an empty view.
     *
     * @param onAccept receives the merged text
     * @param cancel abandons the merge
     */
    public MergeView(Background background, Texts texts, Consumer<String> onAccept, Runnable cancel) {
        this.texts = texts;
        this.onAccept = onAccept;
        getStyleClass().addAll("comparison", "merge");
        mine = new DifferenceList(texts.get("merge.mine"), texts, DifferenceList.Numbers.HIDDEN);
        theirs = new DifferenceList(texts.get("merge.theirs"), texts, DifferenceList.Numbers.HIDDEN);
        myChange = new ComparisonViewModel(background);
        theirChange = new ComparisonViewModel(background);
        subscriptions.add(myChange.stateProperty().subscribe(mine::show));
        subscriptions.add(theirChange.stateProperty().subscribe(theirs::show));
        Controls ui = new Controls(texts, "merge");
        previous = ui.iconButton("previous", "Shift+F7", Icon.CHEVRON_UP, () -> model.ifPresent(merge -> merge.go(-1)));
        next = ui.iconButton("next", "F7", Icon.CHEVRON_DOWN, () -> model.ifPresent(merge -> merge.go(1)));
        allMine = ui.button("allMine", () -> model.ifPresent(merge -> merge.resolveRemaining(Resolution.MINE)));
        allTheirs = ui.button("allTheirs", () -> model.ifPresent(merge -> merge.resolveRemaining(Resolution.THEIRS)));
        Button cancelMerge = ui.button("cancel", cancel);
        cancelMerge.setId("cancel-merge");
        useMerged = ui.button("use", this::useResult, Styles.ACCENT);
        useMerged.setId("use-merged");
        HBox bar = Nodes.row("comparison-bar", count, previous, next, Nodes.spacer(), cancelMerge, useMerged);
        conflict = new VBox(ui.id("field", field), Nodes.grow(sides()), choices());
        conflict.setMinHeight(MIN_HEIGHT);

        resultView = new TextView(result, List.of(), TextNames.of(texts.get("merge.result"), texts::get));
        resultView.setId("merge-result");
        resultView.editableProperty().set(true);
        resultSide = new VBox(Nodes.label(texts.get("merge.result"), "side-title"), Nodes.grow(resultView));
        resultSide.setMinHeight(MIN_RESULT_HEIGHT);
        parts.setOrientation(Orientation.VERTICAL);
        working.display(Icon.STARTING, texts.get("compare.working"), "");
        setTop(bar);
        subscriptions.add(result.stateProperty().subscribe(now -> typed(now.text())));
        subscriptions.add(result.onEdit(edit -> pendingEdit = Optional.of(edit)));
        addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
        addEventFilter(KeyEvent.KEY_PRESSED, this::undoOrRedo);
    }

    public void show(MergeViewModel merge) {
        if (model.filter(merge::equals).isPresent()) {
            return;
        }
        shown.close();
        shownConflict = Optional.empty();
        isFresh = true;
        model = Optional.of(merge);
        shown.add(merge.stateProperty().subscribe(state -> show(state)));
    }

    public void clear() {
        shown.close();
        model = Optional.empty();
    }

    public TextBuffer result() {
        return result;
    }

    /** Places the find bar above the result. */
    public void setFindBar(Node bar) {
        resultSide.getChildren().add(1, bar);
    }

    /** Highlights the search matches in the result, or the conflicts if there are no matches. */
    public void highlightMatches(Spans places, int current) {
        isFinding = places.count() > 0;
        if (isFinding) {
            resultView.highlightMatches(places, current);
        } else {
            resultView.highlightMatches(conflicts, currentConflict);
        }
    }

    public void focusResult() {
        resultView.requestFocus();
    }

    /** Focuses the next step: the first resolution, or Use result if there are no conflicts. */
    public void focus() {
        if (getCenter() == working) {
            requestFocus();
        } else if (parts.getItems().contains(conflict)) {
            // The panes add their content to the scene only once they have a skin.
            applyCss();
            Objects.requireNonNull(resolutionButtons.get(Resolution.MINE)).requestFocus();
        } else {
            useMerged.requestFocus();
        }
    }

    @Override
    public void close() {
        clear();
        subscriptions.close();
        myChange.clear();
        theirChange.clear();
        resultView.close();
    }

    private SplitPane sides() {
        SplitPane sides = new SplitPane(side("merge.mine", mine), side("merge.theirs", theirs));
        sides.setMinHeight(0);
        return sides;
    }

    private VBox side(String name, DifferenceList list) {
        VBox side = new VBox(Nodes.label(texts.get(name), "side-title"), Nodes.grow(list));
        side.setMinWidth(0);
        return side;
    }

    private FlowPane choices() {
        FlowPane choices = new FlowPane();
        choices.setAlignment(Pos.CENTER_LEFT);
        choices.getStyleClass().add("merge-choices");
        for (Resolution resolution : Resolution.values()) {
            ToggleButton button = new ToggleButton(texts.get("merge.resolution." + resolution));
            button.setId("resolution-" + resolution);
            button.getStyleClass().add(Styles.SMALL);
            button.setOnAction(_ -> model.ifPresent(merge -> merge.resolve(resolution)));
            resolutionButtons.put(resolution, button);
            choices.getChildren().add(button);
        }
        choices.getChildren().addAll(new Separator(Orientation.VERTICAL), allMine, allTheirs);
        return choices;
    }

    private void show(MergeViewModel.State state) {
        switch (state) {
            case MergeViewModel.State.Working _ -> {
                count.setText("");
                setCenter(working);
                setUsable(false, false);
            }
            case MergeViewModel.State.Failed(String details) ->
                working.display(Icon.ERROR, texts.get("problem.defect", details), "");
            case MergeViewModel.State.Ready ready -> show(ready);
        }
    }

    private void show(MergeViewModel.State.Ready ready) {
        MergeText text = ready.text();
        boolean hasConflicts = !text.ranges().isEmpty();
        count.setText(
                hasConflicts
                        ? texts.get(
                                "merge.count",
                                ready.current() + 1,
                                text.ranges().size(),
                                text.unresolvedCount())
                        : texts.get("merge.noConflict"));
        List<Node> wanted = hasConflicts ? List.of(conflict, resultSide) : List.of(resultSide);
        if (!parts.getItems().equals(wanted)) {
            parts.getItems().setAll(wanted);
            parts.setDividerPositions(0.5);
        }
        setCenter(scrollingParts);
        setUsable(hasConflicts, ready.isResolved());
        showResult(text.text());
        mark(text.ranges(), ready.current());
        if (hasConflicts) {
            show(text.ranges().get(ready.current()));
        }
        if (Nodes.isFocusOwner(this)) {
            focus();
        }
    }

    /** Highlights the conflicts in the result. */
    private void mark(List<MergeText.ConflictRange> places, int current) {
        Spans.Builder marks = new Spans.Builder(places.size());
        int currentMark = -1;
        for (int number = 0; number < places.size(); number++) {
            MergeText.ConflictRange each = places.get(number);
            if (number == current && each.from() < each.to()) {
                currentMark = marks.count();
            }
            marks.add(each.from(), each.to(), 0);
        }
        conflicts = marks.build();
        currentConflict = currentMark;
        if (!isFinding) {
            resultView.highlightMatches(conflicts, currentConflict);
        }
    }

    private void setUsable(boolean hasConflicts, boolean isSettled) {
        useMerged.setDisable(!isSettled || getCenter() == working);
        for (Node button : List.of(previous, next, allMine, allTheirs)) {
            Nodes.show(button, hasConflicts);
        }
        allMine.setDisable(isSettled);
        allTheirs.setDisable(isSettled);
    }

    private void show(MergeText.ConflictRange now) {
        boolean isOther = shownConflict
                .map(MergeText.ConflictRange::conflict)
                .filter(now.conflict()::equals)
                .isEmpty();
        shownConflict = Optional.of(now);
        if (isOther) {
            result.select(now.from(), now.from());
            Merge.Part.Conflict both = now.conflict();
            UnaryOperator<String> bare = text -> both.field().isPresent() ? text.replaceAll("^,\\s*|,\\s*$", "") : text;
            myChange.compare(bare.apply(both.base()), bare.apply(both.mine()));
            theirChange.compare(bare.apply(both.base()), bare.apply(both.theirs()));
        }
        field.setText(now.conflict().field().orElse(""));
        // Both versions of a field would give it twice.
        Nodes.show(
                Objects.requireNonNull(resolutionButtons.get(Resolution.BOTH)),
                now.conflict().field().isEmpty() || now.conflict().both().isPresent());
        resolutionButtons.forEach((resolution, button) ->
                button.setSelected(now.resolution().filter(resolution::equals).isPresent()));
    }

    private void showResult(String text) {
        isShowing = true;
        if (isFresh) {
            result.show(text);
        } else {
            result.change(text);
        }
        isFresh = false;
        isShowing = false;
    }

    private void typed(String text) {
        Optional<Edit> edit = pendingEdit;
        pendingEdit = Optional.empty();
        if (isShowing || edit.isEmpty()) {
            return;
        }
        if (edit.get().removed().isEmpty() || edit.get().inserted().isEmpty()) {
            model.ifPresent(merge -> merge.type(text, edit.get()));
        } else {
            model.ifPresent(merge -> merge.type(text));
        }
    }

    /** Undo and Redo also reach the result from the buttons. */
    private void undoOrRedo(KeyEvent press) {
        if (press.getTarget() instanceof TextInputControl || model.isEmpty()) {
            return;
        }
        Optional<TextAction> action = TextAction.of(press);
        if (action.equals(Optional.of(TextAction.UNDO))) {
            press.consume();
            if (!model.get().undoChoice()) {
                result.undo();
            }
        } else if (action.equals(Optional.of(TextAction.REDO))) {
            press.consume();
            result.redo();
        }
    }

    private void useResult() {
        model.flatMap(MergeViewModel::result).ifPresent(onAccept);
    }

    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.F7) {
            model.ifPresent(merge -> merge.go(press.isShiftDown() ? -1 : 1));
            press.consume();
        }
    }
}
