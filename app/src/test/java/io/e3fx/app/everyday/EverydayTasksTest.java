package io.e3fx.app.everyday;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.keyspace.formats.FileFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/**
 * Does everyday tasks through the controls, and checks all stored keys and what the window shows. No step selects a key
 * through a view-model, because that would hide a command that leaves the wrong key open.
 */
class EverydayTasksTest extends EditorWindow {

    @Test
    void createsAKeyAndChangesItsValue() {
        put("/app/host", "db");
        connect();
        goTo("/app/host");

        driver.press(KeyCode.SHORTCUT, KeyCode.N);
        typeInto("#new-path", "/app/port");
        typeInto("#new-value", "80");
        driver.press(KeyCode.SHORTCUT, KeyCode.ENTER);
        appendAndSave("81");

        assertStored(Map.of("/app/host", "db", "/app/port", "8081"));
        assertShown("/app/port", "8081");
    }

    @Test
    void duplicatesAKeyAndEditsTheCopy() {
        put("/routes/orders", "orders");
        connect();
        goTo("/routes/orders");

        driver.press(KeyCode.SHORTCUT, KeyCode.D);
        enterNewName("trial");
        appendAndSave(".2");

        assertStored(Map.of("/routes/orders", "orders", "/routes/trial", "orders.2"));
        assertShown("/routes/trial", "orders.2");
    }

    @Test
    void renamesAKeyAndContinuesEditingIt() {
        put("/app/host", "db");
        put("/app/port", "80");
        connect();
        openInTree("/app", "host");
        appendAndSave("1");

        driver.choose(AppCommand.RENAME);
        enterNewName("server");
        appendAndSave("2");

        assertStored(Map.of("/app/server", "db12", "/app/port", "80"));
        assertShown("/app/server", "db12");
        assertThat(driver.texts()).noneMatch(text -> text.contains("deleted"));
    }

    @Test
    void renameKeepsTheCursorAndTheUndoHistory() {
        put("/app/host", "10.0.0.5");
        connect();
        goTo("/app/host");
        focusEndOfValue();
        driver.type("abc");

        driver.press(KeyCode.SHIFT, KeyCode.F6);
        enterNewName("host2");
        driver.type("X");
        assertThat(shownText()).isEqualTo("10.0.0.5abcX");
        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        driver.press(KeyCode.SHORTCUT, KeyCode.Z);
        assertThat(shownText()).isEqualTo("10.0.0.5");

        appendAndSave("1");
        driver.press(KeyCode.SHIFT, KeyCode.F6);
        enterNewName("host3");
        driver.type("2");
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
        assertShown("/app/host3", "10.0.0.512");
    }

    @Test
    void renameKeepsTheDraftAndALaterDeleteOffersRestore() {
        put("/app/host", "db");
        put("/app/port", "80");
        connect();
        goTo("/app/host");
        focusEndOfValue();
        driver.type("1");

        driver.choose(AppCommand.RENAME);
        enterNewName("server");
        appendAndSave("2");

        assertStored(Map.of("/app/server", "db12", "/app/port", "80"));
        assertThat(FxExtension.onFx(() -> driver.workspace().editor().draftKeys()))
                .isEmpty();

        cluster.delete("/app/server");
        driver.expect("Restore", () -> driver.isUsable("#bring-back"));
    }

    @Test
    void changesAJsonFieldWhileAProgramChangesAnother() {
        put("/routes/orders", "{\"updated\":1,\"timeout\":6}");
        connect();
        openInTable("/routes", "orders");

        focusEndOfValue();
        driver.press(KeyCode.UP);
        driver.press(KeyCode.END);
        driver.type("0");
        put("/routes/orders", "{\"updated\":2,\"timeout\":6}");
        driver.click("#editor-notice");
        driver.click("#merge");
        driver.click("#use-merged");
        put("/routes/orders", "{\"updated\":3,\"timeout\":6}");
        driver.click("#save");

        assertStored(Map.of("/routes/orders", "{\"updated\":3,\"timeout\":60}"));
        assertShown("/routes/orders", "{\n  \"updated\": 3,\n  \"timeout\": 60\n}");
    }

    @Test
    void changesAYamlItemWhileAColleagueChangesAnother() {
        String routes = "routes:\n- id: a\n  timeout: %d\n- id: b\n  timeout: %d";
        put("/app/routes", routes.formatted(5, 5));
        connect();
        goTo("/app/routes");

        focusEndOfValue();
        driver.type("0");
        put("/app/routes", routes.formatted(60, 5));
        driver.click("#editor-notice");
        driver.click("#merge");
        driver.expect("the focus on Use result", () -> driver.hasFocus("#use-merged"));
        driver.click("#use-merged");
        driver.expect(
                "only my change", () -> driver.isUsable("#difference") && driver.shows("1 line added, 1 removed"));
        driver.press(KeyCode.SHORTCUT, KeyCode.S);

        assertStored(Map.of("/app/routes", routes.formatted(60, 50)));
        assertShown("/app/routes", routes.formatted(60, 50));
    }

