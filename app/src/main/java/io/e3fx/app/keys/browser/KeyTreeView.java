package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.RowPreviews;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RowClicks;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.beans.value.ObservableValue;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;

/**
 * Displays the key tree. The scroll position, selection and cursor are tracked by path, so they are stable when lines
 * are added or removed.
 */
public final class KeyTreeView extends BorderPane implements AutoCloseable {

    /** Display states of a row, which this view tracks because the tree model does not. */
    public enum Flag {
        DRAFT,
        BOOKMARK,
        WATCHED,
        CHANGED,
        DROP_TARGET
    }

    private static final long FLASH_MILLIS = 1200;
    private static final Duration FLASH_TICK = Duration.ofMillis(200);

    private final KeyTreeViewModel model;
    private final Scheduler clock;
    private final LinesPane list;
    private final Map<TreePath, Long> flashing = new HashMap<>();
    private final Subscriptions subscriptions = new Subscriptions();
    private final Ticker flashes;
    private final Map<Flag, Set<TreePath>> flags = new EnumMap<>(Map.of(Flag.CHANGED, flashing.keySet()));

    private Consumer<TreePath> opener = _ -> {};

    /** What was selected before the latest press, which itself selects its row. */
    private List<TreePath> selectedBeforePress = List.of();

    public KeyTreeView(KeyTreeViewModel model, Texts texts, Scheduler clock) {
        this.model = model;
        this.clock = clock;
        this.flashes = new Ticker(clock, FLASH_TICK, this::endFlashes);
        getStyleClass().add("key-tree");
        list = new LinesPane(() -> new KeyCell(model, texts, clock, flags, this::focus, this::activate));
        list.setId("key-tree");
        list.setAccessibleText(texts.get("tree.accessible"));
        list.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> selectedBeforePress = List.copyOf(model.selectedKeys()));
        RowClicks.install(list, event -> list.cellAt(event).flatMap(cell -> cell.lineAt(event)), this::clicked);
        TreeKeyBindings bindings = new TreeKeyBindings(model, list::visibleLineCount, this::activate);
        list.addEventFilter(KeyEvent.KEY_PRESSED, bindings::pressed);
        subscriptions.add(model.linesProperty().subscribe((before, _) -> bindings.linesReplaced(before)));
        setCenter(list);
        subscriptions.add(model.linesProperty().subscribe(list::show));
        subscriptions.add(model.selectionProperty()
                .subscribe(now ->
                        list.follow(now.cursor().filter(_ -> !model.selection().isInTable()))));
        subscriptions.add(model.subscribe((_, keys) -> {
            flash(keys);
            if (model.treeProperty().get().loadedDirectories().isEmpty()) {
                // The tree was cleared, for example to show another revision. Scroll back to the cursor once its row is
                // loaded again.
                list.follow(model.selectionProperty().get().cursor());
            }
        }));

        subscriptions.add(model.previews()
                .add(new RowPreviews.Viewport(
                        () -> list.showingCells().stream().flatMap(cell -> cell.entry().stream()), list::refresh)));
        subscriptions.add(model.lastTickProperty().subscribe((_, _) -> tick()));
        subscriptions.add(flashes::stop);
    }

    /** Enables dragging keys within the tree and dropping files onto it. */
    public void setDrops(TreeDrops drops) {
        TreeDrag drag = new TreeDrag(
                model,
                drops,
                clock,
                list::lineAt,
                target -> show(Flag.DROP_TARGET, target.stream().toList()),
                list::scrollBy);
        drag.install(list);
    }

    public void bind(Flag flag, ObservableValue<? extends Collection<TreePath>> keys) {
        subscriptions.add(keys.subscribe(now -> show(flag, now)));
    }

    /** Sets the callback for a key that is opened with a double click or Enter. */
    public void setOpener(Consumer<TreePath> opener) {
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

    private void clicked(LineId id, MouseEvent click) {
        int index = list.lines().indexOf(id);
        if (index < 0) {
            return;
        }
        TreeLine line = list.lines().get(index);
        model.selection().selectLine(id, SelectMode.ONLY);
        if (!line.isNode()) {
            activate(line);
        } else if (line.state() == TreeLine.State.LEAF) {
            if (click.getClickCount() == 2) {
                activate(line);
            }
        } else if (!model.isOpen(line.key())) {
            // The second half of a double click reopens what the first has closed.
            model.expand(line.key());
        } else if (click.getClickCount() == 1 && selectedBeforePress.equals(List.of(line.key())) && index > 0) {
            model.close(line.key());
        }
    }

    /** Handles Enter or the arrow: opens a key, expands or collapses a directory, or retries a load. */
    private void activate(TreeLine line) {
        if (!line.isNode()) {
            model.loader().retry(line.row());
        } else if (line.state() == TreeLine.State.LEAF) {
            opener.accept(line.key());
        } else if (model.isOpen(line.key())) {
            model.close(line.key());
        } else {
            model.expand(line.key());
        }
    }

    private void focus() {
        list.requestFocus();
    }

    private void show(Flag flag, Collection<TreePath> keys) {
        Set<TreePath> next = Set.copyOf(keys);
        if (!next.equals(flags.put(flag, next))) {
            list.refresh();
        }
    }

    private void flash(Set<TreePath> keys) {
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
        if (Nodes.onScreen(this).getValue()) {
            list.cells().stream().filter(KeyCell::hasTtl).forEach(KeyCell::refresh);
        }
    }
}
