package io.e3fx.app.ui.value;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.KeyFormat;
import io.e3fx.app.format.LineEndings;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.ShrinkingRow;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.CommentSign;
import io.e3fx.app.ui.text.TextKeyBindings;
import io.e3fx.app.ui.text.TextNames;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.syntax.Formats;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** Shows a value as text, with format selection, validation and search. */
public final class ValuePane extends BorderPane implements AutoCloseable {

    private final ValueViewModel model;
    private final TextView view;
    private final ValueMenus menus;
    private final Parts parts;
    private final VBox bars = new VBox();
    private final List<ButtonBase> toolbarButtons = new ArrayList<>();
    private final ObservableValue<LineEndings> lineEndings;
    private final Finder finder;
    private final Decoder decoder;
    private final CursorPlace cursor;
    private final DoubleProperty pathRoom = new SimpleDoubleProperty();
    private final Lazy<GoToLineBar> goToBar;
    private final ProblemBar problems;
    private final Subscriptions subscriptions = new Subscriptions();

    /**
     * The controls that say what the value is.
     *
     * @param view the display mode and, if it is not UTF-8, the charset
     * @param place the cursor's line and setting, which takes the free width of its row
     */
    public record Parts(Node format, Node view, Node validity, Node size, Node place) {}

    /** Creates an empty, read-only pane for a dialog. It has a toolbar, because a dialog has no menu bar. */
    public ValuePane(String accessibleName, ValueContext context) {
        this(accessibleName, context, new KeyCharsets(), Side.BOTTOM);
        bars.getChildren().addFirst(toolbar(context));
    }

    /** Creates an empty, read-only pane that reads and updates the given charsets. The caller places its {@link #parts} below it. */
    public ValuePane(String accessibleName, ValueContext context, KeyCharsets charsets) {
        this(accessibleName, context, charsets, Side.TOP);
    }

