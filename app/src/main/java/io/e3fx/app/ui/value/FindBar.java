package io.e3fx.app.ui.value;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.Spans;
import io.e3fx.app.ui.value.FindViewModel.Findings;
import io.e3fx.icons.Icon;
import java.util.function.Function;
import javafx.beans.property.BooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The find and replace bar. Hidden until it is opened. */
final class FindBar extends VBox implements AutoCloseable {

    private static final KeyCodeCombination TAB = new KeyCodeCombination(KeyCode.TAB);

    private final FindViewModel model;
    private final Controls ui;
    private final Runnable returnFocus;
    private final TextField query = new TextField();
    private final TextField replacement = new TextField();
    private final Label count = Nodes.unshrinkable(Nodes.label("", "find-count"));
    private final HBox replaceRow;
    private final Subscriptions subscriptions = new Subscriptions();
    private boolean isOpenedByUser;

    /**
     * Creates a hidden bar.
     *
     * @param returnFocus returns the focus to the text
     */
    FindBar(FindViewModel model, Texts texts, Runnable returnFocus) {
        this.model = model;
        ui = new Controls(texts, "find");
        this.returnFocus = returnFocus;
        getStyleClass().add("find-bar");
        field(query, "query");
        field(replacement, "replacement");
        query.textProperty().bindBidirectional(model.queryProperty());
        replacement.textProperty().bindBidirectional(model.replacementProperty());
        HBox first = Nodes.row(
                "find-row",
                query,
                toggle("case", ui.text("case"), model.matchesCaseProperty()),
                toggle("expression", ui.text("expression.tip"), model.regexProperty()),
                count,
                ui.iconButton("previous", "Shift+F3", Icon.CHEVRON_UP, model::previous),
                ui.iconButton("next", "F3", Icon.CHEVRON_DOWN, model::next),
                ui.iconButton("close", "Esc", Icon.CLOSE, this::dismiss));
        Button one = ui.button("replace", model::replace);
        Button all = ui.id("replace-all", ui.button("replaceAll", model::replaceAll));
        replaceRow = Nodes.row("find-row", replacement, one, all);

        Label skipped = ui.id("skipped", Nodes.label("", "field-problem"));
        skipped.setWrapText(true);
        subscriptions.add(model.skippedCountProperty().subscribe(number -> {
            skipped.setText(ui.text("skipped", number));
            Nodes.show(skipped, number.intValue() > 0);
        }));
        getChildren().addAll(first, replaceRow, skipped);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        query.setOnAction(_ -> model.next());
        replacement.setOnAction(_ -> model.replace());
        subscriptions.add(model.findingsProperty().subscribe(this::showFindings));
        Nodes.show(this, false);
    }

    /**
     * Opens the bar.
     *
     * @param withReplacement whether to show the replacement row
     */
    void prompt(boolean withReplacement) {
        isOpenedByUser = true;
        Nodes.show(replaceRow, withReplacement);
        Nodes.show(this, true);
        model.open();
        query.requestFocus();
        query.selectAll();
    }

    void reveal(TextSearch search, Function<String, Spans> others) {
        Nodes.show(replaceRow, false);
        Nodes.show(this, true);
        model.reveal(search, others);
    }

    void endReveal() {
        if (isVisible() && !isOpenedByUser) {
            hide();
        }
    }

    /** Hides the replacement row if the text is read-only. */
    void setEditable(boolean isEditable) {
        if (!isEditable) {
            Nodes.show(replaceRow, false);
        }
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Closes the bar and returns the focus to the text. */
    void dismiss() {
        hide();
        returnFocus.run();
    }

    private void hide() {
        isOpenedByUser = false;
        Nodes.show(this, false);
        model.end();
    }

    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.ESCAPE) {
            dismiss();
            press.consume();
        } else if (press.getCode() == KeyCode.ENTER && press.isShiftDown()) {
            model.previous();
            press.consume();
        } else if (TAB.match(press) && query.equals(press.getTarget()) && replaceRow.isVisible()) {
            // Shift+Tab still reaches the buttons between the two fields.
            replacement.requestFocus();
            press.consume();
        }
    }

    private void showFindings(Findings now) {
        boolean isFailed = now.failure().isPresent();
        Nodes.toggleStyleClass(count, "field-problem", isFailed);
        String text = now.failure().map(this::errorText).orElseGet(() -> countText(now));
        count.setText(text);
        count.setTooltip(
                now.failure().orElse(null) instanceof TextSearch.Result.InvalidPattern invalid
                        ? new Tooltip(invalid.message())
                        : null);
    }

    private String errorText(TextSearch.Result result) {
        return ui.text(result instanceof TextSearch.Result.InvalidPattern ? "wrong" : "tooMuch");
    }

    private String countText(Findings now) {
        if (model.queryProperty().get().isEmpty()) {
            return "";
        }
        int found = now.matches().count();
        String total = now.isTruncated() ? ui.text("orMore", found) : String.valueOf(found);
        if (found == 0) {
            return now.isRunning() ? "" : ui.text("none");
        }
        return now.current() < 0 ? ui.text("found", total) : ui.text("of", String.valueOf(now.current() + 1), total);
    }

    private void field(TextField field, String name) {
        ui.named(name, field, Styles.SMALL).setPromptText(ui.text(name));
        field.setMinWidth(80);
        field.setPrefWidth(220);
        field.setMaxWidth(420);
        Nodes.grow(field);
    }

    private ToggleButton toggle(String name, String tooltip, BooleanProperty property) {
        ToggleButton toggle = ui.toggle(name, property);
        toggle.setText(ui.text(name + ".sign"));
        toggle.getStyleClass().add("find-option");
        toggle.setTooltip(new Tooltip(tooltip));
        toggle.setAccessibleText(ui.text(name));

        return toggle;
    }
}
