package io.e3fx.app.shell.workspace;

import static io.e3fx.app.shell.workspace.ProductionUser.Outcome.ASKED;
import static io.e3fx.app.shell.workspace.ProductionUser.Outcome.TYPED_WORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.ReceivedChange;
import io.e3fx.app.cluster.maintenance.MaintenanceTool;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.workspace.ProductionUser.Outcome;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.node.v3.Alarm;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Runs every writing command and control on a production tab. {@link ProductionUser} judges each by the traffic,
 * and {@link ReceivedChange} its line in My changes. */
class EveryProductionWriteTest extends KitWindow {

    private static final Set<Need> WRITES = Set.of(Need.PUT, Need.DELETE, Need.RESTORE, Need.MAINTAIN, Need.ACCOUNTS);

    private final Set<AppCommand> tested = new HashSet<>();

    /** What to enter in the dialogs of the next action. */
    private final Map<String, String> inputs = new HashMap<>();

    private final List<ReceivedChange> received = new CopyOnWriteArrayList<>();

    @Test
    void everyWriteAsksFirstAndOnceAndIsListedAsItWasReceived() throws Exception {
        cluster = kit.cluster(3);
        open(access(ApiVersion.V3).with(WriteCaution.PRODUCTION));
        driver.advance(Duration.ofSeconds(3));
        cluster.traffic()
                .beforeEach(ProductionUser::isWrite, write -> received.getLast().add(write));
        command(AppCommand.LOAD_SAMPLES, TYPED_WORD);
        changeOneKey();
        changeDirectories();
        importAndCompare();
        pasteAndSaveAll();
        changeTtlsAndLeases();
        changeV2Keys();
        pressEveryButton();
        maintain();
        runCommands();
        changeAccounts();

        assertThat(writingCommands())
                .as("commands that declare a write, and have no step here")
                .filteredOn(command -> !tested.contains(command))
                .isEmpty();
        assertThat(wrongLines()).isEmpty();
    }

    private List<String> wrongLines() {
        List<String> copied = ReceivedChange.copyList(driver);
        List<String> wrong = new ArrayList<>();
        for (int i = 0; i < received.size(); i++) {
            received.get(i)
                    .fault(copied, received.stream().skip(i + 1L).findFirst())
                    .ifPresent(wrong::add);
        }
        return wrong;
    }

    private void changeOneKey() {
        inputs.put("#new-path", "/t/a");
        command(AppCommand.NEW_KEY, ASKED);
        edit("/t/a");
        command(AppCommand.SAVE, ASKED);
        command(ChangesTool.UNDO, ASKED);
        command(ChangesTool.REDO, ASKED);
        action("Restore a version", ASKED, () -> {
            driver.choose(AppCommand.HISTORY);
            driver.press(KeyCode.END);
        });
        command(AppCommand.WRITE, ASKED);
        edit("/t/a");
        cluster.delete("/t/a");
        driver.click("#save");
        control("Recreate key", ASKED);
        command(AppCommand.DUPLICATE, ASKED);
        inputs.put("#transfer-place", "/t/b");
        command(AppCommand.RENAME, ASKED);
        command(AppCommand.DELETE, ASKED);
        driver.reveal("/t");
        action("Restore a deleted key", ASKED, () -> {
            driver.choose(AppCommand.DELETED);
            driver.press(KeyCode.DOWN);
        });
        driver.open("requests");
        inputs.put("#run-line", "put /t/c classified");
        control("#requests-runCurl", TYPED_WORD);
        driver.robot().interact(((ToolPanes) driver.workspace().getCenter()).drawer()::close);
    }

    private void changeDirectories() {
        driver.reveal("/t");
        inputs.put("#transfer-place", "/u");
        command(AppCommand.COPY_TO, TYPED_WORD);
        driver.reveal("/u");
        inputs.put("#transfer-place", "/v");
        command(AppCommand.RENAME, TYPED_WORD);
        driver.reveal("/v");
        command(AppCommand.DELETE, TYPED_WORD);
        command(ChangesTool.UNDO, TYPED_WORD);
        driver.reveal("/v");
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.advance(Duration.ofSeconds(1));
        cluster.deletePrefix("/v/");
        command(AppCommand.RESTORE_KEYS, TYPED_WORD);
    }

