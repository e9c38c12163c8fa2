package io.e3fx.app.ui.value;

import io.e3fx.app.format.ValueSize;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;

/** Says how a value is stored, whatever its view: its size, its lines, and whether it has escapes that the view hides. */
final class SizeLabel extends Label implements AutoCloseable {

    private final ValueViewModel model;
    private final Texts texts;
    private final Subscriptions subscriptions = new Subscriptions();
    private String size = "";

    SizeLabel(ValueViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        setId("value-size");
        getStyleClass().add("footer-text");
        setTooltip(new Tooltip(texts.get("value.size.tooltip")));
        subscriptions.onChange(
                this::measure, model.valueProperty(), model.layout().provisionalProperty());
        subscriptions.onChange(this::show, model.stateProperty());
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Keeps the previous size while the value is not yet in the layout in which it is stored. */
    private void measure() {
        if (!model.layout().provisionalProperty().get()) {
            size = describe(model.valueProperty().get());
            show();
        }
    }

    private void show() {
        boolean hidesEscapes = model.stateProperty().get().display().isExpansion()
                && model.layout().hasEscapes();
        setText(hidesEscapes ? texts.get("value.size.escaped", size) : size);
    }

    private String describe(Bytes value) {
        ValueSize now = ValueSize.of(value);
        if (!value.isText()) {
            // Binary data may be displayed as decoded lines, but those are not part of the value.
            return texts.get("editor.size.binary", now.byteCount());
        }
        String counts = texts.get("editor.size", now.byteCount(), now.lineCount());
        if (now.lineCount() != 1 || value.indexOf('\n', 0) < 0) {
            return counts;
        }
        return texts.get("editor.size.newline", counts);
    }
}
