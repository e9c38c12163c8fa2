package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.ChangeMarks;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.RowPreviews;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ContextMenu;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;

/**
 * Displays the key tree. The scroll position, selection and cursor are tracked by path, so they are stable when lines
 * are added or removed.
 */
public final class KeyTreeView extends BorderPane implements AutoCloseable {

    private static final long FLASH_MILLIS = 1200;
    private static final Duration FLASH_TICK = Duration.ofMillis(200);
    private static final Duration CLOCK_TICK = Duration.ofSeconds(1);

    private final KeyTreeViewModel model;
    private final Scheduler clock;
    private final LinesPane list;
    private final Map<Key, Long> flashing = new HashMap<>();
    private final Subscriptions subscriptions = new Subscriptions();
    private final Ticker flashes;

    private Consumer<Key> opener = _ -> {};
    private Optional<TreeDrag> drag = Optional.empty();
    private Optional<Key> dropTarget = Optional.empty();
    private Set<Key> drafts = Set.of();
    private Set<Key> bookmarks = Set.of();
    private Set<Key> watched = Set.of();

    public KeyTreeView(KeyTreeViewModel model, Texts texts, Scheduler clock) {
        this.model = model;
        this.clock = clock;
        this.flashes = new Ticker(clock, FLASH_TICK, this::endFlashes);
        getStyleClass().add("key-tree");
        list = new LinesPane(() -> new KeyCell(texts, clock, new Cells()));
        list.setId("key-tree");
        list.setAccessibleText(texts.get("tree.accessible"));
        list.addEventFilter(
                KeyEvent.KEY_PRESSED, new TreeKeyBindings(model, list::visibleLineCount, this::openKey)::pressed);
        setCenter(list);
        subscriptions.add(model.linesProperty().subscribe(list::show));
        subscriptions.add(model.selectionProperty().subscribe(now -> list.follow(now.cursor())));
        subscriptions.add(model.subscribe((_, keys) -> {
            flash(keys);
            if (model.treeProperty().get().loadedDirectories().isEmpty()) {
                // Scroll back to the cursor once the rows of another revision arrive.
                list.follow(model.selectionProperty().get().cursor());
            }
        }));

        subscriptions.add(model.previews()
                .add(new RowPreviews.Viewport(
                        () -> list.showingCells().stream().flatMap(cell -> cell.entry().stream()), list::refresh)));
        Ticker ticking = new Ticker(clock, CLOCK_TICK, this::tick);
        ticking.play();
        subscriptions.add(ticking::stop);
        subscriptions.add(flashes::stop);
    }

    /** Enables dragging keys within the tree and dropping files onto it. */
    public void setDrops(TreeDrops drops) {
        drag = Optional.of(new TreeDrag(model, drops, clock, list::lineAt, this::markTarget, list::scrollBy));
        drag.get().install(list);
    }

    /** Marks the keys that have drafts. */
    public void setDrafts(ObservableValue<Set<Key>> keys) {
        subscriptions.add(keys.subscribe(now -> {
            drafts = now;
            list.refresh();
        }));
    }

    /** Marks the bookmarked keys and directories. */
    public void setBookmarks(ObservableValue<List<Key>> keys) {
        subscriptions.add(keys.subscribe(now -> {
            bookmarks = Set.copyOf(now);
            list.refresh();
        }));
    }

    /** Marks the keys and directories that have change notifications enabled. */
    public void setWatched(ObservableValue<List<Key>> keys) {
        subscriptions.add(keys.subscribe(now -> {
            watched = Set.copyOf(now);
            list.refresh();
        }));
    }

    Optional<TreeDrag> drag() {
        return drag;
    }

    /** Sets the context menu. */
    public void setMenu(ContextMenu menu) {
        list.setMenu(menu);
    }

    /** Sets the callback for a key that is opened with a double click or Enter. */
    public void setOpener(Consumer<Key> opener) {
        this.opener = opener;
    }

