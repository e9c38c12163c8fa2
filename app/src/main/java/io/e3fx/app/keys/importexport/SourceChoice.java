package io.e3fx.app.keys.importexport;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.SourceDirectory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;

/** Shows which part of a file's names the destination replaces, and lets the user change it. Confined to the FX thread. */
final class SourceChoice {

    private final ComboBox<Bytes> prefixes;
    private Optional<Bytes> selected = Optional.empty();
    private Runnable changed = () -> {};
    private boolean isUpdating;

    SourceChoice(Controls ui) {
        prefixes = ui.choice(
                "source",
                List.of(Bytes.EMPTY),
                prefix -> prefix.isEmpty() ? ui.text("source.none") : ui.text("source.replace", prefix.toString()));
        prefixes.setPromptText(ui.text("source"));
        prefixes.valueProperty().subscribe((_, now) -> {
            if (!isUpdating) {
                selected = Optional.ofNullable(now);
                changed.run();
            }
        });
    }

    Node node() {
        return prefixes;
    }

    /** Absent until the user has changed the proposal. */
    Optional<Bytes> selected() {
        return selected;
    }

    void onChange(Runnable action) {
        changed = action;
    }

    void show(SourceDirectory source) {
        isUpdating = true;
        List<Bytes> items =
                Stream.concat(Stream.of(Bytes.EMPTY), source.choices().stream()).toList();
        // The list may be open, because each selection refreshes the preview.
        if (!items.equals(prefixes.getItems())) {
            prefixes.getItems().setAll(items);
        }
        prefixes.setValue(source.prefix());
        isUpdating = false;
        Nodes.show(prefixes, !source.choices().isEmpty());
    }

    void offerWithoutPreview() {
        isUpdating = true;
        prefixes.setValue(selected.orElse(null));
        isUpdating = false;
        Nodes.show(prefixes, true);
    }

    void reset() {
        selected = Optional.empty();
        show(SourceDirectory.NONE);
    }
}