    @Test
    void keepsOwnVersionAfterAConflict() {
        put("/app/owner", "team");
        connect();
        search("own");
        driver.click(".search-hit");

        focusEndOfValue();
        driver.type(" 北京");
        put("/app/owner", "theirs");
        driver.click("#save");
        assertStored(Map.of("/app/owner", "theirs"));
        driver.click("Overwrite with mine");

        assertStored(Map.of("/app/owner", "team 北京"));
        assertShown("/app/owner", "team 北京");
    }

    @Test
    void findsAnAddressAndReplacesItInOneKey() {
        put("/app/a", "db1:80");
        put("/app/b", "db1:81");
        put("/app/c", "web:82");
        connect();
        search("db1");
        driver.click("#search-values");
        driver.expect("both keys", () -> driver.shows("2 matches in 3 keys."));
        driver.press(KeyCode.DOWN);
        assertShown("/app/a", "db1:80");

        driver.choose(AppCommand.REPLACE);
        typeInto("#find-query", "db1");
        driver.press(KeyCode.TAB);
        driver.type("db2");
        driver.click("#find-replace-all");
        driver.click("#save");

        assertStored(Map.of("/app/a", "db2:80", "/app/b", "db1:81", "/app/c", "web:82"));
        assertShown("/app/a", "db2:80");
    }

    @Test
    void restoresAValueThatAScriptOverwrote() {
        put("/app/host", "db");
        put("/app/port", "80");
        connect();
        openInTree("/app", "host");
        clickIn("#key-tree", "port");
        put("/app/host", "null");
        driver.choose(AppCommand.BACK);
        assertShown("/app/host", "null");

        driver.choose(AppCommand.HISTORY);
        driver.expect("the versions", () -> driver.hasFocus("#history-versions"));
        driver.press(KeyCode.DOWN);
        driver.click("#dialog-action");

        assertStored(Map.of("/app/host", "db", "/app/port", "80"));
        assertShown("/app/host", "db");
    }

    @Test
    void restoresThePreviousValueWithTwoClicksButNotWithEnter() {
        put("/app/host", "db");
        put("/app/host", "null");
        connect();
        openInTree("/app", "host");

        driver.click("#key-history");
        driver.expect("the versions", () -> driver.hasFocus("#history-versions"));
        driver.press(KeyCode.ENTER);
        assertStored(Map.of("/app/host", "null"));
        driver.click("#history-previous");

        assertStored(Map.of("/app/host", "db"));
        assertShown("/app/host", "db");
    }

    @Test
    void deletesSeveralRowsAndUndoesThat() {
        Map<String, String> jobs = Map.of("/jobs/a", "1", "/jobs/b", "2", "/jobs/c", "3");
        jobs.forEach(this::put);
        connect();
        clickIn("#key-tree", "/jobs");
        clickIn("#directory-table", "a");
        driver.press(KeyCode.SHIFT, KeyCode.DOWN);

        driver.press(KeyCode.DELETE);
        driver.click("#dialog-action");
        assertStored(Map.of("/jobs/c", "3"));
        assertThat(tableRows()).containsExactly("c");
        driver.click("#toast-action");

        assertStored(jobs);
        assertThat(tableRows()).containsExactlyInAnyOrder("a", "b", "c");
    }

    @Test
    void v2DirectoryShowsItsStoredIndexAfterSetTtl() {
        String created = cluster.http("PUT", "/v2/keys/jobs?dir=true", "");
        String index = created.replaceAll("(?s).*\"modifiedIndex\":(\\d+).*", "$1");
        openPage(ApiVersion.V2);
        search("/jobs");
        driver.press(KeyCode.ENTER);
        driver.expect("the directory", () -> driver.shows("This directory is empty"));

        driver.choose(AppCommand.TTL);
        typeInto("#ttl-dialog-time", "5 min");
        driver.click("#dialog-action");

        driver.openTtl();
        driver.expect("the TTL", () -> driver.isUsable("#ttl-remove"));
        assertThat(driver.shows("Modified index " + index)).isTrue();
    }

