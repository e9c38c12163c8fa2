package io.e3fx.app.ui.value;

import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.util.Subscription;

/** Fills a pane's buffer, and returns to the cursor and undo history that each text had. Confined to the FX thread. */
final class ShownText {

    private record Loaded(TreePath key, Display display) {}

    private final TextBuffer buffer = new TextBuffer();
    private final TextPlaces places = new TextPlaces();

    /** Whose text the buffer holds, and in which mode; absent while it is blank and waits for a conversion. */
    private Optional<Loaded> loaded = Optional.empty();

    /** The text that the key had before it was last replaced, whose undo history returns with it. */
    private Optional<TextBuffer.Place> replaced = Optional.empty();

    private boolean isShowing;

    TextBuffer buffer() {
        return buffer;
    }

    /** Reports each text that the user has edited. */
    Subscription onEdit(Consumer<String> edited) {
        return buffer.stateProperty().subscribe((before, now) -> {
            if (!isShowing && !before.text().equals(now.text())) {
                edited.accept(now.text());
            }
        });
    }

    boolean hasOwnTextOf(TreePath key) {
        return loaded.filter(old -> old.key().equals(key) && old.display().isText())
                .isPresent();
    }

    void copyPlace(TreePath from, TreePath to) {
        loaded.filter(shown -> shown.key().equals(from))
                .ifPresent(
                        shown -> places.put(to, shown.display(), buffer.place().copy()));
    }

    void blank() {
        leave();
        fill(() -> buffer.show(""));
    }

    void show(TreePath key, Display display, String text, boolean isDraft) {
        Loaded next = new Loaded(key, display);
        Optional<TextBuffer.Place> place;
        if (loaded.equals(Optional.of(next))) {
            TextBuffer.Place current = buffer.place();
            place = Optional.of(
                    replaced.filter(earlier -> isDraft && earlier.text().equals(text))
                            .orElse(current));
            replaced = text.equals(current.text()) ? replaced : Optional.of(current);
        } else {
            leave();
            place = places.take(key, display);
        }
        loaded = Optional.of(next);
        fill(() -> place.ifPresentOrElse(earlier -> buffer.show(text, earlier), () -> buffer.show(text)));
    }

    private void fill(Runnable show) {
        isShowing = true;
        show.run();
        isShowing = false;
    }

    private void leave() {
        loaded.ifPresent(left -> places.put(left.key(), left.display(), buffer.place()));
        loaded = Optional.empty();
        replaced = Optional.empty();
    }
}
