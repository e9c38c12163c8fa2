package io.e3fx.app.keys.tree;

import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.StallMeter;
import io.e3fx.app.Stalls;
import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.keys.browser.DirectoryView;
import io.e3fx.app.keys.browser.KeyTreeView;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.session.history.UnsupportedKeys;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Measures the key tree with directories of 100,000 and 1,000,000 keys, and with 1,000 events per second. Listings are
 * generated on the fly, so that only the tree is measured.
 */
@ExtendWith(FxExtension.class)
class KeyTreeBenchmark {

    private static final int EVENTS_PER_SECOND = 1_000;
    private static final Duration STORM = Duration.ofSeconds(10);
    private static final int LONG_STALL_MILLIS = 100;

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    private final ExecutorService executor = Scheduler.SYSTEM.executor("test");
    private final FxMailbox mailbox = FxMailbox.onPulse();
    private final GeneratedKeys keys = new GeneratedKeys();
    private final KeyTreeViewModel model = new KeyTreeViewModel(
            TreePath.ROOT, Optional.empty(), new LiveReads(keys, new Background(executor, mailbox)), Object::toString);
    private final DirectoryTableViewModel rows =
            new DirectoryTableViewModel(model, new SimpleObjectProperty<>(Browsing.NONE));
    private final Ticker ticker = new Ticker(
            Scheduler.SYSTEM, Duration.ofSeconds(1), () -> model.live().tick(Scheduler.SYSTEM.instant()));
    private long lastIndex = 10_000_000;
    private KeyTreeView view;
    private DirectoryView table;

    @Start
    void start(Stage stage) {
        view = new KeyTreeView(model, Texts.load(), Scheduler.SYSTEM);
        table = new DirectoryView(
                model,
                rows,
                new NoActions(),
                new SimpleObjectProperty<>(ColumnWidths.defaults()),
                Texts.load(),
                Scheduler.SYSTEM);
        ticker.play();
        stage.setScene(new Scene(new HBox(view, table), 900, 800));
        stage.show();
    }

    @AfterEach
    void end(FxRobot robot) {
        robot.interact(ticker::stop);
        robot.interact(view::close);
        robot.interact(table::close);
        executor.shutdownNow();
    }

    @Test
    void measuresDirectoryOf100000Keys(FxRobot robot) throws Exception {
        measure(robot, 100_000);
    }

    @Test
    void measuresDirectoryOf1000000Keys(FxRobot robot) throws Exception {
        measure(robot, 1_000_000);
    }

    @Test
    void measuresThousandOpenDirectoriesOf1000Keys(FxRobot robot) throws Exception {
        measure(robot, 1_000, 1_000);
    }

    /** The keys are listed without values, as in any large v3 listing. */
    @Test
    void measuresTenOpenV3DirectoriesOf10000Keys(FxRobot robot) throws Exception {
        keys.hasValues = false;
        measure(robot, 10, 10_000);
    }

    private void measure(FxRobot robot, int directories, int count) throws Exception {
        keys.count = count;
        keys.directories = directories;
        int lines = 1 + directories + directories * count;
        robot.interact(() -> model.open(TreePath.ROOT));
        await(() -> model.linesProperty().get().size() == 1 + directories);
        StallMeter meter = StallMeter.start();
        long startedAt = System.nanoTime();
        for (int number = 0; number < directories; number += 10) {
            List<String> some = IntStream.range(number, number + 10)
                    .mapToObj(KeyTreeBenchmark::directory)
                    .toList();
            robot.interact(() -> some.stream().map(TreePath::of).forEach(model::open));
        }
        await(() -> model.linesProperty().get().size() == lines);
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        Stalls loading = meter.stop();
        print("%,d directories of %,d keys, read in %.1f s".formatted(directories, count, seconds), loading);
        Stalls moving = moving(robot, "/");
        meter = StallMeter.start();
        robot.interact(() -> model.closeAll(TreePath.ROOT));
        robot.interact(() -> model.openLoaded(TreePath.ROOT));
        Stalls folding = meter.stop();
        print("closing and opening them all", folding);
        meter = StallMeter.start();
        storm(directory(directories / 2), count);
        Stalls storm = meter.stop();
        print(EVENTS_PER_SECOND + " events each second in one of them", storm);
        goals.addStalls(Goal.TREE_LOADING_STALL, loading);
        goals.addStalls(Goal.TREE_STALL, moving, folding, storm);
    }

    private void measure(FxRobot robot, int count) throws Exception {
        keys.count = count;
        robot.interact(() -> model.open(TreePath.ROOT));
        await(() -> model.linesProperty().get().size() == 2);
        long before = StallMeter.usedBytes();
        StallMeter meter = StallMeter.start();
        long startedAt = System.nanoTime();
        robot.interact(() -> model.open(TreePath.of("/big")));
        await(() -> model.linesProperty().get().size() == 2 + count);
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        Stalls loading = meter.stop();
        print("%,d keys in one directory, read in %.1f s".formatted(count, seconds), loading);
        System.out.printf("  memory of it: %.1f MiB%n", (StallMeter.usedBytes() - before) / 1048576.0);

        Stalls moving = moving(robot, "/big");

        meter = StallMeter.start();
        storm("/big", count);
        Stalls storm = meter.stop();
        print(EVENTS_PER_SECOND + " events each second in it", storm);

        Stalls selecting = selecting(robot);
        meter = StallMeter.start();
        robot.interact(() -> rows.show(TreePath.of("/big")));
        robot.interact(() -> table.table().requestFocus());
        robot.push(KeyCode.END).push(KeyCode.PAGE_UP).push(KeyCode.HOME);
        Stalls tableStalls = meter.stop();
        print("its table", tableStalls);
        meter = StallMeter.start();
        storm("/big", count);
        Stalls tableStorm = meter.stop();
        print("the events again, with the table in sight", tableStorm);
        goals.addStalls(Goal.TREE_LOADING_STALL, loading);
        goals.addStalls(Goal.TREE_STALL, moving, storm, selecting, tableStalls, tableStorm);
    }

