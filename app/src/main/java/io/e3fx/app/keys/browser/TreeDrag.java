package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.PauseTransition;
import javafx.animation.Timeline;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.DragEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.Region;
import javafx.util.Duration;

/**
 * Drag and drop in the tree. Keys, directories and external files can be dropped on directories, and paths can be
 * dragged out as text. The list scrolls near its edges, and hovering over a directory expands it. Confined to the FX
 * thread.
 */
final class TreeDrag {

    /**
     * The maximum time to delay a drag's start while the dragged keys are read. A longer delay would feel unresponsive.
     */
    private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final Duration EXPAND_DELAY = Duration.millis(700);
    private static final Duration SCROLL_TICK = Duration.millis(50);
    private static final double EDGE = 24;
    private static final double SCROLL_STEP = 14;

    private final TreeDrops drops;
    private final DoubleFunction<TreeLine> lineAt;
    private final Consumer<Optional<TreePath>> mark;
    private final Scheduler clock;
    private final PauseTransition expandTimer = new PauseTransition(EXPAND_DELAY);
    private final Timeline scrolling;
    private Optional<List<TreePath>> dragged = Optional.empty();
    private TreeDrops.Kind kind = TreeDrops.Kind.MOVE;
    private Optional<TreePath> pressed = Optional.empty();
    private boolean isPrimary;
    private boolean isPrepared;
    private long holdUntilNanos;
    private Optional<TreePath> over = Optional.empty();
    private double step;

    /**
     * Creates the drag handler for one tree.
     *
     * @param lineAt returns the line at a y coordinate
     * @param mark highlights the target directory
     * @param scroll scrolls by the given number of pixels
     */
    TreeDrag(
            KeyTreeViewModel model,
            TreeDrops drops,
            Scheduler clock,
            DoubleFunction<TreeLine> lineAt,
            Consumer<Optional<TreePath>> mark,
            Consumer<Double> scroll) {
        this.drops = drops;
        this.clock = clock;
        holdUntilNanos = clock.nanoTime();
        this.lineAt = lineAt;
        this.mark = mark;
        scrolling = new Timeline(new KeyFrame(SCROLL_TICK, _ -> scroll.accept(step)));
        scrolling.setCycleCount(Animation.INDEFINITE);
        expandTimer.setOnFinished(_ -> over.ifPresent(model::open));
    }

