package io.e3fx.app.ui.text;

import io.e3fx.app.ui.TextInput;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.geometry.Orientation;
import javafx.geometry.Point2D;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;
import javafx.util.Subscription;
import org.jspecify.annotations.Nullable;

/**
 * A virtualized editor for text of any size: only the visible rows are nodes. Supports wrapping, folding, line numbers,
 * selection and search highlights, and keyboard, mouse and input method events. Confined to the FX thread.
 */
public final class TextView extends Region {

    private static final double PAD = TextPage.PAD;
    private static final int MIN_DIGITS = 3;
    private static final int MIN_COLUMNS = 16;

    private final TextBuffer buffer;
    private final Text probe = new Text("0".repeat(100));
    private final Pane gutter = new Pane();
    private final TextPage page;
    private final ScrollBar vertical = new ScrollBar();
    private final ScrollBar horizontal = new ScrollBar();
    private final BooleanProperty wraps = new SimpleBooleanProperty(this, "wraps", true);
    private final BooleanProperty editable = new SimpleBooleanProperty(this, "editable", false);
    private final TextAccess access;
    private final TextKeyBindings keys;
    private final TextMouse mouse;
    private final Subscription subscription;
    private Rows rows = Rows.of("", Rows.MAX_COLUMNS);
    private FontMetrics metrics = new FontMetrics(8, 16, 20);
    private Scroll scroll = new Scroll(0, 0, 20, 1);
    private Composition composition = Composition.NONE;
    private boolean shouldScrollToCaret;
    private Optional<Runnable> onTyping = Optional.empty();

    /**
     * Creates a view of the buffer.
     *
     * @param pseudoClasses the pseudo-class for each kind of span
     */
    public TextView(TextBuffer buffer, List<String> pseudoClasses, TextNames names) {
        this.buffer = buffer;
        this.page = new TextPage(pseudoClasses, this::requestLayout);
        this.access = new TextAccess(this, buffer, names.name());
        getStyleClass().addAll("text-view", "code");
        setFocusTraversable(true);
        gutter.getStyleClass().add("text-gutter");
        probe.getStyleClass().add("text");
        probe.setVisible(false);
        vertical.setOrientation(Orientation.VERTICAL);
        vertical.getStyleClass().add("text-scroll");
        horizontal.getStyleClass().add("text-scroll");
        for (Region part : List.of(gutter, vertical, horizontal)) {
            part.setManaged(false);
        }
        probe.setManaged(false);
        vertical.setFocusTraversable(false);
        horizontal.setFocusTraversable(false);
        getChildren().addAll(probe, gutter, page, vertical, horizontal);
        subscription = buffer.stateProperty()
                .subscribe((_, _) -> changed())
                .and(buffer.foldsProperty().subscribe((_, _) -> requestLayout()));
        buffer.onEdit(page::follow);
        wraps.subscribe((_, _) -> requestLayout());
        editable.subscribe((_, _) -> requestLayout());
        focusedProperty().subscribe((_, _) -> requestLayout());
        vertical.valueProperty().subscribe((_, now) -> scrollTo(now.doubleValue()));
        horizontal.valueProperty().subscribe((_, _) -> requestLayout());
        addEventHandler(ScrollEvent.SCROLL, this::wheel);
        keys = new TextKeyBindings(this, buffer);
        mouse = new TextMouse(this, buffer, names);
    }

    /** Whether lines wrap at the edge of the view. */
    public BooleanProperty wrapsProperty() {
        return wraps;
    }

    public BooleanProperty editableProperty() {
        return editable;
    }

    public boolean isEditable() {
        return editable.get();
    }

    /**
     * Sets the action to run when the user types while the view is read-only. If the action makes the view editable,
     * the input is applied.
     */
    public void setOnTyping(Runnable action) {
        onTyping = Optional.of(action);
    }

    boolean mayBecomeEditable() {
        return isEditable() || onTyping.isPresent();
    }

    /** Starts editing if the view is read-only, and returns whether it is editable now. */
    public boolean requestEditing() {
        if (!isEditable()) {
            onTyping.ifPresent(Runnable::run);
        }
        return isEditable();
    }

    /** Sets what supplies further items each time that the context menu opens. */
    public void setMenuItems(Supplier<List<MenuItem>> items) {
        mouse.setMenuItems(items);
    }

    public TextKeyBindings keys() {
        return keys;
    }

    /** Takes the focus unless the view has it, because JavaFX ends a composition with every request. */
    public void focus() {
        if (!isFocusOwner()) {
            requestFocus();
        }
    }

    boolean isFocusOwner() {
        return getScene() != null && equals(getScene().getFocusOwner());
    }

    void compose(Composition next) {
        if (!next.equals(composition)) {
            composition = next;
            changed();
        }
    }

