package io.e3fx.app.ui.value;

import io.e3fx.app.format.FieldPath;
import io.e3fx.app.format.Outline;
import io.e3fx.app.format.Setting;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.text.TextBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.util.Subscription;

/**
 * Follows the line and the setting at a buffer's cursor. The text is parsed in the background, and only while the cursor
 * is shown. Confined to the FX thread.
 */
final class CursorPlace implements AutoCloseable {

    private static final Duration DEBOUNCE = Duration.ofMillis(250);

    /**
     * Where the cursor is.
     *
     * @param line 1-based
     * @param path the setting's path; after an edit, the line's previous one until the text has been parsed
     */
    record Place(int line, Optional<String> path) {}

    private final TextBuffer buffer;
    private final Supplier<String> name;
    private final Latest parsing;
    private final Subscription subscription;
    private final ReadOnlyObjectWrapper<Place> place = new ReadOnlyObjectWrapper<>(new Place(1, Optional.empty()));
    private OutlinedText outlined = new OutlinedText("", "");
    private Optional<Outline> outline = Optional.empty();
    private boolean isFollowing;
    private boolean isParsed;
    private boolean isEdited;

    // An offset and its line, so that only the line breaks that the cursor passes are counted.
    private int knownOffset;
    private int knownLine = 1;

    /** Follows a buffer. The extension of the key's {@code name} can decide the syntax. */
    CursorPlace(TextBuffer buffer, Supplier<String> name, Background background) {
        this.buffer = buffer;
        this.name = name;
        parsing = new Latest(background);
        subscription = buffer.onEdit(edit -> {
                    countLinesTo(edit.at());
                    isEdited = true;
                })
                .and(buffer.stateProperty().subscribe(this::changed));
    }

    ReadOnlyObjectProperty<Place> placeProperty() {
        return place.getReadOnlyProperty();
    }

    void setFollowing(boolean follows) {
        isFollowing = follows;
        if (follows) {
            parse(Duration.ZERO);
            show(Optional.empty());
        } else {
            parsing.cancel();
        }
    }

    /** The buffer's current text. */
    OutlinedText outlined() {
        if (!outlined.isOf(name.get(), buffer.text())) {
            outlined = new OutlinedText(name.get(), buffer.text());
        }
        return outlined;
    }

    /** Returns the setting at an offset of the current text, if that has been parsed. */
    Optional<Setting> settingAt(int offset) {
        return outline.flatMap(known -> known.at(offset));
    }

    private void changed(TextBuffer.State before, TextBuffer.State now) {
        boolean wasEdited = isEdited;
        isEdited = false;
        boolean isOtherText = !wasEdited && !before.text().equals(now.text());
        if (isOtherText) {
            knownOffset = 0;
            knownLine = 1;
        }
        if (wasEdited || isOtherText) {
            parsing.cancel();
            outlined = new OutlinedText(name.get(), now.text());
            outline = Optional.empty();
            isParsed = false;
            if (isFollowing) {
                parse(DEBOUNCE);
            }
        }
        if (isFollowing) {
            show(isOtherText ? Optional.empty() : place.get().path());
        }
    }

    private void parse(Duration delay) {
        parsing.run(delay, outlined()::outline, parsed -> {
            outline = parsed;
            isParsed = true;
            show(Optional.empty());
        });
    }

    private void show(Optional<String> previousPath) {
        int caret = buffer.stateProperty().get().caret();
        countLinesTo(caret);
        Optional<String> path = isParsed
                ? settingAt(inContent(buffer.text(), caret)).map(FieldPath::of)
                : previousPath.filter(_ -> knownLine == place.get().line());
        Place next = new Place(knownLine, path);
        if (!next.equals(place.get())) {
            place.set(next);
        }
    }

    /** The indentation and the final comma of a line belong to its setting, and not to the one around it. */
    private static int inContent(String text, int offset) {
        int at = offset;
        while (text.startsWith(" ", at) || text.startsWith("\t", at)) {
            at++;
        }
        boolean endsLine = at == text.length() || text.charAt(at) == '\n' || text.charAt(at) == '\r';
        if (!endsLine) {
            return text.startsWith("#", at) ? offset : at;
        }
        return text.startsWith(",", offset - 1) ? offset - 1 : offset;
    }

    private void countLinesTo(int offset) {
        String text = buffer.text();
        int end = Math.max(offset, knownOffset);
        int step = offset < knownOffset ? -1 : 1;
        for (int feed = text.indexOf('\n', Math.min(offset, knownOffset), end);
                feed >= 0;
                feed = text.indexOf('\n', feed + 1, end)) {
            knownLine += step;
        }
        knownOffset = offset;
    }

    @Override
    public void close() {
        subscription.unsubscribe();
        parsing.cancel();
    }
}
