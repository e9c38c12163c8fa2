package io.e3fx.app.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Frames;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Screenshots;
import io.e3fx.app.V3Curl;
import io.e3fx.app.Wiring;
import io.e3fx.app.cluster.auth.AccountsTool;
import io.e3fx.app.cluster.health.MemberComparisonTool;
import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.local.experiments.ExperimentsTool;
import io.e3fx.app.local.logs.LogsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.Key;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.undo.JournalDriver;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.TabPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.Pane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/**
 * Takes a screenshot of each page in the light and dark themes, and checks it for unreadable text. Uses a local cluster
 * that the app starts. Needs a display; see docs/CONTRIBUTING.md.
 */
@ExtendWith(FxExtension.class)
class Pictures {

    private static final Duration START = Duration.ofSeconds(150);

    private static final String DATABASE = "/config/checkout/database";

    @TempDir
    Path home;

    private Wiring wiring;
    private ProcessDriver driver;
    private Screenshots screenshots;
    private String url = "";

    private Texts texts;

    @Start
    void start(Stage stage) {
        wiring = Screenshots.showApp(stage, home);
        texts = Texts.load();
    }

    @BeforeEach
    void drive(FxRobot robot) {
        driver = new ProcessDriver(robot, wiring);
        screenshots = new Screenshots(robot, wiring);
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
    }

    @Test
    void capturesEveryPage() throws Exception {
        welcomePage();
        keys();
        values();
        dialogs();
        conflict();
        conflictOfUndo();
        maintenance();
        leases();
        accounts();
        tools();
        menus();
        experiments();
        home();
        failureStates();
        assertThat(screenshots.problems()).isEmpty();
    }

    /** Takes the README's first picture, and those of a new cluster and of Home. */
    @Test
    void capturesKey() throws Exception {
        fire("#new-local");
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        screenshots.takeUncovered("local");
        hideDialog();
        fire("#start-local");
        awaitMembers();
        loadSamples();
        put(DATABASE, value().replace("\"max\": 32", "\"max\": 64"));
        driver.openDetails();
        driver.await("the recent history", () -> driver.showsPartly("32 → 64"));
        screenshots.takeUncovered("key");

        saveConnection("Production", "http://127.0.0.1:23790");
        saveConnection("Staging", "http://127.0.0.1:23791");
        TabPane tabs = (TabPane) node(".clusters");
        driver.robot().interact(() -> tabs.getSelectionModel().selectFirst());
        screenshots.takeUncovered("home");
        assertThat(screenshots.problems()).isEmpty();
    }

    private void saveConnection(String name, String urls) {
        choose(AppCommand.CONNECT);
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        driver.robot().interact(() -> {
            ((TextInputControl) node("#connection-name")).setText(name);
            ((TextInputControl) node(".dialog-pane #address")).setText(urls);
        });
        fire("#connection-save");
        driver.await("the dialog is closed", () -> Screenshots.windows().size() == 1);
    }

    /** Takes the manual's pictures of a failover and of a fault. */
    @Test
    void capturesFailover() throws Exception {
        fire("#start-local");
        driver.await("started", START, () -> driver.hasWorkspace() && showsText("status.live"));
        failover();
        driver.open("overview");
        slowDown("etcd3");
        screenshots.takeUncovered("faults");
        assertThat(screenshots.problems()).isEmpty();
    }

    /** Fills the timeline with a minute of writes, in which the leader is killed and later started again. */
    private void failover() throws Exception {
        driver.open("timeline");
        MembersViewModel members = driver.workspace().members();
        driver.await(
                "all members",
                START,
                () -> members.clusterProperty().get().upCount() == 3
                        && members.clusterProperty().get().leader().isPresent());
        writeFor(Duration.ofSeconds(35));
        String leader = FxExtension.onFx(
                () -> members.clusterProperty().get().leader().orElseThrow().name());
        driver.robot().interact(() -> members.actions().execute(new ClusterCommand.Kill(leader)));
        writeFor(Duration.ofSeconds(8));
        driver.robot().interact(() -> members.actions().execute(new ClusterCommand.StartAfter(leader, Duration.ZERO)));
        writeFor(Duration.ofSeconds(18));
        driver.await(
                "the member is up again",
                START,
                () -> members.clusterProperty().get().upCount() == 3);
        screenshots.takeUncovered("timeline");
        driver.open("keys");
    }

