package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.LineEndings;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.ShrinkingRow;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.app.ui.value.ValuePane;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanExpression;
import javafx.event.ActionEvent;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;

/**
 * The line below the value: its format, view and size, and the key's revisions and TTL. A v2 directory that expires has
 * it too. The {@link TtlBar} opens above it.
 */
public final class KeyLine extends BorderPane implements AutoCloseable {

    private final EditorViewModel model;
    private final ValuePane value;
    private final BooleanExpression showsValue;
    private final Texts texts;
    private final boolean isSnapshot;
    private final ValuePane.Parts parts;
    private final LineEndingMenu lineEndings;

    /** Names a directory, because the line could be taken for that of the row that is selected in its table. */
    private final Label directory = Nodes.truncating(Nodes.label("", "footer-text"));

    private final Label modified;
    private final Label created;
    private final ToggleButton ttl = new ToggleButton("", Icon.CHEVRON_DOWN.view());
    private final Label draft = Nodes.label("", "tag", "draft");
    private final ButtonBase history;
    private final boolean hasHistory;
    private final ButtonBase details;
    private final ShrinkingRow row;
    private final TtlCountdown countdown;
    private final Lazy<TtlBar> ttlBar;
    private final LoadingDelay loading;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<TreePath> shownPath = Optional.empty();
    private Optional<KeyNode> shownNode = Optional.empty();
    private boolean isOtherKey;
    private boolean hasTtlFailed;

