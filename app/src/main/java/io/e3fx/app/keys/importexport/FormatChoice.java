package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.importexport.Question.Answer;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.keyspace.formats.Readings;
import io.e3fx.keyspace.formats.TextFormat;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;

/** Names the format in which a text is read, and asks for it if readers differ. Confined to the FX thread. */
final class FormatChoice {

    private final Controls ui;
    private final ComboBox<TextFormat> formats;
    private final Question<TextFormat> question;
    private Optional<TextFormat> selected = Optional.empty();
    private Runnable changed = () -> {};
    private boolean isUpdating;

    FormatChoice(Controls ui) {
        this.ui = ui;
        formats = ui.choice("format", List.of(TextFormat.values()));
        formats.setPromptText(ui.text("format.prompt"));
        question = new Question<>(ui, "reading", formats::setValue);
        formats.valueProperty().subscribe((_, now) -> {
            if (!isUpdating) {
                selected = Optional.ofNullable(now);
                question.select(selected);
                changed.run();
            }
        });
    }

    Node list() {
        return formats;
    }

    Node question() {
        return question.node();
    }

    /** Absent while the readers decide. */
    Optional<TextFormat> selected() {
        return selected;
    }

    void onChange(Runnable action) {
        changed = action;
    }

    /** Starts over with another source, and hides the list until it is {@linkplain #offer offered}. */
    void reset(Optional<TextFormat> format) {
        selected = format;
        display(format);
        question.hide();
        Nodes.show(formats, false);
    }

    void offer() {
        Nodes.show(formats, true);
    }

    void show(Readings readings) {
        if (selected.isPresent()) {
            // The question stays, so that the user can look at the other reading.
            return;
        }
        if (!readings.differ()) {
            display(Optional.of(readings.shown()));
            question.hide();
            return;
        }
        display(Optional.empty());
        List<Answer<TextFormat>> answers = readings.all().stream()
                .map(reading -> new Answer<>(reading.format(), ReadingTexts.label(reading, readings, ui.texts())))
                .toList();
        question.ask(ui.text("readings", String.valueOf(readings.line()), answers.size()), answers);
    }

    private void display(Optional<TextFormat> format) {
        isUpdating = true;
        formats.setValue(format.orElse(null));
        isUpdating = false;
    }
}