    void install(Region list) {
        list.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            TreeLine line = lineAt.apply(press.getY());
            pressed = line.isNode() ? Optional.of(line.key()) : Optional.empty();
            isPrimary = press.getButton() == MouseButton.PRIMARY;
            isPrepared = false;
        });
        list.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::delayDragStart);
        list.addEventHandler(MouseEvent.DRAG_DETECTED, drag -> begin(list, drag));
        list.setOnDragOver(drag -> over(list, drag));
        list.setOnDragExited(_ -> leave());
        list.setOnDragDropped(drag -> {
            List<File> files = drag.getDragboard().getFiles();
            drag.setDropCompleted(drop(lineAt.apply(drag.getY()), files, kind));
            leave();
            drag.consume();
        });
        list.setOnDragDone(_ -> {
            dragged = Optional.empty();
            leave();
        });
    }

    void setDragged(List<TreePath> keys) {
        dragged = Optional.of(keys);
    }

    /** Returns the directory that would receive a drop on this row of the tree, or empty if the drop is not allowed. */
    Optional<TreePath> target(TreeLine line, List<File> files, TreeDrops.Kind kind) {
        if (dragged.isPresent()) {
            return new ClipboardKeys(dragged.get(), kind).target(line);
        }
        return files.isEmpty() ? Optional.empty() : Optional.of(ClipboardKeys.directoryOf(line));
    }

    /** Drops the dragged keys or files on a row of the tree. Returns false if that row is not a valid target. */
    boolean drop(TreeLine line, List<File> files, TreeDrops.Kind kind) {
        Optional<TreePath> directory = target(line, files, kind);
        Optional<List<TreePath>> keys = dragged;
        dragged = Optional.empty();
        directory.ifPresent(to -> {
            if (keys.isPresent()) {
                drops.transfer(new ClipboardKeys(keys.get(), kind).keys(), to, kind);
            } else {
                drops.files(files.stream().map(File::toPath).toList(), to);
            }
        });
        return directory.isPresent();
    }

    /**
     * Delays the start of a drag until the dragged keys have been read from the cluster. JavaFX needs the content when
     * the drag starts, but the read begins only when the drag gesture is detected.
     */
    private void delayDragStart(MouseEvent move) {
        if (!move.isDragDetect() || !isPrimary) {
            return;
        }
        List<TreePath> keys = keysToDrag();
        if (!isPrepared && !keys.isEmpty()) {
            isPrepared = true;
            drops.prepareFiles(keys);
            holdUntilNanos = clock.nanoTime() + MAX_DELAY_NANOS;
        }
        if (drops.isPreparingFiles() && clock.nanoTime() - holdUntilNanos < 0) {
            move.setDragDetect(false);
        }
    }

    /**
     * Returns the keys to drag: the selected keys, plus the key on which the mouse was pressed. That key is added
     * because a Control-click may have deselected it.
     */
    private List<TreePath> keysToDrag() {
        List<TreePath> selected = drops.selectedPaths();
        // A row that is selected at all levels of a table is restricted to its key, and must stay so.
        Optional<TreePath> added = pressed.filter(key -> !selected.contains(key.asOwnKey()));
        return Stream.concat(selected.stream(), added.stream())
                .filter(key -> !key.isRoot())
                .distinct()
                .toList();
    }

    private void begin(Region list, MouseEvent drag) {
        List<TreePath> keys = keysToDrag();
        if (keys.isEmpty() || !drag.isPrimaryButtonDown()) {
            return;
        }
        ClipboardContent content = new ClipboardContent();
        content.putString(keys.stream().map(TreePath::text).collect(Collectors.joining("\n")));
        List<Path> files = drops.preparedFiles(keys);
        if (!files.isEmpty()) {
            content.putFiles(files.stream().map(Path::toFile).toList());
            OutgoingDrag.follow(list.getScene(), drops);
        }
        list.startDragAndDrop(TransferMode.COPY_OR_MOVE).setContent(content);
        kind = isCopy(drag) ? TreeDrops.Kind.COPY : TreeDrops.Kind.MOVE;
        setDragged(keys);
        drag.consume();
    }

    private void over(Region list, DragEvent drag) {
        TreeLine line = lineAt.apply(drag.getY());
        Optional<TreePath> target = target(line, drag.getDragboard().getFiles(), kind);
        if (target.isPresent()) {
            boolean isMove = dragged.isPresent() && kind == TreeDrops.Kind.MOVE;
            drag.acceptTransferModes(isMove ? TransferMode.MOVE : TransferMode.COPY);
        }
        mark.accept(target);
        expandAfterHover(line.state() == TreeLine.State.CLOSED ? Optional.of(line.key()) : Optional.empty());
        scrollNear(drag.getY(), list.getHeight());
        drag.consume();
    }

    private void expandAfterHover(Optional<TreePath> directory) {
        if (!directory.equals(over)) {
            over = directory;
            expandTimer.stop();
            if (directory.isPresent()) {
                expandTimer.playFromStart();
            }
        }
    }

    private void scrollNear(double y, double height) {
        if (y < EDGE) {
            step = -SCROLL_STEP;
            scrolling.play();
        } else if (y > height - EDGE) {
            step = SCROLL_STEP;
            scrolling.play();
        } else {
            scrolling.stop();
        }
    }

    private void leave() {
        over = Optional.empty();
        expandTimer.stop();
        scrolling.stop();
        mark.accept(Optional.empty());
    }

    /**
     * Whether the copy modifier was held when the drag started. GTK proposes a copy even without a modifier, so its
     * transfer mode cannot distinguish a move from a copy.
     */
    private static boolean isCopy(MouseEvent drag) {
        return drag.isControlDown() || drag.isAltDown();
    }
}