    private void writeFor(Duration duration) throws InterruptedException {
        long endNanos = System.nanoTime() + duration.toNanos();
        for (int i = 0; System.nanoTime() - endNanos < 0; i++) {
            // Ignore the outcome, because some writes fail during the election.
            var _ = driver.workspace()
                    .cluster()
                    .session()
                    .keys()
                    .write(Write.put(
                            TreePath.of("/metrics/worker-" + i % 20).key(), Bytes.of("x".repeat(500)), Ttl.NONE));
            Frames.await(3);
        }
    }

    private void welcomePage() throws Exception {
        picture("welcome");
        fire("#connect-options");
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        picture("connect");
        hideDialog();
        driver.click("#address");
        driver.type("http://127.0.0.1:1");
        driver.click("#connect");
        driver.await("refused", START, () -> showsText("check.refused"));
        picture("connect-failed");
        hideDialog();
        fire("#new-local");
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        picture("new-cluster");
        hideDialog();
        fire("#start-local");
        driver.await("starting", START, driver::hasWorkspace);
        picture("starting");
        awaitMembers();
        picture("empty");
    }

    private void awaitMembers() {
        driver.await(
                "all members",
                START,
                () -> showsText("status.live")
                        && driver.count(".member-chip") == 3
                        && driver.count(".member-chip.leader") == 1);
        url = FxExtension.onFx(() -> driver.workspace()
                .members()
                .clusterProperty()
                .get()
                .leader()
                .orElseThrow()
                .clientUrl()
                .orElseThrow()
                .toString());
    }

    private void loadSamples() {
        run(AppCommand.LOAD_SAMPLES);
        driver.await("the samples", START, () -> driver.isUsable("#toast-action"));
        driver.robot().interact(() -> ((Pane) node(".toasts")).getChildren().clear());
        for (String key :
                List.of("/leases/jobs/nightly-report", "/flags/maintenance", "/services/checkout", DATABASE)) {
            show(key);
        }
    }

    private void keys() throws Exception {
        loadSamples();
        show("/services/checkout");
        picture("directory");
        show("/leases/leader/scheduler");
        run(AppCommand.EDIT);
        picture("editing");
        driver.robot().interact(() -> driver.workspace().editor().revert());
    }

