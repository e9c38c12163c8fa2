package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.changes.ChangesTool;
import io.e3fx.app.changes.Task;
import io.e3fx.app.changes.TaskReport;
import io.e3fx.app.exchange.ExchangeTool;
import io.e3fx.app.exchange.FileFormat;
import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.shell.Settings;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Keys go into files, come from files, and are compared between a member's two APIs, which have stores of their own. */
@Tag("long")
@ExtendWith(FxExtension.class)
class ExchangeScenariosIT {

    @TempDir
    static Path home;

    private Path folder;
    private Wiring wiring;
    private ProcessDriver driver;
    private OneMember member;
    private V3Curl keys;

    @Start
    void open(Stage stage) throws IOException {
        folder = Files.createTempDirectory(home, "app");
        wiring = new Wiring(stage, Optional.of(folder), Settings.defaults());
        wiring.window().show();
    }

    @BeforeEach
    void drive(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        member = OneMember.ofOurs(folder.resolve("member")).awaitServing();
        keys = new V3Curl(member.url(), List.of());
    }

    @AfterEach
    void end() throws InterruptedException {
        driver.close();
        member.close();
    }

    @Test
    void anImportShowsWhatItChangesAndLeavesWhatSomeoneElseHasChangedSince() throws Exception {
        keys.put("/app/a", "1");
        keys.put("/app/b", "1");
        keys.put("/app/same", "x");
        Path file = Files.writeString(folder.resolve("app.env"), "a=2\nb='it is 2'\nc=3\nsame=x\n");
        openPage(ApiVersion.V3);
        driver.await("the directory", () -> driver.isInTree("/app"));
        driver.reveal("/app");
        driver.await("it is chosen", () -> driver.isInTree("/app/a"));
        run(ExchangeTool.IMPORT);
        driver.await("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.press(KeyCode.ENTER);
        driver.await("what it does", () -> driver.shows("1 new, 2 changed, 1 identical."));
        driver.await("how much", () -> driver.shows("Create 1 key, update 2 keys"));
        assertThat(driver.shows("it is 2")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        keys.put("/app/a", "theirs");
        driver.click("#dialog-action");
        driver.await("the others are done", () -> keys.get("/app/c").equals("3"));
        driver.await("one is told", () -> left() == 1);
        assertThat(keys.get("/app/a")).isEqualTo("theirs");
        assertThat(keys.get("/app/b")).isEqualTo("it is 2");

        run(ChangesTool.UNDO);
        driver.await("undone together", () -> keys.get("/app/c").isEmpty());
        driver.await("and the value before", () -> keys.get("/app/b").equals("1"));
        assertThat(keys.get("/app/a")).isEqualTo("theirs");
    }

    @Test
    void anExportIsImportedInAnotherClusterAndNothingDiffersThen() throws Exception {
        keys.put("/app/formula", "=1+1");
        keys.put("/app/in/text", "two\nlines");
        openPage(ApiVersion.V3);
        driver.await("the directory", () -> driver.isInTree("/app"));
        driver.reveal("/app");
        driver.await("it is chosen", () -> driver.isInTree("/app/in"));
        run(ExchangeTool.EXPORT);
        driver.await("the keys", () -> driver.shows("2 keys. Read at revision 3."));
        choose("#export-format", FileFormat.CSV);
        Path file = folder.resolve("app.csv");
        driver.await("the table", () -> driver.isUsable("#dialog-action"));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-place")
                        .queryTextInputControl()
                        .setText(file.toString()));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.await("the file", () -> Files.exists(file));

        openPage(ApiVersion.V2);
        run(ExchangeTool.IMPORT);
        driver.await("the dialog", () -> driver.hasFocus("#import-file"));
        driver.type(file.toString());
        driver.tabTo("#differences-directory");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type("/copy");
        driver.press(KeyCode.ENTER);
        driver.await("all are new", () -> driver.shows("2 new."));
        driver.click("#dialog-action");
        String url = member.url() + "/v2/keys/copy/formula";
        driver.await("the end of the import", () -> driver.showsToast("Created 2 keys."));
        assertThat(driver.get(url)).contains("\"=1+1\"");

        driver.put(member.url() + "/v2/keys/copy/alone", "1");
        run(ExchangeTool.COMPARE);
        driver.await("the dialog", () -> driver.isUsable("#compare-directory"));
        driver.robot().interact(() -> {
            driver.robot().lookup("#compare-directory").queryTextInputControl().setText("/app");
            driver.robot()
                    .lookup("#differences-directory")
                    .queryTextInputControl()
                    .setText("/copy");
        });
        driver.click("#dialog-action");
        driver.await("only one differs", () -> driver.shows("1 only here, 2 identical."));
        assertThat(driver.shows("No changes")).isTrue();
        assertThat(top("#differences-directory"))
                .as("one row of fields leaves the height to the differences")
                .isEqualTo(top("#compare-directory"));
        driver.click("#differences-all");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.await(
                "it is deleted",
                () -> driver.get(url.replace("formula", "alone")).contains("100"));
        assertThat(driver.get(url)).contains("\"=1+1\"");
    }

    @Test
    void keysAreCopiedToAnotherClusterThatIsOpen() throws Exception {
        keys.put("/app/a", "1");
        try (OneMember other = OneMember.ofOurs(folder.resolve("other")).awaitServing()) {
            driver.robot().interact(() -> wiring.window().openRemote(Endpoint.parseList(other.url())));
            driver.requireLive(ApiVersion.V2);
            openPage(ApiVersion.V3);
            driver.await("the directory", () -> driver.isInTree("/app"));
            driver.reveal("/app");
            driver.await("it is chosen", () -> driver.isInTree("/app/a"));
            run(AppCommand.COPY_TO_CLUSTER);
            driver.await("the plan there", () -> driver.showsPartly("Copy 1 key"));
            driver.click("#dialog-action");
            driver.await(
                    "it is there",
                    () -> driver.get(other.url() + "/v2/keys/app/a").contains("\"value\":\"1\""));
        }
    }

    /** How many keys the last task has left as they were; none while it is under way. */
    private int left() {
        Task task = driver.workspace().cluster().tasks().tasks().getFirst();
        return task.state() instanceof Task.State.Finished(TaskReport report, var _)
                ? report.failures().size()
                : 0;
    }

    private double top(String query) {
        return FxExtension.onFx(
                () -> driver.robot().lookup(query).query().localToScene(0, 0).getY());
    }

    private <T> void choose(String query, T item) {
        driver.robot()
                .interact(() -> driver.robot().lookup(query).<T>queryComboBox().setValue(item));
    }

    private void run(AppCommand command) {
        driver.robot().interact(() -> driver.workspace().run(command));
    }

    private void openPage(ApiVersion api) {
        ClusterAccess access =
                ClusterAccess.of(Endpoint.parseList(member.url())).with(api);
        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
    }
}
