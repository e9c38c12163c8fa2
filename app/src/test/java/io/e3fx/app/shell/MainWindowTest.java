package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.LayoutCheck;
import io.e3fx.app.connect.ConnectionsView;
import io.e3fx.app.connect.MemoryKeychain;
import io.e3fx.app.connect.RecentCluster;
import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.local.FakeControl;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.SettingsFile;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.keyspace.run.JournalFolder;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.MenuBar;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Tests the main window on a small screen. */
@ExtendWith(FxExtension.class)
@Tag("extended")
class MainWindowTest {

    private static final String LONG_FAILURE =
            "etcd2 has ended by itself with status 1 while it started: \"the log of this member is damaged at entry"
                    + " 4711\". Its whole log is in /home/somebody/.local/share/e3fx/clusters/default/etcd2.log;"
                    + " \"e3fx wipe etcd2\" lets it begin anew.";

    @TempDir
    Path folder;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final ExecutorService executor = kit.clock().executor("test");
    private final FakeControl control = new FakeControl();
    private final Warnings warnings = new Warnings();
    private LocalClusters clusters;
    private LocalViewModel local;
    private Theme theme;
    private SettingsStore settingsStore;
    private MainWindow window;

    /** Uses a separate stage, because resizing the shared one would affect later tests. */
    @Start
    void start(Stage shared) {
        Stage stage = new Stage();
        Logger.getLogger("").addHandler(warnings);
        Texts texts = Texts.load();
        Background background = new Background(executor, FxExtension.mailbox(kit.clock()));
        PageContext context = new PageContext(
                background,
                texts,
                new FailureMessages(texts),
                kit.environment(),
                new JournalFolder(folder),
                new ChangeLogs(folder, Runnable::run),
                new ValueChoices());
        theme = new Theme(Settings.Appearance.LIGHT);
        clusters = new LocalClusters(new ClusterHome(folder), _ -> control, new ClusterTexts(texts), background);
        local = clusters.defaultCluster();
        settingsStore = new SettingsStore(new SettingsFile(folder), Settings.defaults(), background, _ -> {});
        AppLog log = new AppLog(folder, kit.clock());
        window = new MainWindow(
                stage,
                clusters,
                theme,
                settingsStore,
                new MemoryKeychain().passwords(),
                new Drafts(folder, background),
                context,
                log);
        stage.setWidth(1000);
        stage.setHeight(640);
        window.show();
    }

    @AfterEach
    void tearDown(FxRobot robot) {
        Logger.getLogger("").removeHandler(warnings);
        robot.interact(() -> {
            List.copyOf(Window.getWindows()).reversed().forEach(Window::hide);
            window.close();
            clusters.close();
            theme.close();
        });
        control.close();
    }

    @Test
    void showsLongStartErrorWithoutOverlappingOtherControls(FxRobot robot) throws Exception {
        control.failure = Optional.of(LONG_FAILURE);
        robot.interact(() -> robot.lookup("#start-local").query().requestFocus());
        robot.push(KeyCode.SPACE);
        expect(() -> local.failureProperty().get().isPresent());
        robot.interact(() -> {
            assertThat(robot.lookup("#retry-start").query().isFocused()).isTrue();
            assertThat(LayoutCheck.problemsOfAllWindows()).isEmpty();
            assertThat(bounds(robot, ".start-view .banner").getMaxY())
                    .isLessThan(bounds(robot, "#retry-start").getMinY());
        });
    }

    @Test
    void welcomePageShowsAddressOfRunningCluster(FxRobot robot) throws Exception {
        robot.interact(() -> local.start(() -> {}));
        String address = FakeControl.ENDPOINTS.getFirst().authority();
        expect(() -> robot.lookup(".home-address").queryButton().getText().equals(address));
    }

    @Test
    void recentRowsWithTheSameFirstAddressDiffer(FxRobot robot) throws Exception {
        List<RecentCluster> recent = List.of(
                new RecentCluster("http://127.0.0.1:1", ""),
                new RecentCluster("http://127.0.0.1:1,http://127.0.0.1:2,http://127.0.0.1:3", ""));
        robot.interact(() -> robot.lookup((Node node) -> node instanceof ConnectionsView)
                .queryAs(ConnectionsView.class)
                .showRecent(recent, _ -> {}));
        expect(() -> robot.lookup("127.0.0.1:1 +2").tryQuery().isPresent());
        expect(() -> robot.lookup("127.0.0.1:1").tryQuery().isPresent());
    }

    @Test
    void focusesTreeAfterClusterIsStartedByKeyboard(FxRobot robot) throws Exception {
        serveOneKey();
        robot.interact(() -> robot.lookup("#start-local").query().requestFocus());
        robot.push(KeyCode.SPACE);
        expect(() -> window.workspace().isPresent());
        expect(() -> robot.lookup("#key-tree").query().isFocused());
    }

    @Test
    void treeMenuFitsSmallScreenAndShowsShortcuts(FxRobot robot) throws Exception {
        serveOneKey();
        robot.interact(() -> robot.lookup("#start-local").queryButton().fire());
        expect(() -> window.workspace().isPresent());
        robot.rightClickOn("#key-tree");
        expect(() -> Window.getWindows().size() > 1);
        robot.interact(() -> {
            Window menu = Window.getWindows().getLast();
            assertThat(menu.getHeight()).isLessThan(500);
            assertThat(menu.getScene().getRoot().lookupAll(".accelerator-text")).hasSize(6);
        });
        assertThat(warnings.messages).isEmpty();
    }

