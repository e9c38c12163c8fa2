package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.cluster.timeline.TimelineViewModel;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.local.experiments.ExperimentsTool;
import io.e3fx.app.local.logs.LogsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.Drawer;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Notice;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.SettingsFile;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.shell.workspace.PagesHost;
import io.e3fx.app.shell.workspace.TreeClipboard;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.keyspace.run.JournalFolder;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Scene;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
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

@ExtendWith(FxExtension.class)
@Tag("extended")
class WorkspaceTest {

    /** An address at which nothing listens. The tests need no cluster, because the page is fully built without one. */
    private static final List<Endpoint> UNREACHABLE = Endpoint.parseList("http://127.0.0.1:1");

    @TempDir
    Path folder;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final ExecutorService executor = kit.clock().executor("test");
    private Workspace workspace;
    private Theme theme;

    /** Shows the page in its own stage, because resizing the stage that all tests share would affect later tests. */
    @Start
    void start(Stage shared) {
        Stage stage = new Stage();
        theme = new Theme(Settings.Appearance.LIGHT);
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
        KeyspaceSession.Opener opener = (feed, members, requests) -> new Session(
                ConnectionSettings.of(UNREACHABLE).withEnvironment(kit.environment()),
                feed,
                members,
                requests,
                _ -> {},
                new PasswordGuard.Sightings());
        ClusterViewModel cluster = new ClusterViewModel(
                opener, MemberActions.none(), new TimelineViewModel(false, context.clock()), context);
        KeyCounts both = new KeyCounts(Map.of(ApiVersion.V2, Optional.empty(), ApiVersion.V3, Optional.empty()));
        workspace = Workspace.open(
                cluster,
                new SimpleObjectProperty<>(both),
                settingsStore(context),
                new StubHost(stage, new Drafts(folder, background)));
        stage.setScene(new Scene(workspace, 900, 700));
        stage.show();
    }

    private SettingsStore settingsStore(PageContext context) {
        return new SettingsStore(new SettingsFile(folder), Settings.defaults(), context.background(), warning -> {
            throw new AssertionError(warning);
        });
    }

    @AfterEach
    void close(FxRobot robot) {
        robot.interact(() -> {
            workspace.getScene().getWindow().hide();
            workspace.close();
            theme.close();
        });
    }

    @Test
    void everyClusterCommandHasAction() {
        MenuModel menu = new MenuModel(
                workspace.texts(),
                theme,
                new SimpleObjectProperty<>(false),
                new CommandTable(),
                new SimpleObjectProperty<>());
        Set<AppCommand> needed = new HashSet<>(menu.commands());
        needed.removeIf(command -> !command.needsCluster());

        // These commands exist only for snapshots; see SnapshotWindowTest.
        needed.removeAll(Set.of(AppCommand.RESTORE_KEYS, AppCommand.LOCAL_COPY));
        // These commands exist only for read-only connections or for clusters that hold Kubernetes data.
        needed.removeAll(Set.of(AppCommand.ALLOW_CHANGES, AppCommand.PROTECT_KEYS));
        // These commands exist only for local clusters.
        needed.removeAll(Set.of(LogsTool.OPEN, ExperimentsTool.OPEN, ExperimentsTool.CANCEL));
        needed.removeAll(Set.of(AppCommand.CLIENT_FAULT, AppCommand.HEAL_ALL));
        // This command exists only for local clusters and those that are known to be empty.
        needed.remove(AppCommand.LOAD_SAMPLES);
        // This command does not exist for v2, which has no maintenance API; see OverviewWindowTest.
        needed.remove(MaintenanceTool.RECLAIM);
        // This command does not exist for v2, which has no transactions; see TwoAtOnceTasksTest.
        needed.remove(AppCommand.SAVE_ALL);
        // These commands do not exist for v2, which has no revision history; see HistoryWindowTest.
        needed.removeAll(Set.of(
                AppCommand.HISTORY,
                AppCommand.DELETED,
                AppCommand.BROWSE_REVISION,
                AppCommand.PREVIOUS_CHANGE,
                AppCommand.NEXT_CHANGE));
        assertThat(menu.commands())
                .filteredOn(
                        command -> workspace.commands().offeredProperty(command).get())
                .containsExactlyInAnyOrderElementsOf(needed);
    }

