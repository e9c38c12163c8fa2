package io.e3fx.app.keys.operations;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.TextFormatter;

/** The rules of a field that suggests where to write a key: a full path replaces the suggestion. */
final class KeyPathInput {

    private final String suggestion;
    private final String separator;
    private final String directory;
    private boolean isDirectoryEdited;

    private KeyPathInput(String suggestion, String separator) {
        this.suggestion = suggestion;
        this.separator = separator;
        directory = suggestion.substring(0, suggestion.lastIndexOf(separator) + 1);
    }

    /** Applies the rules to a field that holds its suggestion. Returns a note that is visible while a segment is empty. */
    static Label install(TextField field, ConnectionSettings connection, Texts texts) {
        String separator = String.valueOf(connection.separator());
        suggest(field, field.getText(), connection);
        Label note = Nodes.paragraph(texts.get("new.path.emptySegment", separator.repeat(2)), "dialog-sentence");
        note.setId("path-note");
        note.setGraphic(new IconView(Icon.WARNING));
        // v2 merges repeated slashes.
        boolean keepsEmptySegments = !connection.has(Trait.TEXT_PATHS);
        field.textProperty()
                .subscribe(text -> Nodes.show(note, keepsEmptySegments && text.contains(separator.repeat(2))));
        return note;
    }

    /** Replaces the field's suggestion. */
    static void suggest(TextField field, String path, ConnectionSettings connection) {
        field.setTextFormatter(null);
        field.setText(path);
        KeyPathInput rules = new KeyPathInput(path, String.valueOf(connection.separator()));
        field.setTextFormatter(new TextFormatter<>(rules::filter));
    }

    private TextFormatter.Change filter(TextFormatter.Change change) {
        if (!change.isContentChange() || isDirectoryEdited) {
            return change;
        }
        if (startsFullPath(change)) {
            if (directory.startsWith(separator) && repeatsFirstSegment(change.getText())) {
                change.setText(separator + change.getText().stripLeading());
            }
            change.setRange(0, change.getRangeEnd());
            change.selectRange(change.getText().length(), change.getText().length());
        }
        // Once the directory is the user's own, a repeated separator is taken literally.
        isDirectoryEdited = change.getRangeStart() < directory.length();
        return change;
    }

    private boolean startsFullPath(TextFormatter.Change change) {
        String added = change.getText().stripLeading();
        if (!added.startsWith(separator) && !repeatsFirstSegment(added)) {
            return false;
        }
        String before = change.getControlText().substring(0, change.getRangeStart());
        boolean isPastedAfterSuggestion = added.length() > 1 && before.equals(suggestion);
        return before.equals(directory) || isPastedAfterSuggestion;
    }

    private boolean repeatsFirstSegment(String added) {
        String relative = directory.startsWith(separator) ? directory.substring(1) : directory;
        String first = relative.substring(0, relative.indexOf(separator) + 1);
        return first.length() > 1 && added.stripLeading().startsWith(first);
    }
}
