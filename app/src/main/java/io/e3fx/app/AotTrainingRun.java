package io.e3fx.app;

import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.local.LocalClusterControl;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.MainWindow;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.Application;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import javafx.util.Duration;

/**
 * The training run for the AOT cache: starts a cluster, loads the samples, opens a key through both APIs, and shows
 * every page. It then connects to the cluster by its address, and restores that tab as the next launch would. The JVM
 * records the classes and lambdas that are loaded, and the cache halves the startup time.
 */
public final class AotTrainingRun extends Application {

    private static final TreePath KEY = TreePath.of("/config/checkout/database");
    private static final Duration PERIOD = Duration.millis(50);

    /**
     * Limits the training run to two minutes. Aborting the run is safe, because the app can start without the AOT cache.
     */
    private static final int MAX_PERIODS = 2_400;

    /** How long to wait for the result of a request before it is repeated. On a busy machine, it may have timed out. */
    private static final int REPEAT_PERIODS = 200;

    /** The start of a port range that other programs are unlikely to use. */
    private static final int BASE_PORT = 41379;

    private static final int MEMBERS = 3;

    private final Queue<Step> steps = new ArrayDeque<>();
    private int waitedPeriods;

    /** Called by JavaFX. */
    public AotTrainingRun() {}

    /**
     * Runs the training in the empty folder that the first argument names. Exits with status 1 if the steps do not
     * finish in time.
     */
    public static void main(String[] arguments) {
        Application.launch(AotTrainingRun.class, arguments);
    }

    /**
     * Creates the cluster in advance, on unusual ports. If the Start button created it, the cluster would use etcd's
     * default ports.
     */
    @Override
    public void init() throws ClusterException, InterruptedException {
        LocalClusterControl.create(
                new ClusterHome(home()).folder(ClusterName.DEFAULT), ClusterSpec.of(MEMBERS, BASE_PORT));
    }

    @Override
    public void start(Stage stage) {
        Optional<Path> home = Optional.of(home());
        Wiring wiring = new Wiring(stage, home, Wiring.settingsFile(home).load().settings());
        MainWindow window = wiring.window();
        window.show();
        ((Button) stage.getScene().lookup("#start-local")).fire();
        // The first health check follows the first paint, so the screen of the empty cluster is recorded too.
        await(page -> page.cluster().session().evidence().committedAt().isPresent());
        browseKeys();
        showEach(".rail-button");
        then(page -> page.run(AppCommand.CLUSTER_PAGE));
        showEach(".section-tab");
        showEach(".tool-names > .tool-name");
        await(_ -> stage.getScene().lookup(".keyspaces").isVisible());
        then(page -> page.run(AppCommand.OTHER_API));
        browseKeys();
        Set<Workspace> local = new HashSet<>();
        then(local::add);
        then(page -> window.openRemote(page.cluster().session().access().endpoints()));
        await(page -> !local.contains(page) && hasRead(page, TreePath.ROOT));
        await(_ ->
                !Wiring.settingsFile(home).load().settings().clusters().open().isEmpty());
        Stage next = new Stage();
        then(_ -> launchAgain(next));
        await(_ -> next.getScene().lookup(".workspace") instanceof Workspace page && hasRead(page, TreePath.ROOT));
        Timeline clock =
                new Timeline(new KeyFrame(PERIOD, _ -> window.workspace().ifPresent(this::next)));
        clock.setCycleCount(MAX_PERIODS);
        clock.setOnFinished(_ -> System.exit(1));
        then(_ -> {
            clock.stop();
            FxMailbox mailbox = FxMailbox.onPulse();
            wiring.close(
                    () -> mailbox.post(() -> next.fireEvent(new WindowEvent(next, WindowEvent.WINDOW_CLOSE_REQUEST))));
        });
        clock.play();
    }

    /** Starts the app as a user does, with a copy of the settings. Closing its window ends the run. */
    private void launchAgain(Stage stage) {
        Path folder = home().resolve("again");
        try {
            Wiring.settingsFile(Optional.of(folder))
                    .save(Wiring.settingsFile(Optional.of(home())).load().settings());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        System.setProperty(Browser.HOME_PROPERTY, folder.toString());
        Browser browser = new Browser();
        browser.init();
        browser.start(stage);
    }

    /** Presses these buttons, whose pages or panes are built only then. */
    private void showEach(String selector) {
        then(page -> {
            Parent root = page.getScene().getRoot();
            for (Node button : root.lookupAll(selector)) {
                ((ToggleButton) button).fire();
                root.applyCss();
                root.layout();
            }
        });
    }

    private Path home() {
        return Path.of(getParameters().getRaw().getFirst());
    }

    private void browseKeys() {
        await(page -> hasRead(page, TreePath.ROOT)
                && page.commands().enabledProperty(AppCommand.LOAD_SAMPLES).get());
        repeatUntil(
                page -> page.run(AppCommand.LOAD_SAMPLES),
                page -> page.keys()
                        .treeProperty()
                        .get()
                        .entry(TreePath.of("/flags"))
                        .isPresent());
        repeatUntil(
                page -> page.keys().reveal(KEY),
                page -> page.editor().stateProperty().get().shown().isPresent());
        then(page -> page.run(SearchTool.OPEN));
        then(page -> page.run(EventsTool.OPEN));
    }

    private static boolean hasRead(Workspace page, TreePath key) {
        return page.keys().treeProperty().get().directory(key).isPresent();
    }

    private void then(Consumer<Workspace> action) {
        repeatUntil(action, _ -> true);
    }

    private void await(Predicate<Workspace> condition) {
        repeatUntil(_ -> {}, condition);
    }

    private void repeatUntil(Consumer<Workspace> action, Predicate<Workspace> isDone) {
        steps.add(new Step(action, isDone));
    }

    private void next(Workspace page) {
        Step step = steps.element();
        if (waitedPeriods % REPEAT_PERIODS == 0) {
            step.action().accept(page);
        }
        waitedPeriods++;
        if (step.isDone().test(page)) {
            steps.remove();
            waitedPeriods = 0;
        }
    }

    private record Step(Consumer<Workspace> action, Predicate<Workspace> isDone) {}
}
