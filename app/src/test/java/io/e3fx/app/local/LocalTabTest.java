package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import atlantafx.base.controls.Notification;
import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.os.ExitCause;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a tab follows its local cluster through changes that the app has not made. */
class LocalTabTest extends KitWindow {

    private static final TreePath KEY = TreePath.of("/k");

    private KitClusterControl control;

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        cluster = kit.cluster(3);
        control = new KitClusterControl(folder, cluster, kit.clock());
        return control;
    }

    @BeforeEach
    void startWithADraft() {
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        put("/k", "old");
        draft("mine");
    }

    @Test
    void isDegradedWhileTheDiskIsFull() {
        driver.open("overview");
        control.setDiskFull(true);
        driver.advance(Duration.ofSeconds(15));
        driver.expect("the full disk", () -> driver.shows("Degraded") && driver.shows("The disk is full"));

        control.setDiskFull(false);
        driver.advance(Duration.ofSeconds(15));
        driver.expect("a healthy cluster", () -> driver.shows("Healthy") && !driver.shows("The disk is full"));
    }

    @Test
    void followsAddedAndRemovedMembersOnTheSamePage() {
        Workspace page = driver.workspace();
        cluster.remove(cluster.member("m2"));
        driver.open("overview");
        driver.advance(Duration.ofSeconds(15));
        driver.expect("two healthy members", () -> driver.shows("Healthy") && driver.showsPartly("2 of 2 up"));

        control.execute(new ClusterCommand.Start(List.of(cluster.addLearner().name())));
        driver.advance(Duration.ofSeconds(5));

        assertThat(driver.workspace()).isSameAs(page);
        assertThat(page.members().clusterProperty().get().upCount()).isEqualTo(3);
        assertThat(page.cluster().session().access().endpoints()).isEqualTo(cluster.endpoints());
    }

    @Test
    void appliesANewSeparatorAtOnceAndKeepsTheDraft() {
        put("cart:7:owner", "ann");
        driver.expect("the whole name", () -> driver.shows("cart:7:owner"));

        driver.choose(AppCommand.PREFERENCES);
        driver.tabTo("#preferences-separator");
        driver.press(KeyCode.DOWN);

        driver.expect("the directory", () -> driver.isInTree(TreePath.parse("cart", ':')));
        driver.click("Close");
        driver.click("/k");
        driver.expect("the draft", () -> driver.texts().contains("mine"));
        driver.click("#save");
        assertThat(get("/k")).isEqualTo("mine");
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();
    }

    @Test
    void aNewSeparatorKeepsTheUndoHistory() {
        driver.click("#save");
        driver.expect(
                "the saved value", () -> driver.workspace().editor().draftKeys().isEmpty());
        Workspace page = driver.workspace();

        driver.choose(AppCommand.PREFERENCES);
        driver.tabTo("#preferences-separator");
        driver.press(KeyCode.DOWN);
        driver.expect("a new page", () -> !driver.workspace().equals(page));
        driver.press(KeyCode.ESCAPE);
        driver.requireLive(ApiVersion.V3);

        driver.choose(ChangesTool.UNDO);
        driver.expect("the old value", () -> get("/k").equals("old"));
    }

    @Test
    void resetOfAProductionTabNeedsTheWord() {
        driver.choose(AppCommand.PRODUCTION);
        driver.choose(AppCommand.RESET_LOCAL);
        driver.click("#dialog-action");
        driver.expect("the missing word", () -> driver.hasFocus("#production-word") && driver.showsPartly("or cancel"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertThat(get("/k")).isEqualTo("old");
    }

    @Test
    void followsMovedPortsAndIgnoresATwinAtTheOldOnes() {
        Workspace page = driver.workspace();
        stop();
        TestCluster twin = cluster.twin();
        twin.put("/k", "old");
        for (TestMember member : cluster.members()) {
            twin.member(member.name()).listenAt(member.endpoint());
            member.listenAt(kit.freeEndpoint());
            member.advertise(member.endpoint().toString());
        }
        driver.advance(Duration.ofSeconds(10));
        assertThat(driver.shows("Live")).isFalse();

        start();
        driver.click("#save");

        assertThat(driver.workspace()).isSameAs(page);
        assertThat(get("/k")).isEqualTo("mine");
        assertThat(twin.value("/k")).contains("old");
    }

    @Test
    void reloadsAfterAResetAndKeepsTheDraftsOfBothApis() {
        driver.robot().interact(() -> driver.workspace().cluster().bookmarks().toggle(KEY));
        draftInV2();
        reset();
        start();

        driver.switchTo(ApiVersion.V2);
        assertThat(driver.workspace().editor().draftKeys()).containsExactly(KEY);
        driver.switchTo(ApiVersion.V3);
        assertThat(driver.workspace().cluster().bookmarks().pathsProperty().get())
                .containsExactly(KEY);
        put("/new", "1");
        driver.expect("the new cluster's key", () -> driver.shows("/new"));
        driver.robot().interact(() -> driver.workspace().editor().select(Optional.of(KEY)));
        driver.expect("the draft of the missing key", () -> driver.shows("The key no longer exists"));
        driver.click("#editor-notice");
        driver.click("Recreate key");
        assertThat(get("/k")).isEqualTo("mine");
    }

    @Test
    void draftDoesNotOverwriteARestoredValueOfTheSameRevision() {
        reset();
        put("/k", "restored");
        driver.click("Start cluster");
        driver.requireLive(ApiVersion.V3);
        driver.reveal("/k");

        driver.robot().interact(driver.workspace().editor()::save);
        driver.settle();

        assertThat(get("/k")).isEqualTo("restored");
        assertThat(driver.workspace().editor().draftKeys()).containsExactly(KEY);
    }

    @Test
    void overviewHasTheVersionAndTheIdOnASmallScreen() {
        put("/large", "x".repeat(200_000));
        driver.robot().interact(() -> wiring.window().window().setWidth(1366));
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        TableView<?> table = driver.robot().lookup("#members-table").query();

        assertThat(FxExtension.onFx(() -> List.copyOf(table.getVisibleLeafColumns())))
                .extracting(column -> column.getText())
                .contains("Version", "ID");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }

    @Test
    void detailsHaveTheDataFolderItsSizeAndTheFlags() throws IOException {
        Path data = control.read().member("m1").orElseThrow().member().dataDirectory();
        Files.write(Files.createDirectories(data.resolve("raft")).resolve("log"), new byte[3 << 20]);
        driver.open("overview");
        driver.tabTo("#members-table");
        driver.press(KeyCode.ENTER);

        driver.expect("the folder", () -> driver.shows(data.toString()) && driver.shows(Sizes.text(3 << 20)));
        driver.expect("the flags", () -> driver.showsPartly("--name=m1") && driver.showsPartly("token=***"));
        driver.press(KeyCode.DOWN);
        driver.expect("the next member", () -> driver.showsPartly("--name=m2"));
    }

    @Test
    void failureThatPrecedesTheStopNamesTheStop() {
        driver.open("access");
        cluster.members().forEach(TestMember::kill);
        driver.advance(Duration.ofSeconds(12));
        driver.expect("the outage", () -> driver.showsPartly("There was no response"));
        stop();
        driver.expect("the stop", () -> !driver.showsPartly("There was no response"));
    }

    @Test
    void remoteTabAtTheSameAddressesIsSeparate() {
        open(ConnectionSettings.of(cluster.endpoints()).with(ApiVersion.V3));
        assertThat(driver.workspace().cluster().memberActions().isLocal()).isFalse();
        assertThat(wiring.window().clusters()).hasSize(2);
    }

    @Test
    void deletingTheClusterNamesAndDeletesItsDrafts() throws IOException {
        draftInV2();
        stop();
        assertThat(draftFileCount()).isEqualTo(2);
        driver.click("Home");
        driver.click("#menu-local");
        driver.click("#delete-local");
        driver.expect("the drafts", () -> driver.shows("Its 2 unsaved drafts are deleted too: /k"));

        driver.click("Delete default");
        driver.advance(Duration.ofSeconds(2));

        assertThat(wiring.window().clusters()).isEmpty();
        assertThat(draftFileCount()).isZero();
    }

    @Test
    void tabAndHomeNameTheCauseOfACrash() {
        control.crash(new ProcessState.Failed(OptionalInt.empty(), List.of(), Optional.empty(), ExitCause.DISK_FULL));
        driver.advance(Duration.ofSeconds(5));
        driver.expect("the tab", () -> driver.showsPartly("has crashed") && driver.showsPartly("Free disk space"));
        driver.open("overview");
        assertThat(driver.showsPartly("Stopped")).isFalse();

        driver.click("Home");
        driver.expect("Home", () -> driver.showsPartly("Free disk space") && !driver.showsPartly("Stopped"));
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void notificationHasAParagraphForEachFailedMember() {
        control.crash(new ProcessState.Failed(OptionalInt.of(1), List.of("e3fx node: corrupt"), Optional.empty()));
        control.execute(new ClusterCommand.Start(List.of("m1")));
        driver.advance(Duration.ofSeconds(3));

        Notification toast = driver.robot().lookup(".toasts .notification").query();
        assertThat(toast.getMessage()).matches("m2 exited .*\n\nm3 exited .*");
    }

    @Test
    void crashMovesNothingUnderThePointer() {
        driver.click("Home");
        driver.robot().moveTo("#connections-add");
        control.crash(new ProcessState.Failed(OptionalInt.empty(), List.of(), Optional.empty(), ExitCause.DISK_FULL));
        driver.advance(Duration.ofSeconds(30));
        driver.expect("only the state", () -> driver.showsPartly("Crashed") && !driver.showsPartly("Free disk space"));

        driver.robot().moveTo("#start-local");
        driver.expect("the cause", () -> driver.showsPartly("Free disk space"));
    }

    @Test
    void tabOfDeletedClusterDoesNotCreateAnother() {
        stop();
        driver.robot().interact(() -> {
            control.delete();
            wiring.window().startLocalCluster();
        });
        driver.advance(Duration.ofSeconds(3));
        driver.robot().push(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.L);

        driver.expect("the banner", () -> driver.showsPartly("local cluster was deleted"));
        assertThat(driver.shows("Start cluster")).isFalse();
        assertThat(driver.shows("Stopped")).isFalse();
        assertThat(control.read().exists()).isFalse();
    }

    @Test
    void resetDeletesOnlyTheDataAndRestartsARunningCluster() throws Exception {
        LocalClusterControl.create(control.folder(), ClusterSpec.of(3, FreePorts.next()));
        Path data = Files.createDirectory(control.folder().resolve("etcd1.etcd"));

        driver.choose(AppCommand.RESET_LOCAL);
        driver.click("Reset default");
        driver.advance(Duration.ofSeconds(3));

        driver.requireLive(ApiVersion.V3);
        assertThat(data).doesNotExist();
        assertThat(control.folder().resolve("cluster.json")).exists();
    }

    private long draftFileCount() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            return files.filter(file -> file.toString().endsWith(".draft")).count();
        }
    }

    private void draftInV2() {
        cluster.putV2("/k", "old");
        driver.switchTo(ApiVersion.V2);
        draft("mine in v2");
    }

    private void draft(String text) {
        driver.reveal("/k");
        driver.expect("the value", () -> driver.value().equals("old"));
        driver.robot().interact(() -> {
            driver.workspace().editor().edit();
            driver.workspace().editor().type(Bytes.of(text));
        });
    }

    private void stop() {
        control.execute(new ClusterCommand.Down());
        driver.advance(Duration.ofSeconds(2));
    }

    private void reset() {
        stop();
        cluster = kit.cluster(3);
        control.reset(cluster);
    }

    private void start() {
        control.execute(new ClusterCommand.Start(List.of("m1", "m2", "m3")));
        driver.advance(Duration.ofSeconds(3));
        driver.expect("live", () -> driver.shows("Live"));
    }
}
