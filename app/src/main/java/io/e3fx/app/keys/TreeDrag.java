package io.e3fx.app.keys;

import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Scheduler;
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
 * Dragging in the tree: keys and directories onto directories, files from outside into them, paths out as text. Near an
 * edge the list scrolls; over a closed directory for a while it opens. Confined to the FX thread.
 */
final class TreeDrag {

    /** A drag begins so much later at most, while the dragged keys are read; longer would feel stuck. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final Duration SPRING = Duration.millis(700);
    private static final Duration SCROLL_TICK = Duration.millis(50);
    private static final double EDGE = 24;
    private static final double SCROLL_STEP = 14;

    private final KeyTreeViewModel model;
    private final TreeDrops drops;
    private final DoubleFunction<TreeLine> lineAt;
    private final Consumer<Optional<Key>> mark;
    private final Scheduler clock;
    private final PauseTransition spring = new PauseTransition(SPRING);
    private final Timeline scrolling;
    private Optional<List<Key>> dragged = Optional.empty();
    private TreeDrops.Kind kind = TreeDrops.Kind.MOVE;
    private Optional<Key> pressed = Optional.empty();
    private boolean isPrimary;
    private boolean isPrepared;
    private long holdUntilNanos;
    private Optional<Key> over = Optional.empty();
    private double step;

    /**
     * Dragging in one tree.
     *
     * @param lineAt the line at a height in the list
     * @param mark marks the directory that would take what is dragged
     * @param scroll scrolls by so many pixels
     */
    TreeDrag(
            KeyTreeViewModel model,
            TreeDrops drops,
            Scheduler clock,
            DoubleFunction<TreeLine> lineAt,
            Consumer<Optional<Key>> mark,
            Consumer<Double> scroll) {
        this.model = model;
        this.drops = drops;
        this.clock = clock;
        holdUntilNanos = clock.nanoTime();
        this.lineAt = lineAt;
        this.mark = mark;
        scrolling = new Timeline(new KeyFrame(SCROLL_TICK, _ -> scroll.accept(step)));
        scrolling.setCycleCount(Animation.INDEFINITE);
        spring.setOnFinished(_ -> over.ifPresent(model::open));
    }

    void install(Region list) {
        list.addEventFilter(MouseEvent.MOUSE_PRESSED, press -> {
            TreeLine line = lineAt.apply(press.getY());
            pressed = line.isNode() ? Optional.of(line.key()) : Optional.empty();
            isPrimary = press.getButton() == MouseButton.PRIMARY;
            isPrepared = false;
        });
        list.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::hold);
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

    /** Takes these up, as a drag does. */
    void take(List<Key> keys) {
        dragged = Optional.of(keys);
    }

    /** Where what is dragged would land on the line. */
    Optional<Key> target(TreeLine line, List<File> files, TreeDrops.Kind kind) {
        if (dragged.isPresent()) {
            return new ClipboardKeys(dragged.get(), kind).target(line);
        }
        return files.isEmpty() ? Optional.empty() : Optional.of(ClipboardKeys.directoryOf(line));
    }

    /** Lets what is dragged go on the line; false if it can not be there. */
    boolean drop(TreeLine line, List<File> files, TreeDrops.Kind kind) {
        Optional<Key> directory = target(line, files, kind);
        Optional<List<Key>> keys = dragged;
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
     * What is dragged must be known when the drag begins, and only dragged keys are read: so the beginning
     * waits for them once the mouse has moved far enough.
     */
    private void hold(MouseEvent move) {
        if (!move.isDragDetect() || !isPrimary) {
            return;
        }
        List<Key> keys = wanted();
        if (!isPrepared && !keys.isEmpty()) {
            isPrepared = true;
            drops.prepareFiles(keys);
            holdUntilNanos = clock.nanoTime() + PATIENCE_NANOS;
        }
        if (drops.isPreparingFiles() && clock.nanoTime() - holdUntilNanos < 0) {
            move.setDragDetect(false);
        }
    }

    /** With control held, the press that begins the drag has taken its own line out of the selection. */
    private List<Key> wanted() {
        return Stream.concat(model.selectedKeys().stream(), pressed.stream())
                .filter(key -> !key.isRoot())
                .distinct()
                .toList();
    }

    private void begin(Region list, MouseEvent drag) {
        List<Key> keys = wanted();
        if (keys.isEmpty() || !drag.isPrimaryButtonDown()) {
            return;
        }
        ClipboardContent content = new ClipboardContent();
        content.putString(keys.stream().map(Key::text).collect(Collectors.joining("\n")));
        List<Path> files = drops.preparedFiles(keys);
        if (!files.isEmpty()) {
            content.putFiles(files.stream().map(Path::toFile).toList());
            OutgoingDrag.follow(list.getScene(), drops);
        }
        list.startDragAndDrop(TransferMode.COPY_OR_MOVE).setContent(content);
        kind = isCopy(drag) ? TreeDrops.Kind.COPY : TreeDrops.Kind.MOVE;
        take(keys);
        drag.consume();
    }

    private void over(Region list, DragEvent drag) {
        TreeLine line = lineAt.apply(drag.getY());
        Optional<Key> target = target(line, drag.getDragboard().getFiles(), kind);
        if (target.isPresent()) {
            boolean isMove = dragged.isPresent() && kind == TreeDrops.Kind.MOVE;
            drag.acceptTransferModes(isMove ? TransferMode.MOVE : TransferMode.COPY);
        }
        mark.accept(target);
        springOver(line.state() == TreeLine.State.CLOSED ? Optional.of(line.key()) : Optional.empty());
        scrollNear(drag.getY(), list.getHeight());
        drag.consume();
    }

    private void springOver(Optional<Key> directory) {
        if (!directory.equals(over)) {
            over = directory;
            spring.stop();
            if (directory.isPresent()) {
                spring.playFromStart();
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
        spring.stop();
        scrolling.stop();
        mark.accept(Optional.empty());
    }

    /**
     * GTK proposes to copy as long as no key is held, so that what it proposes can not tell a plain drag, which moves, from
     * one that is to copy: what counts is the key that is held when the drag begins.
     */
    private static boolean isCopy(MouseEvent drag) {
        return drag.isControlDown() || drag.isAltDown();
    }
}
