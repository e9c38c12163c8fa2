package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.editor.EditState.Theirs;
import io.e3fx.app.keys.editor.EditorPages.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Slot;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.app.ui.diff.MergeView;
import io.e3fx.app.ui.value.Finder;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.icons.Icon;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * The editor for one key. It is read-only until the user starts a draft. If the key changes concurrently, the user can
 * compare the draft with the new value and merge the two.
 */
public final class EditorView extends BorderPane implements AutoCloseable {

    private final EditorViewModel model;
    private final EditorPages pages;
    private final OwnChanges own;
    private final Texts texts;
    private final Function<EtcdException, String> failureMessages;
    private final EditorHeader header;
    private final EditorBanner banner;
    private final EmptyState empty = new EmptyState();
    private final ValuePane value;
    private final Slot content;
    private final LoadingDelay loading;
    private final Lazy<Searchable<ComparisonView>> comparison;
    private final Lazy<Searchable<MergeView>> merge;
    private final Subscriptions subscriptions = new Subscriptions();
    private Function<EditState.Gone, Node> missingView = _ -> new Region();

    public EditorView(
            EditorViewModel model,
            EditorActions actions,
            ValueContext values,
            Function<EtcdException, String> failureMessages,
            OwnChanges own) {
        this.model = model;
        this.own = own;
        this.texts = values.texts();
        this.failureMessages = failureMessages;
        pages = new EditorPages(model, values.background());
        banner = new EditorBanner(model, pages, own, values, failureMessages, this::focus);
        header = new EditorHeader(
                model, pages, actions, texts, banner.pane().notice(), this::edit, this::save, this::focus);
        header.setOnFind(() -> shownFinder().ifPresent(Finder::find));
        getStyleClass().add("editor");
        value = new ValuePane(texts.get("editor.value.accessible"), values, model.charsets());
        comparison = new Lazy<>(() -> newComparison(values));
        merge = new Lazy<>(() -> newMerge(values));
        VBox top = new VBox();
        Nodes.addLazily(top, header, banner.pane());
        setTop(top);
        content = new Slot(empty, value);
        setCenter(content);
        loading = new LoadingDelay(values.background().scheduler(), this::show);
        subscriptions.add(loading::stop);
        value.deferLayout();
        model.setFormats(values.choices()::format);
        value.finder().setEditRelease(this::endUnchangedEdit);
        model.setTypingFinisher(value::finishTyping);
        subscriptions.add(() -> model.setTypingFinisher(() -> {}));
        model.setPlaceKeeper(value::copyPlace);
        subscriptions.add(() -> model.setPlaceKeeper((_, _) -> {}));
        subscriptions.watch(model.openKeysProperty(), value.views()::retain);
        subscriptions.add(value.valueProperty().subscribe(this::typed));
        subscriptions.add(value.invalidInputProperty().subscribe(model::setSavingBlocked));
        subscriptions.add(value.charsetProperty().subscribe(model::setCharset));
        subscriptions.onChange(this::show, model.stateProperty(), pages.pageProperty());

        subscriptions.add(model.stateProperty().subscribe((before, now) -> {
            if (before instanceof EditState.Editing && now instanceof EditState.Saving) {
                value.endUndoStep();
            }
        }));
        addEventHandler(KeyEvent.KEY_PRESSED, this::undoTyping);
        addEventFilter(KeyEvent.KEY_PRESSED, this::undoDiscard);
        subscriptions.add(own.recordedChanges().subscribe(_ -> refreshAuthor()));
    }

    private record Searchable<T extends Node>(T view, Finder finder) {}

    private Searchable<ComparisonView> newComparison(ValueContext values) {
        Button back = new Controls(texts, "compare").button("back", Icon.EDIT, this::back);
        ComparisonView view = new ComparisonView(values.background(), texts, back);
        Finder finder = new Finder(values, view.lines(), (_, _) -> {}, view::focus);
        view.setFindBar(finder.bar());
        view.addEventHandler(KeyEvent.KEY_PRESSED, finder::escape);
        subscriptions.add(view::close);
        subscriptions.add(finder::close);
        return new Searchable<>(view, finder);
    }

    private Searchable<MergeView> newMerge(ValueContext values) {
        MergeView view = new MergeView(values.background(), texts, this::useMerged, this::back);
        Finder finder = new Finder(values, view.result(), view::highlightMatches, view::focusResult);
        finder.setEditable(true);
        view.setFindBar(finder.bar());
        view.addEventHandler(KeyEvent.KEY_PRESSED, finder::escape);
        subscriptions.add(view::close);
        subscriptions.add(finder::close);
        return new Searchable<>(view, finder);
    }

    /** Whether there is a conflict or an error to show, even if its banner is not open yet. */
    public BooleanExpression hasBanner() {
        return banner.pane().visibleProperty().or(banner.pane().notice().visibleProperty());
    }

    /** Opens and focuses the banner. */
    public void focusBanner() {
        banner.pane().focus();
    }