    /** Ends the input method's composition without taking its text. */
    public void cancelComposition() {
        if (composition.equals(Composition.NONE)) {
            return;
        }
        compose(Composition.NONE);
        if (isFocusOwner()) {
            // Some input methods commit when they are reset.
            var handler = getOnInputMethodTextChanged();
            setOnInputMethodTextChanged(Event::consume);
            requestFocus();
            TextInput.dropUncommitted(this);
            setOnInputMethodTextChanged(handler);
        }
    }

    /** Sets the spans for syntax highlighting. */
    public void colour(Spans parts) {
        page.colour(parts);
        requestLayout();
    }

    /** Marks changed lines and a syntax error. The marks follow later edits. */
    public void mark(Marks marks) {
        page.mark(marks);
        requestLayout();
    }

    /**
     * Highlights search matches.
     *
     * @param current the index of the current match, or -1 for none
     */
    public void highlightMatches(Spans parts, int current) {
        page.highlightMatches(parts, current);
        requestLayout();
    }

    /** Moves the cursor to a 0-based line and column. */
    public void goTo(int line, int column) {
        goTo(CursorMovement.offsetOf(buffer.text(), line, column));
    }

    public void goTo(int offset) {
        buffer.select(offset, offset);
        showCursor();
    }

    public int lineCount() {
        return currentRows().lineCount();
    }

    /** Unsubscribes from the buffer and stops the timers. */
    public void close() {
        subscription.unsubscribe();
        page.stop();
    }

    Rows currentRows() {
        updateRows(buffer.text(), buffer.folds());
        return rows;
    }

    /** If only the width or the folds have changed, the same text stays at the top. */
    private void updateRows(String text, Folds folds) {
        int columns = columns();
        if (rows.matches(text, columns, folds)) {
            return;
        }
        int offset = rows.start(Math.min(rows.count() - 1, scroll.firstRow()));
        double within = scroll.top() % metrics.rowHeight();
        boolean isSameText = rows.text().equals(text);
        rows = Rows.of(text, columns, folds);
        if (isSameText) {
            double top = rows.rowAt(offset) * metrics.rowHeight() + within;
            scroll = new Scroll(top, scroll.height(), metrics.rowHeight(), rows.count());
        }
    }

    /** Whether a point is on a fold's arrow, or on the sign after a folded line. */
    boolean isOnFold(double x, double y) {
        layout();
        int row = scroll.rowAt(y);
        if (row < scroll.firstRow() || row > scroll.lastRow() || y > scroll.y(row) + metrics.rowHeight()) {
            return false;
        }
        if (x < gutterWidth()) {
            return x >= gutterWidth() - TextPage.ARROW_WIDTH - PAD && rows.beginsLine(row);
        }
        double afterText = (x - page.row(row).x(rows.end(row), metrics)) / metrics.charWidth();
        return rows.hidesLinesAfter(row) && afterText >= 0.5 && afterText <= 3;
    }

    int pageRows() {
        return scroll.pageRows();
    }

    void scrollRows(int count) {
        scrollTo(scroll.top() + count * metrics.rowHeight());
    }

    /** Returns the text offset nearest to a point of this view. */
    public int offsetAt(double x, double y) {
        layout();
        int row = scroll.rowAt(y);
        return row < scroll.firstRow() || row > scroll.lastRow()
                ? rows.start(row)
                : page.row(row).offset(x);
    }

    /** The screen position of the bottom of the cursor. */
    public Point2D caretOnScreen() {
        layout();
        return page.caretOnScreen();
    }

    @Override
    public @Nullable Object queryAccessibleAttribute(javafx.scene.AccessibleAttribute attribute, Object... parameters) {
        return access.supports(attribute)
                ? access.query(attribute, parameters)
                : super.queryAccessibleAttribute(attribute, parameters);
    }

    @Override
    public void executeAccessibleAction(javafx.scene.AccessibleAction action, Object... parameters) {
        if (!access.run(action, parameters)) {
            super.executeAccessibleAction(action, parameters);
        }
    }

    /** Marks only this view for layout, because its preferred size never changes. */
    @Override
    public void requestLayout() {
        setNeedsLayout(true);
    }

    @Override
    protected double computePrefWidth(double height) {
        return 480;
    }

    @Override
    protected double computePrefHeight(double width) {
        return 240;
    }

