package io.e3fx.app.ui.value;

import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.LineEndings;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.TextKeyBindings;
import io.e3fx.app.ui.text.TextNames;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Formats;
import java.nio.charset.Charset;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** Shows a value as text, with format selection, validation and search. */
public final class ValuePane extends BorderPane implements AutoCloseable {

    private final ValueViewModel model;
    private final TextView view;
    private final FormatBar formatBar;
    private final Finder finder;
    private final GoToLineBar goToBar;
    private final ProblemBar problems;
    private final Subscriptions subscriptions = new Subscriptions();

    /** Creates an empty, read-only pane. */
    public ValuePane(String accessibleName, ValueContext context) {
        this(accessibleName, context, new KeyCharsets());
    }

    /** Creates an empty, read-only pane that reads and updates the given charsets. */
    public ValuePane(String accessibleName, ValueContext context, KeyCharsets charsets) {
        Texts texts = context.texts();
        model = new ValueViewModel(context, charsets);
        view = new TextView(model.buffer(), Colours.PSEUDO_CLASSES, TextNames.of(accessibleName, texts::get));
        view.setId("value");
        view.keys().setFormat(() -> model.stateProperty().get().format());
        finder = new Finder(context, model.buffer(), view::highlightMatches, view::requestFocus);
        finder.setEditRequest(view::requestEditing);
        view.keys().setTextLoader(model::finishLoading);
        goToBar = new GoToLineBar(view, texts);
        formatBar = new FormatBar(model, context.choices().wrapsProperty(), texts, finder::find);
        problems = new ProblemBar(model, context, this::jump, view::requestFocus);
        getStyleClass().add("value-pane");
        VBox bars = new VBox();
        Nodes.addLazily(bars, formatBar, finder.bar(), goToBar);
        setTop(bars);
        setCenter(view);
        mouseTransparentProperty().bind(inertProperty());
        setBottom(problems);
        view.wrapsProperty()
                .bind(Bindings.createBooleanBinding(
                        () -> context.choices().wrapsProperty().get() && !isTable(),
                        context.choices().wrapsProperty(),
                        model.stateProperty()));
        subscriptions.add(view.wrapsProperty()::unbind);
        subscriptions.add(formatBar::close);
        subscriptions.add(problems::close);
        subscriptions.add(finder::close);
        subscriptions.add(model.stateProperty().subscribe(now -> {
            view.editableProperty().set(now.isEditable());
            finder.setEditable(now.isEditable());
        }));
        subscriptions.add(model.coloursProperty().subscribe(view::colour));
        view.addEventHandler(KeyEvent.KEY_PRESSED, finder::escape);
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
        return model.contentProperty()
                .map(value -> value.kind() == ByteKind.TEXT ? LineEndings.of(value.text()) : LineEndings.NONE);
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

    /** The warning, if any, before the value is written without a stored one to compare it with. */
    public Optional<ValueWarning> warningForNewValue() {
        ValueState now = model.stateProperty().get();
        return ValueWarning.ofNew(
                model.contentProperty().get(), now.selected(), now.facts().detected());
    }

    /** Makes the text a field of a dialog. Tab skips the toolbar on its way in, and Shift+Tab reaches it. */
    public void useInForm(String id) {
        view.setId(id);
        view.keys().useInForm();
        formatBar.getChildren().stream()
                .filter(ButtonBase.class::isInstance)
                .forEach(button -> button.focusTraversableProperty().bind(focusWithinProperty()));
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
        }
        model.show(key, value, modRevision);
    }

    /** Sets the stored value of the key that is shown next, so that a draft of it keeps its layout. */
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

    public Finder finder() {
        return finder;
    }

    public void goToLine() {
        model.finishLoading();
        goToBar.prompt();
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
        view.requestFocus();
    }
}