    /** Sets what is shown in place of the value of a key that does not exist. */
    public void setMissingView(Function<EditState.Gone, Node> view) {
        missingView = view;
    }

    /** Shows a button of the surrounding page in the header. */
    public void addToHeader(Button button) {
        header.setPageButton(button);
    }

    public ValuePane value() {
        return value;
    }

    /** Whether the content is the selected key's value, rather than a diff, a message or the previous key's value. */
    public BooleanExpression showsValue() {
        return content.shownProperty()
                .isEqualTo(value)
                .and(value.inertProperty().not());
    }

    /** The value pane, if it is visible. */
    public Optional<ValuePane> shownValue() {
        return isDisplayed(value) ? Optional.of(value) : Optional.empty();
    }

    /** Returns the find-and-replace controller of the visible text: the value, the diff or the merge result. */
    public Optional<Finder> shownFinder() {
        return Stream.<Searchable<?>>concat(comparison.ifBuilt().stream(), merge.ifBuilt().stream())
                .filter(page -> isDisplayed(page.view()))
                .map(Searchable::finder)
                .findFirst()
                .or(() -> shownValue().map(ValuePane::finder));
    }

    /** Enables each of the header's buttons only while its condition holds. */
    public void enableWhen(BooleanExpression canEdit, BooleanExpression canSave, BooleanExpression canDelete) {
        header.enableWhen(canEdit, canSave, canDelete);
    }

    /** Disables the banner's save buttons while {@code isDenied} is true. */
    public void denySavingWhen(ObservableValue<Boolean> isDenied) {
        banner.denySavingWhen(isDenied);
    }

    private boolean isDisplayed(Node node) {
        return getScene() != null
                && isVisible()
                && content.shows(node)
                && model.stateProperty().get().shown().isPresent();
    }

    /** Focuses the visible content: the value, the diff or the merge editor. A loading value gets the focus when it arrives. */
    public void focus() {
        EditState state = model.stateProperty().get();
        if (state instanceof EditState.Loading || state instanceof EditState.Gone) {
            requestFocus();
            return;
        }
        switch (pages.pageProperty().get()) {
            case Page.Value _ -> value.focus();
            case Page.DraftChange _, Page.TheirChange _ ->
                comparison.get().view().focus();
            case Page.Merging _ -> merge.get().view().focus();
        }
    }

    /** Saves the draft. During a merge, saves its result or says what is unresolved. */
    public void save() {
        boolean needsReview = isMergingLines();
        if (pages.pageProperty().get() instanceof Page.Merging merging) {
            Optional<String> result = merging.merge().result();
            if (result.isEmpty()) {
                merging.merge().showUnresolved();
                banner.showUnresolved(merging.merge());
                return;
            }
            useMerged(result.get());
        }
        if (needsReview) {
            model.saveAfterReview();
        } else {
            model.save();
        }
        if (model.stateProperty().get() instanceof EditState.Editing editing && !editing.canSave()) {
            banner.pane().open();
        }
    }

    /** A merge by line can revert or misplace an edit, so its result opens as a diff against the server's value. */
    private void useMerged(String text) {
        boolean needsReview = isMergingLines();
        pages.useMerged(text);
        if (needsReview) {
            toggleComparison();
        }
    }

    private boolean isMergingLines() {
        return pages.pageProperty().get() instanceof Page.Merging merging
                && !merging.merge().isByField();
    }

    /** Switches between showing the value and showing a diff of the unsaved changes. */
    public void toggleComparison() {
        if (model.stateProperty().get() instanceof EditState.Editing editing && editing.isChanged()) {
            pages.toggleDraftChange();
            focus();
        }
    }

    @Override
    public void close() {
        value.finishTyping();
        subscriptions.close();
        pages.close();
        banner.close();
        value.close();
    }

    private void edit() {
        model.edit();
        value.focus();
    }

    private void endUnchangedEdit() {
        model.finishTyping();
        boolean isUnchanged = model.stateProperty().get() instanceof EditState.Editing editing && !editing.isChanged();
        if (isUnchanged && !value.invalidInputProperty().get()) {
            model.revert();
        }
    }

    private void undoDiscard(KeyEvent press) {
        boolean isUndo = !(press.getTarget() instanceof TextInputControl)
                && TextAction.of(press).equals(Optional.of(TextAction.UNDO));
        if (isUndo && model.undoDiscard()) {
            press.consume();
            focus();
        }
    }

    /** Undo and Redo also reach the value from the editor's buttons. */
    private void undoTyping(KeyEvent press) {
        TextAction.of(press)
                .filter(action -> isDisplayed(value) && (action == TextAction.UNDO || action == TextAction.REDO))
                .ifPresent(action -> {
                    press.consume();
                    value.perform(action);
                });
    }

    private void back() {
        pages.showValue();
        value.focus();
    }

    private void typed(Bytes text) {
        if (model.stateProperty()
                .get()
                .typed()
                .filter(draft -> !draft.equals(text))
                .isPresent()) {
            model.type(text);
        }
    }

