package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.ClusterRow;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tab follows its saved connection. */
class EditedConnectionWindowTest extends EditorWindow {

    @BeforeEach
    void openSavedConnection() throws Throwable {
        put("/motd", "hello");
        restart(() -> Files.writeString(home.resolve("settings.json"), """
                {"version":2,"connections":[{"name":"orders","addresses":"%s"}]}""".formatted(cluster.url())));
        driver.click("#connection-orders");
        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void readOnlyAppliesAtOnceAndAfterARestart() throws Throwable {
        append("1");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        append("2");

        edit(this::toggleReadOnly);

        run(ChangesTool.UNDO);
        assertCannotSave("hello1");
        driver.open("requests");
        driver.click("#requests-runCurl");
        driver.type("del /motd\n");
        driver.expect("the denial", () -> driver.isUsable("#dialog-denial"));
        driver.cancel(driver.dialogs().getFirst());
        restart(() -> {});
        driver.requireLive(ApiVersion.V3);
        assertCannotSave("hello1");

        edit(this::toggleReadOnly);
        driver.click("#save");
        driver.expect("the saved draft", () -> get("/motd").equals("hello12"));
    }

    @Test
    void readOnlyCoversTheOtherKeyspaceAndOtherUsers() {
        driver.robot()
                .interact(() -> driver.host()
                        .open(
                                driver.workspace().cluster(),
                                access(ApiVersion.V3)
                                        .withCredentials(new Credentials("ada", "secret"), Accounts.UNKNOWN)));

        edit(this::toggleReadOnly);
        driver.choose(AppCommand.OTHER_API);

        assertThat(wiring.window().clusters())
                .hasSize(3)
                .noneMatch(page -> page.session().writeRule().allowsWrites());
    }

    @Test
    void readOnlyStopsATaskThatCanBeContinued() {
        for (int number = 0; number < 300; number++) {
            put("/jobs/" + number, "1");
        }
        // The first attempt is one transaction, which the member rejects as too large.
        cluster.traffic().beforeNext(SentRequest::isWrite, () -> {});
        Hold write = startMovingJobs();

        edit(this::toggleReadOnly);
        write.release();
        driver.advance(Duration.ofSeconds(2));

        assertThat(wiring.window().hasRunningTasks()).isFalse();
        assertThat(movedCount()).isBetween(1L, 299L);
        edit(this::toggleReadOnly);
        driver.open("changes");
        driver.click("#changes-continue");
        driver.advance(Duration.ofSeconds(2));
        assertThat(movedCount()).isEqualTo(300);
        assertThat(cluster.entries()).hasSize(301);
    }

    @Test
    void addedAddressReconnectsTheTabAndKeepsTheUndoHistory() {
        append("1");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        var page = driver.workspace();
        String addresses = cluster.url() + "," + kit.freeEndpoint();

        edit(() -> driver.robot().interact(() -> ((TextField) node(".connect-dialog #address")).setText(addresses)));

        driver.expect("a new page", () -> !driver.workspace().equals(page));
        driver.requireLive(ApiVersion.V3);
        run(ChangesTool.UNDO);
        driver.expect("the old value", () -> get("/motd").equals("hello"));
    }

    @Test
    void newAddressReconnectsTheTabAndLeavesDraftsAndUndoBehind() {
        TestCluster other = kit.cluster();
        other.put("/motd", "other");
        append("1");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        append("2");

        edit(() -> setAddress(other));

        driver.requireLive(ApiVersion.V3);
        run(ChangesTool.UNDO);
        driver.reveal("/motd");
        driver.expect("the other cluster", () -> shownText().equals("other"));
        assertThat(get("/motd")).isEqualTo("hello1");

        chooseOnHome("Edit\u2026");
        setAddress(cluster);
        driver.click("#dialog-action");
        driver.expect("the draft", () -> shownText().equals("hello12"));
        assertThat(titles()).containsExactly("Home", "orders");
    }

    @ParameterizedTest
    @CsvSource({"#connection-save, false", "#dialog-action, false", "#connection-save, true", "#dialog-action, true"})
    void addressOfAnotherTabLeavesThatTabItsUndoHistory(String button, boolean isSameCluster) {
        append("1");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        TestCluster other = isSameCluster ? cluster : kit.cluster();
        String address = other.url().replace("127.0.0.1", "localhost");
        other.put("/motd", "other");
        select(0);
        driver.enter("#address", address);
        driver.press(KeyCode.ENTER);
        driver.requireLive(ApiVersion.V3);
        append("2");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        assertThat(other.value("/motd")).contains("other2");

        select(0);
        new ConnectionScreen(driver.robot(), wiring.window().window()).chooseInRow("orders", "Edit\u2026");
        driver.enter(".connect-dialog #address", address);
        driver.click(button);

        driver.expect(
                "a message if the history ends", () -> driver.showsToast("undo history was cleared") != isSameCluster);
        assertThat(titles()).hasSize(3);
        select(2);
        run(ChangesTool.UNDO);
        driver.expect(
                "the other tab's undo", () -> other.value("/motd").orElseThrow().equals("other"));
    }

    @Test
    void tabShowsItsOldAddressWhileATaskKeepsItFromReconnecting() {
        put("/jobs/a", "1");
        TestCluster other = kit.cluster();
        other.put("/other", "1");
        Hold write = startMovingJobs();

        edit(() -> setAddress(other));
        driver.click("#dialog-cancel");
        write.release();

        driver.expect("the finished task", () -> get("/jobs/a").isEmpty());
        assertThat(titles()).containsExactly("Home", access(ApiVersion.V3).title());
        select(0);
        driver.click("#connection-orders");
        driver.expect("the other cluster", () -> driver.isInTree("/other"));
        assertThat(titles()).containsExactly("Home", "orders");
    }

    @Test
    void renameKeepsTheTabAndDeleteKeepsItsProtections() throws Throwable {
        var page = driver.workspace();
        edit(() -> {
            driver.enter("#connection-name", "shop");
            setKind(Connection.Kind.PRODUCTION);
        });
        driver.expect("the mark", () -> driver.isUsable("#production-mark"));
        chooseOnHome("Delete");
        driver.click("#toast-action");
        edit(() -> setKind(Connection.Kind.TEST));
        driver.expect("no mark", () -> !driver.isUsable("#production-mark"));
        edit(() -> {
            toggleReadOnly();
            setKind(Connection.Kind.PRODUCTION);
        });
        assertThat(driver.workspace()).isSameAs(page);

        chooseOnHome("Delete");
        select(1);
        restart(() -> {});

        driver.expect("both protections", () -> driver.isUsable("#production-mark") && driver.isUsable("#read-only"));
        assertThat(titles()).containsExactly("Home", "shop");
    }

    /** Renames /jobs to /done, and holds the first write. */
    private Hold startMovingJobs() {
        driver.expect("the directory", () -> driver.isInTree("/jobs"));
        driver.reveal("/jobs");
        driver.choose(AppCommand.RENAME);
        driver.enter("#transfer-place", "/done");
        driver.click("#dialog-action");
        Hold write = cluster.traffic().holdNextRequest(SentRequest::isWrite);
        driver.click("#dialog-action");
        driver.expect("the task", wiring.window()::hasRunningTasks);
        return write;
    }

    private long movedCount() {
        return IntStream.range(0, 300)
                .filter(number -> get("/done/" + number).equals("1"))
                .count();
    }

    private void assertCannotSave(String stored) {
        focusKey("/motd");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        driver.expect("read-only", () -> driver.isUsable("#read-only") && !driver.isUsable("#save"));
        assertThat(get("/motd")).isEqualTo(stored);
    }

    private void append(String text) {
        focusKey("/motd");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type(text);
    }

    private void edit(Runnable change) {
        chooseOnHome("Edit\u2026");
        change.run();
        driver.click("#connection-save");
        select(1);
    }

    private void toggleReadOnly() {
        driver.click("#connect-READ_ONLY");
    }

    private void setKind(Connection.Kind kind) {
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#connection-kind")
                        .<Connection.Kind>queryComboBox()
                        .setValue(kind));
    }

    private void setAddress(TestCluster target) {
        driver.robot().interact(() -> ((TextField) node(".connect-dialog #address")).setText(target.url()));
    }

    private void chooseOnHome(String label) {
        select(0);
        driver.robot()
                .interact(() -> driver
                        .robot()
                        .lookup(".home-entry")
                        .match((Node row) -> !row.getStyleClass().contains("local-row"))
                        .queryAs(ClusterRow.class)
                        .menu()
                        .getItems()
                        .stream()
                        .filter(item -> label.equals(item.getText()))
                        .findFirst()
                        .orElseThrow()
                        .fire());
    }

    private void select(int index) {
        driver.robot()
                .interact(
                        () -> ((TabPane) node(".clusters")).getSelectionModel().select(index));
    }

    private List<String> titles() {
        return FxExtension.onFx(() -> ((TabPane) node(".clusters"))
                .getTabs().stream().map(Tab::getText).toList());
    }
}