    @Test
    void setsATtlAndRemovesIt() {
        put("/app/flag", "on");
        connect();
        goTo("/app/flag");

        driver.click("No expiry");
        driver.type("5 min");
        driver.press(KeyCode.ENTER);
        driver.expect("the TTL", () -> driver.isUsable("#ttl-remove"));
        long lease = cluster.entry("/app/flag").orElseThrow().lease();
        assertThat(cluster.http("POST", "/v3/lease/timetolive", "{\"ID\":\"" + lease + "\"}"))
                .contains("\"grantedTTL\":\"300\"");
        driver.click("#ttl-remove");

        assertStored(Map.of("/app/flag", "on"));
        assertThat(cluster.entry("/app/flag").orElseThrow().lease()).isZero();
        assertShown("/app/flag", "on");
        assertThat(driver.shows("No expiry")).isTrue();
    }

    @Test
    void copiesAValueAndItsPathWithTextLeftInTheSearchField() {
        put("/app/db", "{\"port\":80}");
        connect();
        openInTree("/app", "db");
        search("zz");

        driver.choose(AppCommand.COPY_VALUE);
        assertCopied("{\"port\":80}");
        driver.choose(AppCommand.COPY_PATH);
        assertCopied("/app/db");

        assertStored(Map.of("/app/db", "{\"port\":80}"));
        assertShown("/app/db", "{\n  \"port\": 80\n}");
    }

    @Test
    void duplicatesADirectoryChangesTheCopyAndComparesThem() {
        put("/app/host", "db");
        put("/app/port", "80");
        connect();
        clickIn("#key-tree", "/app");

        driver.press(KeyCode.SHORTCUT, KeyCode.D);
        enterNewName("trial");
        driver.click("#dialog-action");
        clickIn("#directory-table", "port");
        driver.press(KeyCode.ENTER);
        appendAndSave("81");
        clickIn("#key-tree", "/trial");
        driver.choose(AppCommand.COMPARE_WITH);
        typeInto("#compare-directory", "/app");
        driver.press(KeyCode.ENTER);

        assertStored(Map.of("/app/host", "db", "/app/port", "80", "/trial/host", "db", "/trial/port", "8081"));
        driver.expect("the counts", () -> driver.shows("1 different") && driver.shows("1 identical"));
        driver.expect("the difference", () -> driver.showsPartly("8081 \u2192 80"));
    }

    @Test
    void comparesEnvironmentsWhoseSettingsHaveAnotherOrder() {
        put("/dev/order.yaml", "cache:\n  port: 6379\nserver:\n  port: 80\n  timeout: 60\n");
        put("/prod/order.yaml", "server:\n  timeout: 30\n  port: 80\ncache:\n  port: 6379\n");
        put("/dev/pay.properties", "retry: 2\nregion=east\n");
        put("/prod/pay.properties", "# reviewed\nregion=east\nretry=2\n");
        connect();
        clickIn("#key-tree", "/dev");

        driver.choose(AppCommand.COMPARE_WITH);
        typeInto("#compare-directory", "/prod");
        driver.press(KeyCode.ENTER);

        driver.expect("the setting", () -> driver.showsPartly("server.timeout: 60 \u2192 30"));
        driver.expect("the order", () -> driver.showsPartly("Same settings; only their order"));
        assertThat(driver.showsPartly("2 different")).isTrue();
        assertThat(driver.showsPartly("1 different only in order, comments or layout"))
                .isTrue();
    }

    @Test
    void exportsYamlAndImportsTheChangedFile() throws IOException {
        put("/app/host", "db1");
        put("/app/port", "80");
        put("/web/host", "db1");
        connect();
        clickIn("#key-tree", "/app");

        driver.choose(AppCommand.EXPORT);
        Path file = exportAsYaml();
        Files.writeString(file, Files.readString(file).replace("db1", "db2").replace("\n", "\r\n"));
        driver.choose(AppCommand.IMPORT);
        driver.enter("#import-file", file.toString());
        driver.press(KeyCode.ENTER);
        driver.click("Overwrite 1 key");

        assertStored(Map.of("/app/host", "db2", "/app/port", "80", "/web/host", "db1"));
        assertThat(tableRows()).containsExactlyInAnyOrder("host", "port");
        driver.expect("the new value", () -> driver.shows("db2"));
    }

    @Test
    void importsADirectoryThatAColleagueExported() throws IOException {
        Map<String, String> billing = Map.of("/billing/db/host", "db", "/billing/timeout", "3s");
        billing.forEach(this::put);
        put("/web/host", "web");
        connect();
        clickIn("#key-tree", "/billing");
        driver.choose(AppCommand.EXPORT);
        // The app remembers its exports by their paths.
        Path received = Files.move(exportAsYaml(), home.resolve("received.yaml"));

        cluster = kit.cluster();
        connect();
        driver.choose(AppCommand.IMPORT);
        driver.enter("#import-file", received.toString());
        driver.press(KeyCode.ENTER);
        driver.click("Create 2 keys");

        assertStored(billing);
        driver.expect("the directory", () -> driver.isInTree("/billing"));
    }

