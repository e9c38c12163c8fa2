package io.e3fx.app.keys.search;

import io.e3fx.app.keys.tree.KeyTree;
import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyAccess;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/** Asks for the path of a key or directory, and completes it with names from the cluster. */
public final class GoToDialog extends RequestDialog {

    /** The debounce delay before completions are looked up. */
    private static final Duration DEBOUNCE = Duration.ofMillis(60);

    private final TextField path = new TextField();
    private final ListView<String> names = new ListView<>();
    private final PathNames cluster;
    private final Latest lookup;
    private final Consumer<String> open;
    private final List<String> marked;
    private final String top;

    /**
     * Creates the dialog.
     *
     * @param bookmarks listed until the user types something
     * @param open receives the typed or selected path
     */
    public GoToDialog(Page page, MarkedKeys bookmarks, KeyAccess keys, Consumer<String> open) {
        super(
                page.host().window(),
                Icon.SEARCH,
                page.text("goTo.title"),
                page.text("goTo.action"),
                page.text("cancel"));
        this.open = open;
        marked = bookmarks.pathsProperty().get().stream().map(Key::toString).toList();
        top = String.valueOf(page.cluster().session().access().separator());
        KeyTree known = page.cluster().keys().treeProperty().get();
        cluster = new PathNames(known, keys, page.cluster().session().access());
        Background background = page.context().background();
        lookup = new Latest(background);
        path.setId("go-to-path");
        path.setAccessibleText(page.text("goTo.path"));
        path.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        names.setId("go-to-names");
        names.setAccessibleText(page.text("goTo.names"));
        names.setFocusTraversable(false);
        names.setCellFactory(_ -> new NameCell());
        names.setPlaceholder(Nodes.label(page.text("goTo.none"), "remark"));
        names.setOnMouseClicked(click -> {
            if (click.getClickCount() > 1) {
                send();
            } else {
                complete();
            }
        });
        content().getStyleClass().add("past");
        content().getChildren().addAll(path, names);
        path.textProperty().subscribe(this::suggest);
        path.setText(top);
        onClosed(lookup::cancel);
    }

    @Override
    protected Node firstFocus() {
        return path;
    }

    /** Opens the selected completion, or else the typed path. */
    @Override
    protected void send() {
        String selected = names.getSelectionModel().getSelectedItem();
        close();
        open.accept(selected == null ? path.getText() : selected);
    }

    private void suggest(String typed) {
        lookup.run(
                DEBOUNCE,
                () -> cluster.startingWith(typed),
                found -> show(
                        typed.isEmpty() || typed.equals(top)
                                ? Stream.concat(marked.stream(), found.stream())
                                        .distinct()
                                        .toList()
                                : found));
    }

    private void show(List<String> found) {
        names.getSelectionModel().clearSelection();
        names.getItems().setAll(found);
    }

    /** The arrow keys select a completion. Tab copies the selected or first completion into the field. */
    private void pressed(KeyEvent press) {
        if (press.getCode() == KeyCode.DOWN) {
            step(1);
        } else if (press.getCode() == KeyCode.UP) {
            step(-1);
        } else if (press.getCode() == KeyCode.ENTER) {
            send();
        } else if (press.getCode() == KeyCode.TAB && !press.isShiftDown() && canComplete()) {
            complete();
        } else {
            return;
        }
        names.scrollTo(Math.max(0, names.getSelectionModel().getSelectedIndex() - 2));
        press.consume();
    }

    private void step(int by) {
        int last = names.getItems().size() - 1;
        if (last >= 0) {
            names.getSelectionModel()
                    .select(Math.clamp(names.getSelectionModel().getSelectedIndex() + by, 0, last));
        }
    }

    private boolean canComplete() {
        return !names.getItems().isEmpty() && !names.getItems().getFirst().equals(path.getText());
    }

    private void complete() {
        if (names.getSelectionModel().isEmpty()) {
            names.getSelectionModel().selectFirst();
        }
        String selected = names.getSelectionModel().getSelectedItem();
        if (selected != null) {
            path.setText(selected);
            path.end();
            path.requestFocus();
        }
    }

    /** Shows a path, with a star if it is bookmarked. */
    private final class NameCell extends ListCell<String> {
        @Override
        protected void updateItem(String name, boolean isEmpty) {
            super.updateItem(name, isEmpty);
            setText(isEmpty ? null : name);
            boolean isMarked = !isEmpty && marked.contains(name);
            setGraphic(isMarked ? new IconView(Icon.STAR) : null);
        }
    }
}