    private ValuePane(String accessibleName, ValueContext context, KeyCharsets charsets, Side menuSide) {
        Texts texts = context.texts();
        model = new ValueViewModel(context, charsets);
        view = new TextView(model.buffer(), Colours.PSEUDO_CLASSES, TextNames.of(accessibleName, texts::get));
        view.setId("value");
        view.keys().setFormat(() -> model.stateProperty().get().format());
        view.keys().setComments(this::commentSigns, () -> model.fail(new ConversionFailure.NoComments()));
        finder = new Finder(context, model.buffer(), view::highlightMatches, this::returnToCursor);
        finder.setEditRequest(view::requestEditing);
        view.keys().setTextLoader(model::finishLoading);
        cursor = new CursorPlace(
                model.buffer(), () -> model.stateProperty().get().value().name(), context.background());
        decoder = new Decoder(view, model.buffer(), cursor::outlined, context);
        goToBar = new Lazy<>(() -> {
            GoToLineBar bar = new GoToLineBar(view, cursor::outlined, context, this::returnToCursor);
            bars.getChildren().add(bar);
            bar.applyCss();
            return bar;
        });
        menus = new ValueMenus(model, texts, menuSide, view::requestFocus);
        SizeLabel size = new SizeLabel(model, texts);
        PlaceLabel place = new PlaceLabel(texts, menuSide, this::goToLine);
        followCursor(place);
        parts = menus.parts(size, place);
        lineEndings = model.contentProperty()
                .map(value -> value.kind() == ByteKind.TEXT ? LineEndings.of(value.text()) : LineEndings.NONE);
        problems = new ProblemBar(model, context, this::jump, view::requestFocus);
        getStyleClass().add("value-pane");
        bars.getChildren().add(finder.bar());
        setTop(bars);
        setCenter(view);
        mouseTransparentProperty().bind(inertProperty());
        VBox below = new VBox();
        Nodes.addLazily(below, problems);
        setBottom(below);
        view.wrapsProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> context.choices().wrapsProperty().get() && !isTable(),
                        context.choices().wrapsProperty(),
                        model.stateProperty()));
        subscriptions.add(view.wrapsProperty()::unbind);
        subscriptions.add(menus::close);
        subscriptions.add(size::close);
        subscriptions.add(problems::close);
        subscriptions.add(finder::close);
        subscriptions.add(decoder::close);
        subscriptions.add(model.stateProperty().subscribe(now -> {
            view.editableProperty().set(now.isEditable());
            finder.setEditable(now.isEditable());
        }));
        subscriptions.add(model.coloursProperty().subscribe(view::colour));
        subscriptions.add(model.marksProperty().subscribe(view::mark));
        view.addEventHandler(KeyEvent.KEY_PRESSED, finder::escape);
    }

    private void followCursor(PlaceLabel label) {
        ObservableValue<Boolean> hasCursor = hasCursor();
        subscriptions.add(cursor::close);
        subscriptions.watch(hasCursor, cursor::setFollowing);
        subscriptions.onChange(() -> showPlace(label, hasCursor.getValue()), hasCursor, cursor.placeProperty());
    }

    private void showPlace(PlaceLabel label, boolean hasCursor) {
        CursorPlace.Place place = cursor.placeProperty().get();
        label.show(Optional.of(place).filter(_ -> hasCursor));
        if (hasCursor && place.line() > 1 && place.path().isPresent()) {
            pathRoom.set(Math.max(pathRoom.get(), label.wholeWidth()));
        }
    }

    private Node toolbar(ValueContext context) {
        Controls ui = new Controls(context.texts(), "value");
        Button prettyPrint = ui.iconButton("prettyPrint", Icon.PRETTY_PRINT, model::prettyPrint);
        prettyPrint.setId("pretty-print");
        Button minify = ui.iconButton("minify", Icon.MINIFY, model::minify);
        minify.setId("minify");
        subscriptions.watch(formattableProperty(), isFormattable -> {
            prettyPrint.setDisable(!isFormattable);
            minify.setDisable(!isFormattable);
        });
        Button find = ui.iconButton("find", Icon.SEARCH, finder::find);
        ToggleButton wrap = new ToggleButton("", Icon.WRAP.view());
        wrap.setId("wrap");
        wrap.getStyleClass().addAll(Styles.SMALL, Styles.BUTTON_ICON, Styles.FLAT, "bar-toggle");
        wrap.setTooltip(new Tooltip(ui.text("wrap")));
        wrap.setAccessibleText(ui.text("wrap"));
        BooleanProperty wraps = context.choices().wrapsProperty();
        wrap.selectedProperty().bindBidirectional(wraps);
        subscriptions.add(() -> wrap.selectedProperty().unbindBidirectional(wraps));
        toolbarButtons.addAll(menus.buttons());
        toolbarButtons.addAll(List.of(prettyPrint, minify, find, wrap));
        ShrinkingRow toolbar = new ShrinkingRow(
                "value-toolbar",
                parts.format(),
                parts.view(),
                parts.validity(),
                parts.size(),
                parts.place(),
                prettyPrint,
                minify,
                find,
                wrap);
        toolbar.setOptional(List.of(minify, parts.validity(), parts.size()));
        return toolbar;
    }

    public KeyViews views() {
        return model.views();
    }

    public Parts parts() {
        return parts;
    }

    /** The current value, updated as the user types. */
    public ReadOnlyObjectProperty<Bytes> valueProperty() {
        return model.valueProperty();
    }

    /**
     * Lays out large one-line JSON in the background. The value always has the last keystroke, but has the whitespace of the screen until typing pauses. Call {@link #finishTyping} before storing it.
     */
    public void deferLayout() {
        model.layout().allowDeferring();
    }

    /** Whether the value still waits for its stored layout. */
    public ReadOnlyBooleanProperty provisionalProperty() {
        return model.layout().provisionalProperty();
    }

    /** Gives the value its stored layout now, if that is still pending. */
    public void finishTyping() {
        model.layout().finishTyping();
    }

    /** The area above the bar for syntax errors and remarks; null while that bar is hidden. */
    public ObservableValue<Node> areaAboveProblems() {
        return problems.visibleProperty().map(isShown -> isShown ? view : null);
    }

    /** The charset in which the value is read and edited. */
    public ObservableValue<Charset> charsetProperty() {
        return model.contentProperty().map(EncodedText::charset);
    }

    /** Converts a version of the shown value from its charset to UTF-8. */
    public Bytes toUtf8(Bytes version) {
        EncodedText shown = model.contentProperty().get();
        if (shown.missingAt().isPresent() && version.equals(shown.bytes())) {
            return version;
        }
        return EncodedText.toUtf8(version, shown.charset());
    }

    /** The line endings of the value; none if it is not text. */
    public ObservableValue<LineEndings> lineEndingsProperty() {
        return lineEndings;
    }

    /** Gives every line this ending, and starts editing if the value is only shown. */
    public void changeLineEndings(LineEndings wanted) {
        model.showEditableText();
        if (view.requestEditing()) {
            model.changeLineEndings(wanted);
        }
        focus();
    }

    /** The charset that the user has selected for any key in this pane, or else UTF-8. */
    public Charset selectedCharset(TreePath key) {
        return model.selectedCharset(key);
    }

    /** The warning, if any, before the value is written. */
    public Optional<ValueWarning> warning() {
        return model.stateProperty().get().warning();
    }

    /** Sets the name of the key that a dialog writes, whose extension can decide the format. */
    public void setName(String name) {
        model.setName(name);
    }

    /** Makes the text a field of a dialog. Tab skips the toolbar on its way in, and Shift+Tab reaches it. */
    public void useInForm(String id) {
        view.setId(id);
        view.keys().useInForm();
        toolbarButtons.forEach(button -> button.focusTraversableProperty().bind(focusWithinProperty()));
    }

    /** Whether the typed text cannot be converted to bytes. If so, {@link #valueProperty} must not be stored. */
    public ReadOnlyBooleanProperty invalidInputProperty() {
        return model.invalidInputProperty();
    }

    /**
     * Shows a value. The cursor does not move if the value is unchanged.
     *
     * @param key the value's key, under which the selected format is remembered
     */
    public void show(TreePath key, Bytes value) {
        show(key, value, 0);
    }

    /** Shows a stored value. For a Kubernetes object, the mod revision is shown as its {@code resourceVersion}. */
    public void show(TreePath key, Bytes value, long modRevision) {
        if (!key.equals(model.key())) {
            view.cancelComposition();
            view.keys().setInUse(false);
            pathRoom.set(0);
        }
        model.show(key, value, modRevision);
    }

    /** If {@code from} is shown, makes {@code to} open with its cursor, scroll position and undo history. */
    public void copyPlace(TreePath from, TreePath to) {
        model.copyPlace(from, to);
    }

    /** Sets the stored value of the key that is shown next, so that a draft of it keeps its layout and format. */
    public void setBase(Bytes stored) {
        model.layout().setBase(stored);
    }

    /** While true, the pane looks the same, but ignores the mouse, and its text cannot be focused, copied or edited. */
    public BooleanProperty inertProperty() {
        return view.disableProperty();
    }

    public void setEditable(boolean isEditable) {
        model.setEditable(isEditable);
    }

    /** Sets the action that starts editing when the user types while the value is read-only. */
    public void setOnTyping(Runnable edit) {
        view.setOnTyping(() -> model.startTyping(edit));
    }

    /** Makes what is typed next an undo step of its own. */
    public void endUndoStep() {
        model.buffer().endUndoStep();
    }

    public void focus() {
        view.focus();
    }

    public TextKeyBindings keys() {
        return view.keys();
    }

    /** Focuses the text, and performs the action as if its key had been pressed. */
    public void perform(TextAction action) {
        view.focus();
        view.keys().perform(action);
    }

    /** Whether the text is its window's focus owner, also while a menu or another window is active. */
    public ObservableValue<Boolean> hasCursor() {
        return view.sceneProperty()
                .flatMap(Scene::focusOwnerProperty)
                .map(view::equals)
                .orElse(false);
    }

    /** The path of the setting at the cursor; null if there is none, or the text has no cursor. */
    public ObservableValue<String> settingPathProperty() {
        return hasCursor()
                .flatMap(isShown -> isShown ? cursor.placeProperty() : null)
                .map(place -> place.path().orElse(null));
    }

    /**
     * The width of the longest place that the cursor has been moved to in this key, or 0. It does not shrink, also not
     * without the focus, or a button would move away while it is clicked.
     */
    public ObservableValue<Number> pathRoom() {
        return pathRoom;
    }

    public Finder finder() {
        return finder;
    }

    /** Shows the Unix time at the cursor as a date, or the JSON in its string formatted. */
    public void decode() {
        model.finishLoading();
        decoder.showAtCursor();
    }

    public void goToLine() {
        model.finishLoading();
        goToBar.get().prompt();
    }

    /** Pretty-prints the draft. If the value is not being edited, changes only how it is displayed. */
    public void prettyPrint() {
        model.prettyPrint();
    }

    /** Minifies the draft. If the value is not being edited, changes only how it is displayed. */
    public void minify() {
        model.minify();
    }

    /** Whether the value's format can be pretty-printed and minified. */
    public ObservableValue<Boolean> formattableProperty() {
        return model.stateProperty().map(now -> Formats.hasRules(now.format()));
    }

    @Override
    public void close() {
        subscriptions.close();
        model.close();
        view.close();
    }

    /** Whether the display mode has aligned columns, which wrapping would break. */
    private boolean isTable() {
        return switch (model.stateProperty().get().display()) {
            case BYTES, DECODED_BYTES, HEX -> true;
            case AS_IS, EXPANDED, UNESCAPED, FORMATTED, MINIFIED, DECODED, BASE64, UNPACKED, OBJECT, PROTOBUF -> false;
        };
    }

    private void jump(int line, int column) {
        view.goTo(line - 1, column - 1);
        returnToCursor();
    }

    /** Focuses the text after the user has moved its cursor from a bar. */
    private void returnToCursor() {
        view.requestFocus();
        view.keys().setInUse(true);
    }

    private List<CommentSign> commentSigns() {
        ValueState now = model.stateProperty().get();
        if (now.display().encoding().isPresent()) {
            return List.of();
        }
        String stored = KeyFormat.textOf(toUtf8(now.value().stored()));
        return CommentSign.of(now.format(), now.value().name(), model.buffer().text(), stored);
    }
}