    /**
     * Creates the line for the key that {@code model} is showing.
     *
     * @param history opens the key's history; absent if the API has none
     * @param details shows and hides the Details pane
     */
    public KeyLine(
            EditorViewModel model,
            EditorView editor,
            ValueContext context,
            TtlContext ttlContext,
            Optional<ButtonBase> history,
            ButtonBase details) {
        this.model = model;
        this.details = details;
        this.history = history.orElseGet(ToggleButton::new);
        hasHistory = history.isPresent();
        isSnapshot = ttlContext.isStored();
        value = editor.value();
        showsValue = editor.showsValue();
        texts = context.texts();
        parts = value.parts();
        lineEndings = new LineEndingMenu(texts, value::changeLineEndings);
        directory.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        modified = revisionLabel("modified", "details.modifiedIndex");
        created = revisionLabel("created", "details.createdIndex");
        countdown = new TtlCountdown(ttlContext, texts, context.background());
        ttlBar = new Lazy<>(
                () -> new TtlBar(ttlContext, countdown.readingProperty(), widthProperty(), texts, this::dismissTtlBar));
        loading = new LoadingDelay(context.background().scheduler(), this::update);
        row = new ShrinkingRow(
                "key-line",
                parts.format(),
                parts.view(),
                parts.validity(),
                parts.size(),
                lineEndings,
                directory,
                modified,
                created,
                ttl,
                parts.place(),
                draft,
                this.history,
                details);
        setMinWidth(0);
        followTtl(ttlContext.model());
        addEventFilter(ActionEvent.ACTION, this::ignoreIfOutdated);
        addEventFilter(MouseEvent.MOUSE_PRESSED, this::ignoreIfOutdated);
        Nodes.onKey(ttl, KeyCode.ENTER, ttl::fire);
        addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ENTER || press.getCode() == KeyCode.SPACE) {
                ignoreIfOutdated(press);
            }
        });
        Nodes.show(this, false);
        subscriptions.add(loading::stop);
        subscriptions.onChange(
                this::update,
                model.stateProperty(),
                model.unstoredDraftsProperty(),
                showsValue,
                value.provisionalProperty(),
                value.pathRoom(),
                value.lineEndingsProperty());
    }

    private Label revisionLabel(String id, String tooltip) {
        Label label = Nodes.label("", "footer-text");
        label.setId(id);
        label.setTooltip(new Tooltip(texts.get(tooltip)));
        return label;
    }

    private void followTtl(TtlViewModel ttlModel) {
        ttl.setId("ttl");
        ttl.getStyleClass().add(Styles.FLAT);
        ttl.setContentDisplay(ContentDisplay.RIGHT);
        ttl.setMinWidth(USE_PREF_SIZE);
        ttl.setTooltip(new Tooltip(texts.get("ttl.open")));
        ttl.selectedProperty().subscribe((_, isOpen) -> {
            setTop(ttlBar.get());
            Nodes.show(ttlBar.get(), isOpen);
        });
        ttl.setOnAction(_ -> {
            if (ttl.isSelected()) {
                ttlBar.get().prompt();
            }
        });
        subscriptions.watch(countdown.readingProperty(), reading -> ttl.setText(reading.text()));
        subscriptions.add(() -> countdown.setVisible(false));
        subscriptions.watch(Nodes.onScreen(ttl), countdown::setVisible);
        subscriptions.watch(ttlModel.stateProperty(), state -> {
            hasTtlFailed = state instanceof TtlViewModel.State.Failed;
            revealTtlFailure();
        });
    }

    /** The bar may have been closed while the change was pending. */
    private void revealTtlFailure() {
        if (hasTtlFailed && ttl.isManaged()) {
            ttl.setSelected(true);
        }
    }

    private void dismissTtlBar() {
        ttl.requestFocus();
        ttl.setSelected(false);
    }

    @Override
    public void close() {
        subscriptions.close();
        ttlBar.ifBuilt().ifPresent(TtlBar::close);
    }

    /** The previous key's controls stay on screen for a moment, and must not act. */
    private void ignoreIfOutdated(Event event) {
        if (model.stateProperty().get() instanceof EditState.Loading) {
            event.consume();
        }
    }

    private void update() {
        EditState state = model.stateProperty().get();
        if (!state.path().equals(shownPath)) {
            shownPath = state.path();
            isOtherKey = true;
            ttl.setSelected(false);
        }
        if (loading.defers(state)) {
            return;
        }
        boolean isKey = state.shown().filter(KeyRow.class::isInstance).isPresent();
        Optional<KeyNode> node = state.latest().filter(now -> now instanceof KeyRow || now.expires());
        Nodes.show(this, isKey || node.isPresent());
        if (!isVisible()) {
            return;
        }
        setBottom(row);
        if (!node.equals(shownNode)) {
            shownNode = node;
            node.ifPresent(this::showNode);
            node.ifPresent(countdown::show);
        }
        directory.setManaged(!isKey);
        boolean hasRevisions = node.filter(now -> now.createRevision() > 0).isPresent();
        modified.setManaged(hasRevisions);
        created.setManaged(hasRevisions);
        history.setManaged(isKey && hasHistory);
        details.setManaged(isKey);
        boolean expires = node.filter(KeyNode::expires).isPresent();
        showTtl(node.isPresent() && !model.isPast() && (expires || !isSnapshot));
        if (isOtherKey) {
            isOtherKey = false;
            revealTtlFailure();
        }
        showValueParts(isKey && showsValue.get());
        List<Node> optional = optionalParts(expires, showDraft(state));
        row.setOptional(optional);
        List<Node> revisions = Stream.<Node>of(created, modified, draft)
                .filter(optional::contains)
                .toList();
        double pathRoom = value.pathRoom().getValue().doubleValue();
        row.reserve(pathRoom, pathRoom > 0 ? revisions : List.of());
    }

    private void showNode(KeyNode node) {
        directory.setText(
                node instanceof KeyRow
                        ? ""
                        : texts.get("editor.directory", node.path().toString()));
        modified.setText(texts.get("editor.modified", Texts.number(node.modRevision())));
        created.setText(texts.get("editor.created", Texts.number(node.createRevision())));
    }

    private void showTtl(boolean isShown) {
        ttl.setManaged(isShown);
        if (!isShown) {
            ttl.setSelected(false);
        }
    }

    private void showValueParts(boolean isShown) {
        List.of(parts.format(), parts.view(), parts.validity(), parts.size()).forEach(part -> part.setManaged(isShown));
        if (isShown && value.provisionalProperty().get()) {
            // The value does not have its stored lines yet.
            return;
        }
        LineEndings endings = isShown ? value.lineEndingsProperty().getValue() : LineEndings.NONE;
        lineEndings.setManaged(endings != LineEndings.NONE);
        if (lineEndings.isManaged()) {
            lineEndings.display(endings);
        }
    }

    /** Returns whether there is a draft that could not be written to disk. */
    private boolean showDraft(EditState state) {
        if (!(state instanceof EditState.Editing editing && editing.isChanged())) {
            draft.setManaged(false);
            return false;
        }
        boolean isUnstored =
                model.unstoredDraftsProperty().get().contains(editing.base().path());
        draft.setManaged(true);
        Nodes.toggleStyleClass(draft, "unstored", isUnstored);
        draft.setText(
                isUnstored
                        ? texts.get("editor.unstored")
                        : texts.get("editor.draft", Texts.number(editing.base().modRevision())));
        return isUnstored;
    }

    /** What a narrow line omits, in this order. Details or the menu bar has each part, apart from the format. */
    private List<Node> optionalParts(boolean expires, boolean isUnstored) {
        List<Node> optional = new ArrayList<>(
                List.of(created, history, draft, parts.validity(), parts.size(), ttl, modified, parts.format()));
        if (expires) {
            optional.remove(ttl);
        }
        if (isUnstored) {
            optional.remove(draft);
        }
        return optional;
    }
}