    /**
     * Refreshes the notice about a concurrent change, so that it names the right author. A change made by this app can
     * at first look like someone else's, because its watch event can arrive before the write is recorded.
     */
    private void refreshAuthor() {
        if (model.stateProperty().get() instanceof EditState.Editing editing
                && !(editing.theirs() instanceof Theirs.Same)) {
            show();
        }
    }

    private void show() {
        EditState state = model.stateProperty().get();
        Page page = pages.pageProperty().get();
        header.show(state, page);
        banner.show(state, page);
        Optional<KeyNode> node = state.shown();
        if (node.isEmpty() && Nodes.ownsFocus(value)) {
            // Hold the focus until a value returns, or the user's keys would go to whichever control is next.
            requestFocus();
        }
        value.inertProperty().set(node.isEmpty());
        if (loading.defers(state)) {
            showWaiting();
        } else {
            node.ifPresentOrElse(base -> show(state, base, page), () -> showEmpty(state));
        }
        value.setEditable(state.typed().isPresent());
    }

    /** Leaves a value that is on screen in place. Anything else has buttons that would act on the previous key. */
    private void showWaiting() {
        if (!isVisible() || !content.shows(value)) {
            content.show(new Region());
        }
    }

    private void show(EditState state, KeyNode base, Page page) {
        Bytes text = state.typed().orElse(base.value().orElse(Bytes.EMPTY));
        value.setBase(base.value().orElse(Bytes.EMPTY));
        value.show(base.path(), text, base.value().equals(Optional.of(text)) ? base.modRevision() : 0);
        Node before = content.shownProperty().get();
        boolean hadFocus = Nodes.ownsFocus(before);
        content.show(
                switch (page) {
                    case Page.Value _ -> value;
                    case Page.DraftChange _ -> compared(base, text);
                    case Page.TheirChange _ -> comparedWithTheirs(state, base, text);
                    case Page.Merging merging -> merged(merging);
                });
        if (Nodes.isFocusOwner(this) || (hadFocus && !content.shows(before))) {
            focus();
        }
    }

    private Node compared(KeyNode base, Bytes text) {
        compare(base, texts.get("compare.draft", Texts.number(base.modRevision())), text);
        return comparison.get().view();
    }

    private Node comparedWithTheirs(EditState state, KeyNode base, Bytes text) {
        if (state instanceof EditState.Editing editing && editing.theirs() instanceof Theirs.Changed(KeyNode theirs)) {
            compare(
                    theirs,
                    texts.get(
                            own.changeSource(theirs.path(), theirs.modRevision())
                                            .isPresent()
                                    ? "compare.own"
                                    : "compare.theirs",
                            Texts.number(theirs.modRevision())),
                    text);
            return comparison.get().view();
        }
        return compared(base, text);
    }

    private void compare(KeyNode stored, String heading, Bytes draft) {
        Bytes before = value.toUtf8(stored.value().orElse(Bytes.EMPTY));
        comparison
                .get()
                .view()
                .show(heading, new ChangeSummaries.Values(stored.path().key(), before, value.toUtf8(draft)));
    }

    private Node merged(Page.Merging merging) {
        merge.get().view().show(merging.merge());
        return merge.get().view();
    }

    private void showEmpty(EditState state) {
        switch (state) {
            case EditState.Gone gone
            when model.isPast() ->
                empty.display(
                        Icon.HISTORY,
                        texts.get("past.value.missing"),
                        gone.key().toString());
            case EditState.Gone gone
            when gone.how() == Theirs.Removal.DELETED && own.mayHaveMoved(gone.key(), gone.modRevision()) ->
                empty.display(
                        Icon.INFO,
                        texts.get("editor.gone.title.DELETED"),
                        texts.get("editor.gone.UNKNOWN", gone.key()));
            case EditState.Gone gone -> {
                content.show(missingView.apply(gone));
                return;
            }
            case EditState.Unreadable unreadable ->
                empty.display(
                        Icon.WARNING,
                        texts.get("editor.unreadable.title"),
                        failureMessages.apply(unreadable.failure()),
                        Nodes.button(Icon.REFRESH, texts.get("retry"), model::reload, Styles.ACCENT));
            case EditState.Loading _ -> empty.display(Icon.STARTING, texts.get("editor.loading"), "");
            default -> empty.display(Icon.KEY, texts.get("editor.nothing.title"), texts.get("editor.nothing.sentence"));
        }
        content.show(empty);
    }

    /** Why the draft cannot be compared: the diff would replace a merge, and what was typed in it. */
    public ObservableValue<Optional<String>> comparisonDenial() {
        return pages.pageProperty()
                .map(page -> Optional.of(texts.get("compare.merging")).filter(_ -> page instanceof Page.Merging));
    }

    /** Whether the changes of the draft are shown instead of the value. */
    public ObservableValue<Boolean> comparingProperty() {
        return pages.pageProperty().map(page -> page instanceof Page.DraftChange);
    }
}