    @Override
    protected void layoutChildren() {
        measure();
        double barWidth = Math.ceil(vertical.prefWidth(-1));
        double barHeight = Math.ceil(horizontal.prefHeight(-1));
        TextBuffer.State state = buffer.stateProperty().get();
        TextBuffer.State shown = composition.shownIn(state);
        Optional<Edit> uncommitted = composition.editOf(state);
        Folds folds = buffer.folds();
        updateRows(
                shown.text(),
                uncommitted.map(edit -> folds.after(edit, state.text())).orElse(folds));
        double textWidth = getWidth() - textX() - barWidth;
        double widest = (rows.widest() + 2) * metrics.charWidth();
        boolean isWide = !wraps.get() && widest > textWidth;
        double height = Math.max(0, getHeight() - (isWide ? barHeight : 0));
        OptionalDouble restored = buffer.takeRestoredScroll();
        shouldScrollToCaret &= restored.isEmpty();
        scroll = new Scroll(restored.orElse(scroll.top()), height, metrics.rowHeight(), rows.count());
        layoutBars(barWidth, barHeight, isWide, Math.max(0, widest - textWidth), textWidth);
        if (shouldScrollToCaret && height >= 2 * metrics.rowHeight()) {
            showCaret(shown.caret(), textWidth);
        }
        layoutBars(barWidth, barHeight, isWide, Math.max(0, widest - textWidth), textWidth);
        buffer.scrolled(scroll.top());
        page.clip(Math.max(0, getWidth() - barWidth), height);
        page.resizeRelocate(0, 0, getWidth(), height);
        gutter.resizeRelocate(0, 0, gutterWidth(), height);
        page.show(viewport(textWidth), shown, uncommitted, focusState());
    }

    private TextPage.Viewport viewport(double textWidth) {
        return new TextPage.Viewport(rows, scroll, metrics, gutterWidth(), horizontal.getValue(), textWidth);
    }

    private TextPage.Focus focusState() {
        if (!isFocused()) {
            return TextPage.Focus.AWAY;
        }
        return isEditable() ? TextPage.Focus.TYPING : TextPage.Focus.READING;
    }

    private void measure() {
        Bounds bounds = probe.getLayoutBounds();
        double textHeight = Math.ceil(bounds.getHeight());
        metrics = new FontMetrics(bounds.getWidth() / probe.getText().length(), textHeight, textHeight + 3);
    }

    private int columns() {
        double available = getWidth() - textX() - Math.ceil(vertical.prefWidth(-1)) - PAD;
        return wraps.get() && getWidth() > 0
                ? Math.max(MIN_COLUMNS, (int) (available / metrics.charWidth()))
                : Rows.MAX_COLUMNS;
    }

    private double gutterWidth() {
        int digits = Math.max(MIN_DIGITS, Integer.toString(rows.lineCount()).length());
        return Math.ceil(digits * metrics.charWidth() + 2 * PAD + TextPage.ARROW_WIDTH);
    }

    private double textX() {
        return TextPage.textX(gutterWidth());
    }

    private void layoutBars(double barWidth, double barHeight, boolean isWide, double maxX, double textWidth) {
        vertical.setMax(scroll.maxTop());
        vertical.setVisibleAmount(scroll.maxTop() * scroll.height() / (rows.count() * metrics.rowHeight()));
        vertical.setUnitIncrement(metrics.rowHeight());
        vertical.setBlockIncrement(scroll.height());
        vertical.setValue(scroll.top());
        vertical.setVisible(scroll.maxTop() > 0);
        vertical.resizeRelocate(getWidth() - barWidth, 0, barWidth, scroll.height());
        horizontal.setMax(isWide ? maxX : 0);
        horizontal.setVisibleAmount(maxX * textWidth / (maxX + textWidth));
        horizontal.setUnitIncrement(metrics.charWidth() * 4);
        horizontal.setBlockIncrement(textWidth);
        if (horizontal.getValue() > horizontal.getMax()) {
            horizontal.setValue(horizontal.getMax());
        }
        horizontal.setVisible(isWide);
        horizontal.resizeRelocate(gutterWidth(), scroll.height(), getWidth() - barWidth - gutterWidth(), barHeight);
    }

    /** Scrolls to the cursor. */
    private void showCaret(int offset, double textWidth) {
        shouldScrollToCaret = false;
        int row = rows.rowAt(offset);
        scroll = scroll.showing(row);
        double x = Columns.between(rows.text(), rows.start(row), Math.min(offset, rows.end(row))) * metrics.charWidth();
        double margin = Math.min(textWidth / 4, metrics.charWidth() * 8);
        if (x < horizontal.getValue()) {
            horizontal.setValue(Math.max(0, x - margin));
        } else if (x > horizontal.getValue() + textWidth - margin) {
            horizontal.setValue(Math.min(horizontal.getMax(), x - textWidth + margin));
        }
    }

    /** Scrolls to the cursor in the next frame. */
    void showCursor() {
        shouldScrollToCaret = true;
        requestLayout();
    }

    private void changed() {
        access.changed();
        showCursor();
    }

    private void scrollTo(double top) {
        Scroll next = scroll.to(top);
        if (next.top() != scroll.top()) {
            scroll = next;
            requestLayout();
        }
    }

    private void wheel(ScrollEvent turn) {
        if (turn.isShortcutDown()) {
            return;
        }
        if (turn.getDeltaX() != 0 && horizontal.isVisible()) {
            double next = horizontal.getValue() - turn.getDeltaX();
            horizontal.setValue(Math.clamp(next, 0, horizontal.getMax()));
        }
        scrollTo(scroll.top() - turn.getDeltaY());
        turn.consume();
    }
}