    /** The control that takes the focus. */
    public LinesPane control() {
        return list;
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void openKey(Key key) {
        opener.accept(key);
    }

    private void markTarget(Optional<Key> directory) {
        if (!directory.equals(dropTarget)) {
            dropTarget = directory;
            list.refresh();
        }
    }

    private void flash(Set<Key> keys) {
        if (keys.isEmpty() || Platform.getPreferences().isReducedMotion()) {
            return;
        }
        long end = clock.millis() + FLASH_MILLIS;
        for (KeyCell cell : list.cells()) {
            cell.line().map(TreeLine::key).filter(keys::contains).ifPresent(id -> {
                flashing.put(id, end);
                flashes.play();
                cell.refresh();
            });
        }
    }

    private void endFlashes() {
        long now = clock.millis();
        flashing.values().removeIf(end -> end <= now);
        list.refresh();
        if (flashing.isEmpty()) {
            flashes.stop();
        }
    }

    /** Updates the TTL countdowns. */
    private void tick() {
        model.tick(clock.instant());
        list.cells().stream().filter(KeyCell::hasTtl).forEach(KeyCell::refresh);
    }

    private final class Cells implements KeyCell.Host {
        @Override
        public void toggle(Key directory) {
            if (model.isOpen(directory)) {
                model.close(directory);
            } else {
                model.open(directory);
            }
        }

        @Override
        public void stepTo(LineId id) {
            list.requestFocus();
            model.selectLine(id, KeyTreeViewModel.SelectMode.ONLY);
        }

        @Override
        public void pressed(TreeLine line, MouseEvent press) {
            list.requestFocus();
            boolean isSelected =
                    line.isNode() && model.selectionProperty().get().contains(line.key());
            if (press.isShiftDown()) {
                model.selectLine(line.id(), KeyTreeViewModel.SelectMode.EXTEND);
            } else if (press.isShortcutDown()) {
                model.selectLine(line.id(), KeyTreeViewModel.SelectMode.TOGGLE);
            } else if (!isSelected) {
                model.selectLine(line.id(), KeyTreeViewModel.SelectMode.ONLY);
            }
        }

        @Override
        public void clicked(TreeLine line, MouseEvent click) {
            boolean isPlain =
                    click.getButton() == MouseButton.PRIMARY && !click.isShiftDown() && !click.isShortcutDown();
            if (!isPlain) {
                return;
            }
            if (click.isStillSincePress()) {
                model.selectLine(line.id(), KeyTreeViewModel.SelectMode.ONLY);
            }
            if (!line.isNode()) {
                model.retry(line.row());
            } else if (click.getClickCount() == 2 && line.state() != TreeLine.State.LEAF) {
                toggle(line.key());
            } else if (click.getClickCount() == 2) {
                openKey(line.key());
            }
        }

        @Override
        public void cancel(Key directory) {
            model.cancel(directory);
        }

        @Override
        public boolean isBookmark(Key id) {
            return bookmarks.contains(id);
        }

        @Override
        public boolean isWatched(Key id) {
            return watched.contains(id);
        }

        @Override
        public boolean hasDraft(Key id) {
            return drafts.contains(id);
        }

        @Override
        public boolean isFlashing(Key id) {
            return flashing.containsKey(id);
        }

        @Override
        public boolean isSelected(Key id) {
            return model.selectionProperty().get().contains(id);
        }

        @Override
        public boolean isCursor(LineId id) {
            return model.selectionProperty().get().cursor().filter(id::equals).isPresent();
        }

        @Override
        public boolean isHidden(Key id) {
            return model.treeProperty().get().isHidden(id);
        }

        @Override
        public boolean isDropTarget(Key id) {
            return dropTarget.filter(id::equals).isPresent();
        }

        @Override
        public TreeEntry complete(TreeEntry entry) {
            return model.previews().complete(entry);
        }

        @Override
        public Optional<KeyCount> count(TreeEntry entry) {
            return model.counts().of(entry);
        }

        @Override
        public ChangeMarks marks() {
            return model.marks();
        }
    }
}