    @Test
    void paletteRunsCommandAndRestoresFocus(FxRobot robot) throws Exception {
        robot.interact(() -> robot.lookup("#address").query().requestFocus());
        robot.push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.P);
        expect(() -> robot.lookup("#palette-query").query().isFocused());
        robot.write("dark");
        expect(() -> palette(robot).size() == 1);
        robot.interact(() -> assertThat(LayoutCheck.problemsOfAllWindows()).isEmpty());
        robot.push(KeyCode.ENTER);
        expect(() -> theme.appearanceProperty().get() == Settings.Appearance.DARK);
        assertThat(robot.lookup("#address").query().isFocused()).isTrue();
        assertThat(robot.lookup(".palette").query().isVisible()).isFalse();
    }

    @Test
    void paletteWithoutClusterHidesClusterCommandsButListsShortcuts(FxRobot robot) throws Exception {
        robot.push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.P);
        expect(() -> !palette(robot).isEmpty());
        assertThat(palette(robot)).noneMatch(line -> line.title().equals("Save"));
        robot.push(KeyCode.F1);
        expect(() -> palette(robot).stream().anyMatch(line -> line.title().equals("Save")));
        assertThat(palette(robot)).allMatch(line -> !line.shortcut().isEmpty());
        robot.push(KeyCode.ESCAPE);
        expect(() -> !robot.lookup(".palette").query().isVisible());
    }

    @Test
    void shortcutsZoomInAndResetAndZoomLevelIsSaved(FxRobot robot) throws Exception {
        double before = bounds(robot, "#start-local").getHeight();
        robot.push(KeyCode.SHORTCUT, KeyCode.EQUALS);
        robot.push(KeyCode.SHORTCUT, KeyCode.ADD);
        expect(() -> bounds(robot, "#start-local").getHeight() > before * 1.15);
        expect(() -> saved().zoomPercent() == 125);
        robot.push(KeyCode.SHORTCUT, KeyCode.DIGIT0);
        expect(() -> bounds(robot, "#start-local").getHeight() == before);
    }

    @Test
    void savesPreferences(FxRobot robot) throws Exception {
        robot.push(KeyCode.SHORTCUT, KeyCode.COMMA);
        expect(() -> robot.lookup("#preferences-language").tryQuery().isPresent());
        robot.interact(() -> {
            assertThat(LayoutCheck.problemsOfAllWindows()).isEmpty();
            // The dialog must be resizable, because GTK sometimes collapses a dialog that is not.
            assertThat(((Stage) Window.getWindows().getLast()).isResizable()).isTrue();
            choose(robot, "#preferences-language", Settings.Language.CHINESE);
            choose(robot, "#preferences-appearance", Settings.Appearance.DARK);
            choose(robot, "#preferences-zoom", 150);
            choose(robot, "#preferences-separator", ':');
            robot.lookup("#preferences-keep-running").queryAs(CheckBox.class).fire();
        });
        robot.interact(() -> assertThat(LayoutCheck.problemsOfAllWindows()).isEmpty());
        expect(() -> saved().equals(
                        new Settings.Preferences(Settings.Appearance.DARK, 150, Settings.Language.CHINESE, ':', true)));
    }

    @Test
    void appliesPreferencesToLocalCluster(FxRobot robot) throws Exception {
        robot.interact(() -> {
            settingsStore.keepsClustersRunningProperty().set(true);
            settingsStore.separatorProperty().set(':');
            robot.lookup("#start-local").queryButton().fire();
        });
        expect(() -> local.keepsRunning() && window.workspace().isPresent());
        assertThat(window.workspace().orElseThrow().cluster().session().access().separator())
                .isEqualTo(':');
        robot.interact(() -> settingsStore.keepsClustersRunningProperty().set(false));
        expect(() -> !local.keepsRunning());
    }

    @Test
    void noMenuHasMoreThanSixteenItems(FxRobot robot) {
        assertThat(robot.lookup(".menu-bar").queryAs(MenuBar.class).getMenus())
                .allSatisfy(menu -> assertThat(menu.getItems())
                        .filteredOn(item -> item.isVisible() && !(item instanceof SeparatorMenuItem))
                        .hasSizeLessThanOrEqualTo(16));
    }

    private Settings.Preferences saved() {
        return new SettingsFile(folder).load().settings().preferences();
    }

    private static <T> void choose(FxRobot robot, String query, T value) {
        ComboBox<T> choice = robot.lookup(query).query();
        choice.setValue(value);
    }

    private static List<PaletteEntry> palette(FxRobot robot) {
        return List.copyOf(
                robot.lookup("#palette-list").<PaletteEntry>queryListView().getItems());
    }

    private static Bounds bounds(FxRobot robot, String query) {
        Node node = robot.lookup(query).query();
        return FxExtension.onFx(() -> node.localToScene(node.getLayoutBounds()));
    }

    /** A tab without keys shows no tree. */
    private void serveOneKey() {
        TestCluster cluster = kit.cluster();
        cluster.put("/k", "1");
        cluster.members().getFirst().listenAt(FakeControl.ENDPOINTS.getFirst());
    }

    private void expect(Callable<Boolean> condition) {
        kit.clock().advance(Duration.ofMillis(500));
        assertThat(FxExtension.onFx(condition)).isTrue();
    }

    /** Collects the warnings that JavaFX logs. */
    private static final class Warnings extends Handler {
        private final List<String> messages = new CopyOnWriteArrayList<>();

        @Override
        public void publish(LogRecord record) {
            if (record.getLevel().intValue() >= Level.WARNING.intValue()) {
                messages.add(record.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