    private void importAndCompare() throws IOException {
        inputs.put(
                "#import-file",
                Files.writeString(home.resolve("two.yaml"), "x: 1\ny: 2\n").toString());
        command(AppCommand.IMPORT, TYPED_WORD);
        driver.reveal("/t");
        inputs.put(
                "#import-file",
                Files.writeString(home.resolve("one.yaml"), "z: 1\n").toString());
        inputs.put("#differences-directory", "/t");
        command(AppCommand.IMPORT, ASKED);
        driver.reveal("/v");
        tested.add(AppCommand.COMPARE_WITH);
        action(AppCommand.COMPARE_WITH.name(), ASKED, () -> {
            driver.choose(AppCommand.COMPARE_WITH);
            driver.enter("#compare-directory", "/t");
            driver.click("Show differences");
            driver.click("#differences-CREATE");
        });
    }

    private void pasteAndSaveAll() {
        String puts = "etcdctl put /p/a 1\netcdctl put /p/b 1";
        FxExtension.onFx(() -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, puts)));
        driver.choose(AppCommand.FOCUS_TREE);
        action("Paste text", TYPED_WORD, () -> driver.press(KeyCode.SHORTCUT, KeyCode.V));
        driver.reveal("/p");
        driver.choose(AppCommand.FOCUS_TREE);
        driver.press(KeyCode.SHORTCUT, KeyCode.C);
        driver.reveal("/v");
        action("Paste keys", TYPED_WORD, () -> driver.press(KeyCode.SHORTCUT, KeyCode.V));
        edit("/p/a");
        edit("/p/b");
        command(AppCommand.SAVE_ALL, TYPED_WORD);
        inputs.put("#run-line", puts);
        command(RequestsTool.RUN, TYPED_WORD);
    }

    private void changeTtlsAndLeases() {
        driver.reveal("/t/a");
        inputs.put("#ttl-dialog-time", "1 h");
        command(AppCommand.TTL, ASKED);
        driver.openTtl();
        control("#ttl-more-60", ASKED);
        control("#ttl-remove", ASKED);
        typeInto("#ttl-typed", "2 h");
        control("#ttl-set", ASKED);
        // Another client's lease has a warning of its own.
        cluster.put("/t/a", "held", cluster.grantLease(Duration.ofHours(1)));
        control("#ttl-more-600", ASKED);

        driver.choose(SearchTool.EXPIRING);
        driver.advance(Duration.ofSeconds(1));
        driver.press(KeyCode.DOWN);
        item("#search-actions", "search-extend", ASKED);
        item("#search-actions", "search-keep", ASKED);
        driver.click("#search-close");

        driver.open("leases");
        typeInto("#leases-time", "1 h");
        control("#leases-grant", ASKED);
        control("#leases-keep", ASKED);
        control("#leases-revoke", ASKED);
    }

    private void changeV2Keys() {
        driver.reveal("/v");
        action("a copy to v2", TYPED_WORD, driver::copyToOtherApi);
        inputs.put("#new-path", "/queue");
        command(AppCommand.NEW_DIRECTORY, ASKED);
        command(AppCommand.NEW_IN_ORDER, ASKED);
        driver.reveal("/queue");
        inputs.put("#ttl-dialog-time", "1 h");
        command(AppCommand.TTL, TYPED_WORD);
        command(AppCommand.DELETE, TYPED_WORD);
        driver.switchTo(ApiVersion.V3);
    }

    /** Finds a new control that writes without a question. */
    private void pressEveryButton() {
        driver.reveal("/t/a");
        driver.openTtl();
        driver.openDetails();
        ToolPanes panes = (ToolPanes) driver.workspace().getCenter();
        Set<String> pressed = new HashSet<>(Set.of("api-v2", "api-v3", "ttl", "details-toggle"));
        for (PaletteAction page : FxExtension.onFx(panes::paletteActions)) {
            driver.robot().interact(page.run());
            driver.advance(Duration.ofSeconds(1));
            driver.robot()
                    .interact(() -> panes.lookupAll(".table-view")
                            .forEach(table ->
                                    ((TableView<?>) table).getSelectionModel().selectFirst()));
            for (Node node : FxExtension.onFx(
                    () -> panes.lookupAll("*").stream().filter(Driver::isShown).toList())) {
                if (node instanceof ButtonBase button && button.getId() != null && pressed.add(button.getId())) {
                    user().startAndCancel(button.getId(), () -> driver.robot().interact(() -> press(page, button)));
                }
            }
        }
        assertThat(pressed).contains("ttl-set", "changes-undo", "leases-keep", "timeline-probe");
    }

    /** An earlier button may have left the page, or removed this one. */
    private static void press(PaletteAction page, ButtonBase button) {
        page.run().run();
        if (Driver.isShown(button)) {
            button.fire();
        }
    }

    private void maintain() {
        driver.open("timeline");
        control("#timeline-probe", ASKED);
        driver.click("#timeline-probe");
        // The probe has kept writing until it was turned off.
        cluster.traffic().takeRequests();
        driver.open("overview");
        for (String operation : List.of("COMPACT", "DEFRAGMENT", "MOVE_LEADER")) {
            action(operation, TYPED_WORD, () -> driver.maintain(operation));
            driver.advance(Duration.ofSeconds(10));
        }
        command(MaintenanceTool.RECLAIM, TYPED_WORD);
        driver.advance(Duration.ofSeconds(10));
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(10));
        action("DISARM", TYPED_WORD, () -> driver.maintain("DISARM"));
        inputs.putAll(Map.of("#membership-name", "new", "#membership-urls", "http://127.0.0.1:12380"));
        control("#membership-ADD", TYPED_WORD);
    }

    private void runCommands() {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/compacted", "1");
        for (String line : List.of(
                "txn\n\nput /typed/a classified\ndel /compacted\n\nput /typed/other classified",
                "compaction " + cluster.revision(),
                "lease revoke " + Long.toHexString(lease),
                "user add eve:classified",
                "role add audit",
                "role grant-permission audit --prefix read /typed/",
                "user grant-role eve audit",
                "curl " + cluster.url() + "/v3/auth/user/revoke -d '{\"name\":\"eve\",\"role\":\"audit\"}'",
                "role revoke-permission audit --prefix /typed/",
                "role delete audit",
                "user delete eve",
                "curl -XPUT " + cluster.url() + "/v2/keys/typed?value=classified")) {
            inputs.put("#run-line", line);
            action(line, TYPED_WORD, () -> driver.choose(RequestsTool.RUN));
        }
    }

    private void changeAccounts() {
        driver.open("access");
        for (String change :
                List.of("ADD_USER", "SET_PASSWORD", "REMOVE_USER", "ADD_ROLE", "GRANT", "REMOVE_ROLE", "ENABLE")) {
            inputs.putAll(Map.of(
                    "#accounts-name",
                    change,
                    "#accounts-password",
                    "secret",
                    "#accounts-again",
                    "secret",
                    "#accounts-first",
                    "/t/"));
            control("#accounts-" + change, TYPED_WORD);
        }
    }

    private void edit(String key) {
        driver.reveal(key);
        driver.click("#edit");
        driver.type("classified");
    }

    private void typeInto(String field, String text) {
        driver.robot()
                .interact(() ->
                        driver.robot().lookup(field).queryTextInputControl().setText(text));
    }

    private void command(AppCommand command, Outcome expected) {
        tested.add(command);
        driver.expect(command.name(), driver.workspace().commands().enabledProperty(command)::get);
        action(
                command.name(),
                expected,
                () -> driver.robot().interact(() -> driver.workspace().run(command)));
    }

    private void control(String query, Outcome expected) {
        driver.expect(query, () -> driver.isUsable(query));
        ButtonBase button = (ButtonBase) driver.usable(query).orElseThrow();
        action(query, expected, () -> driver.robot().interact(button::fire));
    }

    private void item(String menu, String id, Outcome expected) {
        driver.expect(menu, () -> driver.isUsable(menu));
        MenuItem item = ((MenuButton) driver.usable(menu).orElseThrow())
                .getItems().stream()
                        .filter(each -> id.equals(each.getId()))
                        .findFirst()
                        .orElseThrow();
        driver.expect(id, () -> item.isVisible() && !item.isDisable());
        action(id, expected, () -> driver.robot().interact(item::fire));
    }

    private void action(String what, Outcome expected, Runnable start) {
        // The copied times are whole seconds.
        driver.advance(Duration.ofSeconds(1));
        received.add(new ReceivedChange(what, kit.clock().instant(), cluster.members()));
        assertThat(user().perform(what, start)).as(what).isEqualTo(expected);
        inputs.clear();
    }

    private ProductionUser user() {
        return new ProductionUser(driver, cluster, inputs);
    }

    private static List<AppCommand> writingCommands() throws IllegalAccessException {
        List<AppCommand> all = new ArrayList<>();
        for (Field field : AppCommand.class.getFields()) {
            if (field.get(null) instanceof AppCommand command) {
                all.add(command);
            }
        }
        for (AppCommand.Place place : AppCommand.Place.values()) {
            all.addAll(Tools.commands(place));
        }
        return all.stream()
                .filter(command ->
                        command.needs().operation().filter(WRITES::contains).isPresent())
                .toList();
    }
}