    @Test
    void findsAndEditsAKeyWrittenThroughV2() {
        put("/message", "v3");
        connect();
        cluster.http("PUT", "/v2/keys/message", "value=hello");

        driver.switchTo(ApiVersion.V2);
        search("mess");
        driver.click(".search-hit");
        appendAndSave("!");

        assertStored(Map.of("/message", "v3"));
        assertThat(cluster.http("GET", "/v2/keys/message", "")).contains("\"value\":\"hello!\"");
        assertShown("/message", "hello!");
    }

    @Test
    void restrictedUserEditsAKeyAndExportsThePermittedPrefix() {
        put("/team/host", "db");
        put("/other/secret", "hidden");
        Credentials team = cluster.addUser("team", "/team/");
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(team, Accounts.UNKNOWN));
        openInTable("/team", "host");
        appendAndSave("2");
        assertShown("/team/host", "db2");

        clickIn("#key-tree", "/team");
        driver.choose(AppCommand.EXPORT);
        driver.expect("the preview", () -> driver.showsPartly("1 key. Read at revision"));
        assertThat(driver.texts()).noneMatch(text -> text.contains("permission"));
        Path file = exportAsYaml();

        assertStored(Map.of("/team/host", "db2", "/other/secret", "hidden"));
        assertThat(file).hasContent("/team:\n  host: \"db2\"");
        assertThat(tableRows()).containsExactly("host");
    }

    private void search(String text) {
        driver.press(KeyCode.SHORTCUT, KeyCode.L);
        driver.type(text);
        driver.advance(Duration.ofSeconds(1));
    }

    private void goTo(String path) {
        search(path);
        driver.press(KeyCode.ENTER);
        assertShown(path, get(path));
    }

    private void openInTree(String directory, String name) {
        clickIn("#key-tree", directory);
        driver.press(KeyCode.RIGHT);
        clickIn("#key-tree", name);
    }

    private void openInTable(String directory, String name) {
        clickIn("#key-tree", directory);
        clickIn("#directory-table", name);
        driver.press(KeyCode.ENTER);
    }

    private void clickIn(String list, String name) {
        driver.expect(name + " in " + list, () -> driver.isUsable(list) && driver.shows(name));
        driver.robot()
                .clickOn(FxExtension.onFx(() -> driver.robot()
                        .from(node(list))
                        .lookup(name)
                        .match(Driver::isShown)
                        .queryLabeled()));
    }

    private void typeInto(String field, String text) {
        driver.click(field);
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(text);
    }

    private void enterNewName(String name) {
        driver.expect("the dialog", () -> driver.hasFocus("#transfer-place") || driver.hasFocus("#new-path"));
        driver.type(name);
        driver.press(KeyCode.ENTER);
    }

    private void focusEndOfValue() {
        driver.click("#value");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
    }

    private void appendAndSave(String text) {
        focusEndOfValue();
        driver.type(text);
        driver.press(KeyCode.SHORTCUT, KeyCode.S);
    }

    private Path exportAsYaml() {
        Path file = home.resolve("keys.yaml");
        driver.expect("the dialog", () -> driver.isUsable("#dialog-action"));
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-format")
                        .<FileFormat>queryComboBox()
                        .setValue(FileFormat.YAML));
        driver.enter("#export-place", file.toString());
        driver.click("#dialog-action");
        driver.expect("the message", () -> driver.showsToast("Exported to"));
        return file;
    }

    private List<String> tableRows() {
        return FxExtension.onFx(() -> node("#directory-table").lookupAll(".child-name").stream()
                .filter(Driver::isShown)
                .map(name -> ((Label) name).getText())
                .toList());
    }

    private void assertCopied(String text) {
        driver.expect(
                text + " on the clipboard",
                () -> text.equals(Clipboard.getSystemClipboard().getString()));
    }

    /** Checks all v3 keys, so that a write to another key fails the test. */
    private void assertStored(Map<String, String> expected) {
        driver.advance(Duration.ofSeconds(1));
        Map<String, String> stored = cluster.entries().stream()
                .map(entry -> new String(entry.key().unsafeArray(), StandardCharsets.UTF_8))
                .collect(toMap(key -> key, this::get));
        assertThat(stored).isEqualTo(expected);
    }

    /** Checks that the editor shows this key and text, without a draft or a dialog. */
    private void assertShown(String path, String text) {
        driver.expect("a saved value", () -> driver.isUsable("#value") && !driver.isUsable("#save"));
        assertThat(driver.dialogs()).isEmpty();
        Optional<String> openKey = FxExtension.onFx(() -> driver.workspace()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .map(key -> key.path().text()));
        assertThat(openKey).contains(path);
        assertThat(shownText()).isEqualTo(text);
    }
}