    private Stalls moving(FxRobot robot, String from) {
        StallMeter meter = StallMeter.start();
        robot.interact(() -> view.control().requestFocus());
        robot.interact(() -> model.select(Optional.of(TreePath.of(from))));
        robot.push(KeyCode.END).push(KeyCode.HOME).push(KeyCode.END);
        for (int pages = 0; pages < 20; pages++) {
            robot.push(KeyCode.PAGE_UP);
        }
        Stalls moving = meter.stop();
        print("moving: End, Home, pages", moving);
        return moving;
    }

    /**
     * Measures the UI stalls caused by selecting all keys. Reads the selection right afterwards, because the app's menu
     * does so too.
     */
    private Stalls selecting(FxRobot robot) {
        StallMeter meter = StallMeter.start();
        robot.push(KeyCode.SHORTCUT, KeyCode.A);
        robot.interact(model::selectedKeys);
        robot.push(KeyCode.HOME).push(KeyCode.DOWN).push(KeyCode.DOWN);
        robot.push(KeyCode.SHIFT, KeyCode.END);
        robot.interact(model::selectedKeys);
        robot.push(KeyCode.HOME);
        Stalls selecting = meter.stop();
        print("choosing all in it", selecting);
        return selecting;
    }

    /** Sends a steady stream of watch events. Nine in ten update a key; the rest create or delete one. */
    private void storm(String directory, int count) {
        FxBatch<WatchUpdate> updates = FxBatch.throttled(mailbox, model.live()::accept);
        long startedAt = System.nanoTime();
        int events = (int) (STORM.toSeconds() * EVENTS_PER_SECOND);
        for (int number = 0; number < events; number++) {
            LockSupport.parkNanos(startedAt + number * 1_000_000_000L / EVENTS_PER_SECOND - System.nanoTime());
            long modRevision = ++lastIndex;
            int place = (int) (number * 7919L % count);
            updates.add(new WatchUpdate.Changed(
                    switch (number % 20) {
                        case 0 -> KeyNodes.set(KeyNodes.key(name(directory, place) + "n", "v", modRevision));
                        case 10 -> KeyNodes.removal("delete", name(directory, place), false, modRevision);
                        default -> KeyNodes.set(KeyNodes.key(name(directory, place), "v" + number, modRevision));
                    }));
        }
    }

    private static String name(String directory, int number) {
        return "%s/k%07d".formatted(directory, number);
    }

    private static String directory(int number) {
        return "/d%04d".formatted(number);
    }

    private static void await(BooleanSupplier condition) throws Exception {
        WaitForAsyncUtils.waitFor(120, TimeUnit.SECONDS, condition::getAsBoolean);
    }

    private static void print(String what, Stalls stalls) {
        System.out.printf("%s: %s%n", what, stalls.text());
        if (stalls.longest().toMillis() > LONG_STALL_MILLIS) {
            System.out.println(stalls.cause());
        }
    }

    /** Generates one or more directories of {@code count} keys each. */
    private static final class GeneratedKeys extends UnsupportedKeys {
        private volatile int count;
        private volatile int directories;
        private volatile boolean hasValues = true;

        @Override
        public Lookup list(TreePath directory, Listing listing) {
            listing.begin();
            if (directory.equals(TreePath.ROOT)) {
                children().forEach(listing::child);
            } else {
                for (int number = 0; number < count; number++) {
                    KeyNode key = KeyNodes.key(
                            name(directory.toString(), number), "value " + number + " of a key", number + 1);
                    listing.child(hasValues ? key : withoutValue(key));
                    listing.received(number * 120L);
                }
            }
            return new Lookup(Optional.of(KeyNodes.directory(directory.toString(), 1)), 1);
        }

        private static KeyRow withoutValue(KeyNode key) {
            return new KeyRow(
                    key.path(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    key.modRevision(),
                    key.createRevision());
        }

        private Stream<KeyNode> children() {
            return directories == 0
                    ? Stream.of(KeyNodes.directory("/big", 1))
                    : IntStream.range(0, directories).mapToObj(number -> KeyNodes.directory(directory(number), 1));
        }

        @Override
        public List<KeyEntry> readAll(List<Key> keys) {
            return List.of();
        }
    }

    private static final class NoActions implements DirectoryView.Actions {
        @Override
        public void open(TreePath path) {}

        @Override
        public void newKey(TreePath directory) {}

        @Override
        public void newDirectory(TreePath directory) {}

        @Override
        public void deleteSelected() {}

        @Override
        public void copy(String text, String what) {}

        @Override
        public void warn(String message) {}

        @Override
        public String describe(EtcdException failure) {
            return failure.toString();
        }
    }
}