    @Test
    void toolsShortcutOpensAndClosesLastPane(FxRobot robot) throws Exception {

        expect(() -> workspace.cluster().lacksData());
        Drawer tools = panes().drawer();
        ToggleButton inside = new ToggleButton("inside");
        double divider = tools.divider();
        robot.interact(() -> {
            panes().add("test", "Test", io.e3fx.icons.Icon.INFO, () -> inside);
            panes().open("test");
        });
        expect(() -> Math.abs(tools.divider() - divider) < 0.02);
        robot.interact(() -> {
            tools.close();
            workspace.run(AppCommand.FOCUS_TOOLS);
            assertThat(inside.isFocused()).isTrue();
            assertThat(tools.hasFocus()).isTrue();
            workspace.run(AppCommand.FOCUS_TOOLS);
            assertThat(inside.getScene()).isNull();
            assertThat(workspace.dividers().tools()).isCloseTo(divider, within(0.02));
        });
    }

    @Test
    void treeKeepsUsableHeightWhenToolPaneIsOpen(FxRobot robot) throws Exception {
        kit.cluster().members().getFirst().listenAt(UNREACHABLE.getFirst());
        kit.clock().advance(Duration.ofSeconds(10));
        robot.interact(() -> {
            workspace.getScene().getWindow().setHeight(560);
            ((ToggleButton) workspace.paneButtons().lookup("#tool-requests")).fire();
        });
        expect(() -> workspace.cluster().statusProperty().get().isConnected());
        Drawer tools = panes().drawer();
        expect(() -> ((Region) workspace.lookup("#key-tree")).getHeight() > 140);
        expect(() -> tools.getCenter().getBoundsInParent().getMaxY() <= tools.getHeight());
    }

    private ToolPanes panes() {
        return (ToolPanes) workspace.getCenter();
    }

    private void expect(Callable<Boolean> condition) {
        kit.clock().settle();
        assertThat(FxExtension.onFx(condition)).isTrue();
    }

    private record StubHost(Window window, Drafts drafts) implements PagesHost {
        @Override
        public void withdrawActions() {}

        @Override
        public void startLocalCopy(Path snapshot, long revision) {}

        @Override
        public void openSnapshot(Path snapshot, long revision) {}

        @Override
        public void compareWithSnapshot(ShownCluster cluster, Optional<Path> suggested) {}

        @Override
        public void followWithSnapshot(ShownCluster cluster, Function<ShownCluster, Link> link) {}

        @Override
        public void toast(String message) {}

        @Override
        public void editConnection(ShownCluster page) {}

        @Override
        public void toastWithAction(String message, String action, Runnable run, ObservableValue<Boolean> isDone) {}

        @Override
        public void advise(String message) {}

        @Override
        public void advise(String message, String action, Runnable run, ObservableValue<Boolean> isDone) {}

        @Override
        public void warn(String message) {}

        @Override
        public void warn(String message, String action, Runnable run) {}

        @Override
        public void notice(ShownCluster cluster, Optional<Notice> notice) {}

        @Override
        public void copy(String text, String what) {}

        @Override
        public void open(ShownCluster page, ConnectionSettings access) {}

        @Override
        public void reopen(ShownCluster page, ConnectionSettings access, AppCommand then) {}

        @Override
        public Optional<Runnable> passwordSaver(ShownCluster page) {
            return Optional.empty();
        }

        @Override
        public void signInToOtherApi(ShownCluster page, Credentials login) {}

        @Override
        public void startLocalCluster(ShownCluster page) {}

        @Override
        public TreeClipboard clipboard() {
            return new TreeClipboard();
        }

        @Override
        public ObservableValue<Integer> liveTabCountProperty() {
            return new SimpleObjectProperty<>(1);
        }

        @Override
        public void showOtherCluster(ShownCluster page, ConnectionSettings access) {}

        @Override
        public Workspace showOtherApi(ShownCluster cluster) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<ShownCluster> clusters() {
            return List.of();
        }

        @Override
        public String tabName(ShownCluster cluster) {
            return "";
        }

        @Override
        public String title(ShownCluster cluster) {
            return "";
        }

        @Override
        public List<CopyDestination> copyDestinations(Workspace source) {
            return List.of();
        }

        @Override
        public void onDestination(Workspace page, CopyDestination destination, Consumer<Workspace> action) {}

        @Override
        public Ownership ownership(ShownCluster cluster) {
            return Ownership.LOCAL;
        }

        @Override
        public boolean isWritable(ShownCluster cluster) {
            return true;
        }

        @Override
        public void follow(ShownCluster cluster, Link link) {}

        @Override
        public ObjectProperty<RecentExports> recentExports() {
            return new SimpleObjectProperty<>(RecentExports.NONE);
        }

        @Override
        public void onOtherCluster(Workspace page, Consumer<Workspace> action) {}
    }
}