    private void values() throws Exception {
        show(DATABASE);
        run(AppCommand.REPLACE);
        driver.await("the search", () -> driver.isUsable("#find-query"));
        driver.robot().interact(() -> ((TextInputControl) node("#find-query")).setText("internal"));
        driver.await("found", () -> driver.shows(texts.get("find.of", 1, 3)));
        picture("find");
        driver.robot().interact(() -> node("#find-query").requestFocus());
        driver.press(KeyCode.ESCAPE);
        driver.await("the search is closed", () -> driver.count("#find-query") == 0);
        run(AppCommand.EDIT);
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of("{\n  \"host\": ,\n}\n")));
        driver.await("its fault", () -> driver.isUsable("#value-problem"));
        picture("invalid");
        driver.robot().interact(() -> driver.workspace().editor().revert());
        MenuButton views = (MenuButton) node("#value-display");
        driver.robot().interact(views::show).interact(views::hide);
        driver.robot().interact(() -> views.getItems().getLast().fire());
        picture("bytes");
        driver.robot().interact(() -> views.getItems().getFirst().fire());
    }

    private Node node(String query) {
        return driver.robot().lookup(query).query();
    }

    private void dialogs() throws Exception {
        dialog("new-key", AppCommand.NEW_KEY);
        show("/config/checkout");
        dialog("delete", AppCommand.DELETE);

        if (FxExtension.onFx(() -> driver.workspace()
                .commands()
                .offeredProperty(AppCommand.NEW_IN_ORDER)
                .get())) {
            dialog("new-in-order", AppCommand.NEW_IN_ORDER);
        }
        show("/config/checkout/currency");
        dialog("write", AppCommand.WRITE);
        dialog("copy-to", AppCommand.COPY_TO);
        dialog("run-curl", RequestsTool.RUN);
        tool("requests");
        tool("changes");
        events();
        fire(".tool-names > .tool-name:selected");
    }

    private void experiments() throws Exception {
        run(ExperimentsTool.OPEN);
        driver.click("#experiment-partition-leader");
        fire("#experiment-action");
        driver.await("the outcome", START, () -> showsText("experiments.healed"));
        picture("experiments");
        driver.open(ToolPanes.KEYS);
    }

    private void maintenance() throws Exception {
        driver.open("overview");
        driver.maintain("COMPACT");
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        picture("compact");
        hideDialog();

        dialog("reclaim", MaintenanceTool.RECLAIM);
        picture("overview");
    }

    private void events() throws Exception {
        show("/config");
        run(EventsTool.OPEN);
        String key = "/config/checkout/currency";
        put(key, "CHF");
        put(key, "EUR");
        driver.await("both", () -> driver.shows("EUR"));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#events-table")
                        .queryTableView()
                        .getSelectionModel()
                        .selectFirst());
        driver.await("the diff", () -> driver.isUsable("#difference"));
        picture("events");
    }

    private void conflict() throws Exception {
        show(DATABASE);
        String base = value();
        String mine = base.replace("db-1.internal", "db-9.internal").replace("5432", "5433");
        String theirs = base.replace("db-1.internal", "db-4.internal").replace("\"max\": 32", "\"max\": 64");
        run(AppCommand.EDIT);
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of(mine)));
        run(AppCommand.COMPARE);
        picture("compare");
        run(AppCommand.COMPARE);
        fire("#tool-drafts");
        picture("drafts");
        fire(".tool-names > .tool-name:selected");
        put(DATABASE, theirs);
        driver.await("the notification is shown", () -> showsText("banner.changed.title"));
        picture("changed-meanwhile");
        run(AppCommand.SAVE);
        driver.await("the notification is shown", () -> showsText("banner.conflict.title.v3"));
        picture("conflict");
        fire("#merge");
        driver.await("the merge", () -> driver.isUsable("#merge-result"));
        picture("merge-editor");
        fire("#cancel-merge");
        driver.robot().interact(() -> driver.workspace().editor().revert());
    }

    private void conflictOfUndo() throws Exception {
        assertThat(JournalDriver.asNewChange(driver.workspace().cluster().access())
                        .create(TreePath.of("/leases/sessions/7c21").key(), Bytes.of("{\"user\": \"ben\"}"), Ttl.NONE))
                .isInstanceOf(WriteOutcome.Applied.class);
        put("/leases/sessions/7c21", "{\"by\": \"someone else\"}\n");
        run(ChangesTool.UNDO);
        fire("#toast-action");
        driver.await("both values", () -> driver.isUsable("#difference"));
        picture("undo-conflict");
        hideDialog();
    }

    private void put(String key, String value) {
        new V3Curl(url, List.of()).put(key, value);
    }

    private void leases() throws Exception {
        for (int i = 1; i <= 4; i++) {
            write(Write.put(Key.of("/sessions/worker-" + i), Bytes.of("at work"), new Ttl.Seconds(i * 100)));
        }
        write(Write.delete(Key.of("/sessions/worker-4")));
        show("/sessions/worker-2");
        dialog("key-history", AppCommand.HISTORY);
        dialog("deleted", AppCommand.DELETED);
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.await("time travel", () -> driver.isUsable("#revision-previous"));
        picture("revision");
        fire("#revision-leave");
        driver.openTtl();
        driver.click("#lease");
        driver.await("its key", () -> driver.isUsable("#leases-revoke"));
        fire("#leases-keep");
        picture("lease");
        fire("#leases-revoke");
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        picture("revoke");
        hideDialog();
    }

    private void accounts() throws Exception {
        Permission jobs = new Permission(new Permission.Keys.Prefix(Bytes.of("/jobs/")), Permission.Access.READ_WRITE);
        ClusterAccounts accounts =
                driver.workspace().cluster().session().accounts().orElseThrow();
        for (AccountChange change : List.of(
                new AccountChange.AddRole("operators"),
                new AccountChange.GrantPermission("operators", jobs),
                new AccountChange.AddUser(new Credentials("ann", "secret")),
                new AccountChange.GrantRole("ann", "operators"))) {
            accounts.apply(change);
        }
        run(AccountsTool.OPEN);
        driver.await("the user", () -> driver.shows("ann"));
        driver.robot().clickOn("ann");
        picture("users");
        fire("#accounts-ADD_ROLE");
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        picture("new-role");
        hideDialog();
        fire("#accounts-ENABLE");
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        picture("authentication");
        hideDialog();
    }

    /** Captures the tools for searching and transferring keys, and for notifications. */
    private void tools() throws Exception {
        run(SearchTool.OPEN);
        driver.robot().interact(() -> ((TextInputControl) node("#search-words")).setText("internal"));
        driver.await("the names", () -> driver.isUsable("#search-values"));
        fire("#search-values");
        driver.await("found", () -> driver.count("#search-results .list-cell:filled") > 0);
        picture("search");
        run(SearchTool.EXPIRING);
        driver.await("found", () -> !driver.isUsable("#search-stop"));
        picture("ending");
        fire("#search-close");
        run(LogsTool.OPEN);
        picture("logs");
        show("/config/checkout");
        dialog("export", AppCommand.EXPORT);
        dialog("import", AppCommand.IMPORT);
        run(AppCommand.COMPARE_WITH);
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        driver.robot().interact(() -> ((TextInputControl) node("#compare-directory")).setText("/services"));
        fire("#dialog-action");
        driver.await("both", () -> driver.count("#differences-table .table-row-cell:filled") > 0);
        picture("differences");
        hideDialog();
        show("/config/checkout/currency");
        run(EventsTool.OPEN);
        fire("#events-watch");
        put("/config/checkout/currency", "GBP");
        driver.await("the notification is shown", () -> driver.isUsable("#notice"));
        picture("notice");
        fire("#notice-close");
        fire(".tool-names > .tool-name:selected");
    }

    private void menus() throws Exception {
        driver.open("overview");
        picture("overview");
        MenuButton menu = (MenuButton) node("#menu-etcd1");
        screenshots.take("member-menu", () -> {
            menu.hide();
            menu.show();
        });
        driver.robot().interact(menu::hide);
        driver.open("keys");
        Menu keyMenu = ((MenuBar) node(".menu-bar")).getMenus().get(5);
        screenshots.take("key-menu", () -> {
            keyMenu.hide();
            keyMenu.show();
        });
        driver.robot().interact(keyMenu::hide);
        choose(AppCommand.PALETTE);
        picture("palette");
        driver.press(KeyCode.ESCAPE);
        choose(AppCommand.SHORTCUTS);
        picture("shortcuts");
        driver.press(KeyCode.ESCAPE);
        for (AppCommand command : List.of(AppCommand.PREFERENCES, AppCommand.ABOUT)) {
            choose(command);
            driver.await("the dialog", () -> Screenshots.windows().size() > 1);
            picture(command.name());
            hideDialog();
        }
    }

    /** Captures the welcome page of a returning user, with a second cluster and a saved connection. */
    private void home() throws Exception {
        saveConnection("Staging", "http://127.0.0.1:1,http://127.0.0.1:2");
        Workspace before = driver.workspace();
        choose(AppCommand.NEW_LOCAL);
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        fire("#new-cluster-1");
        fire("#dialog-action");
        driver.await(
                "started",
                START,
                () -> driver.hasWorkspace() && !driver.workspace().equals(before));
        driver.await("live", START, () -> showsText("status.live"));
        run(AppCommand.LOAD_SAMPLES);
        driver.await("the samples", START, () -> driver.isInTree("/leases"));
        show("/config");
        driver.copyToOtherCluster();
        driver.await("the plan", () -> driver.isUsable("#transfer-place"));
        picture("copy-to-cluster");
        hideDialog();
        TabPane tabs = (TabPane) node(".clusters");
        driver.robot().interact(() -> tabs.getSelectionModel().selectFirst());
        picture("welcome-back");
        driver.robot().interact(() -> tabs.getSelectionModel().select(1));
        assertThat(driver.workspace()).isEqualTo(before);
    }

    /** Selects the command in the menu bar. */
    private void choose(AppCommand command) {
        driver.choose(command);
    }

    private void write(Write write) {
        assertThat(JournalDriver.asNewChange(driver.workspace().cluster().access())
                        .write(write))
                .isInstanceOf(WriteOutcome.Applied.class);
    }

    private String value() {
        return FxExtension.onFx(() -> driver.workspace()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .flatMap(KeyNode::value)
                .orElseThrow()
                .text());
    }

    private void failureStates() throws Exception {
        show(DATABASE);
        new V3Curl(url, List.of()).call("kv/deleterange", "{\"key\":\"%s\"}".formatted(V3Curl.base64(DATABASE)));
        driver.await("the key is deleted", () -> showsText("editor.gone.title.DELETED"));
        picture("gone");
        driver.open("overview");
        driver.click("#kill-etcd2");
        driver.await("etcd2 is down", () -> driver.count(".member-chip.down") == 1);
        picture("member-down");
        slowDown("etcd3");
        picture("fault");
        run(MemberComparisonTool.OPEN);
        driver.robot().interact(() -> ((TextInputControl) node("#replicas-key")).setText("/config/checkout/currency"));
        fire("#replicas-read");
        driver.await("each member", START, () -> driver.count(".replica") == 3);
        picture("compare-members");
        driver.open("overview");
        driver.click("#stop-all");
        driver.open("keys");
        driver.await("the message is shown", START, () -> showsText("stale.stopped"));
        driver.await("all are stopped", START, () -> driver.count(".member-chip.neutral") == 3);
        picture("stopped");
    }

    private void slowDown(String member) {
        driver.robot()
                .interact(() -> driver.workspace()
                        .members()
                        .actions()
                        .execute(new ClusterCommand.Slow(member, Duration.ofMillis(200), Duration.ofMinutes(1))));
        driver.await("the fault", START, () -> driver.isUsable("#heal-" + member));
    }

    private boolean showsText(String name) {
        return driver.showsPartly(Screenshots.fixedText(name));
    }

    /** Selects a key or directory, and waits until it has loaded. */
    private void show(String key) {
        driver.reveal(key);
        driver.await(
                key,
                () -> driver.workspace()
                        .editor()
                        .stateProperty()
                        .get()
                        .shown()
                        .filter(node -> node.path().equals(TreePath.of(key)))
                        .isPresent());
    }

    private void tool(String name) throws Exception {
        fire("#tool-" + name);
        picture(name);
    }

    private void dialog(String name, AppCommand command) throws Exception {
        run(command);
        driver.await("the dialog", () -> Screenshots.windows().size() > 1);
        picture(name);
        hideDialog();
    }

    private void hideDialog() {
        driver.robot().interact(() -> Screenshots.windows().getLast().hide());
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    private void fire(String query) {
        driver.await(query, () -> driver.isUsable(query));
        driver.robot()
                .interact(() ->
                        driver.robot().lookup(query).queryAs(ButtonBase.class).fire());
    }

    private void picture(String name) throws Exception {
        screenshots.take(name);
    }
}
