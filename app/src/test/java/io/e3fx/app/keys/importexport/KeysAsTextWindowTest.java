package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CopyCommands.CopyAs;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextArea;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies keys as text, and imports pasted text. */
class KeysAsTextWindowTest extends KitWindow {

    @Test
    void sendsADirectoryAsTextPastesTheReplyAndUndoesIt() {
        put("/shop/host", "db-west");
        put("/shop/note", "two words");
        openDirectory(ApiVersion.V3);
        driver.press(KeyCode.SHORTCUT, KeyCode.C);
        driver.choose(CopyAs.KEYS.command());
        driver.expect("the toast", () -> driver.showsToast("2 etcdctl commands copied"));
        assertThat(clipboard()).isEqualTo("etcdctl put /shop/host db-west\netcdctl put /shop/note 'two words'");

        paste(clipboard().replace("west", "east")
                + "\netcdctl del /shop/note\netcdctl --endpoints prod:2379 put port 1\netcdctl put cert $C");
        driver.click("#differences-DOUBTFUL");
        driver.expect("the preview", () -> driver.shows("Create 1 key, overwrite 1 key"));
        assertThat(driver.showsPartly("1 other command is skipped: line 3 (not a plain put: etcdctl del /shop/note)"))
                .isTrue();
        assertThat(driver.showsPartly("1 put is skipped: line 5 ($C is unknown"))
                .isTrue();
        assertThat(driver.showsPartly("The commands name prod:2379")).isTrue();
        var dialog = driver.dialogs().getFirst();
        driver.robot().interact(() -> dialog.setWidth(680));
        driver.settle();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.press(KeyCode.ENTER);
        assertThat(get("/shop/host")).isEqualTo("db-west");
        driver.click("#dialog-action");
        driver.expect(
                "the reply",
                () -> get("/shop/host").equals("db-east") && get("port").equals("1"));
        driver.expect("the result", () -> driver.showsToast("1 put was skipped: line 5"));

        driver.choose(ChangesTool.UNDO);
        driver.expect(
                "the old keys",
                () -> get("/shop/host").equals("db-west") && get("port").isEmpty());
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void undoAndRedoOfOnePastedPutNameItsKey(ApiVersion api) {
        put("/shop/feature", "on");
        cluster.putV2("/shop/feature", "on");
        openDirectory(api);
        paste("etcdctl put /shop/feature off");
        driver.click("#dialog-action");

        driver.choose(ChangesTool.UNDO);
        driver.expect("the undo", () -> driver.showsToast("Undone: /shop/feature"));
        driver.choose(ChangesTool.REDO);
        driver.expect("the redo", () -> driver.showsToast("Redone: /shop/feature"));
    }

    @Test
    void keyOfASkippedPutIsNotOfferedForDeletion() {
        put("/shop/a", "1");
        put("/shop/token", "secret");
        openDirectory(ApiVersion.V3);
        paste("etcdctl put /shop/a 2\n# etcdctl put /shop/token new");
        driver.click("#differences-find");
        driver.expect("the key", () -> driver.shows("Overwrite 1 key") && driver.shows("/shop/token"));
        assertThat(driver.shows("Skip")).isTrue();
        driver.click("#dialog-action");

        driver.expect("the put", () -> get("/shop/a").equals("2"));
        assertThat(get("/shop/token")).isEqualTo("secret");
    }

    @Test
    void selectsNoPutOfAScriptThatIsNotPlainUntilOneClick() {
        put("/shop/db", "old");
        put("/shop/other", "1");
        openDirectory(ApiVersion.V3);
        paste("""
                etcdctl put /shop/new 1
                if [ -z "$PROD" ]; then
                  etcdctl put /shop/db test-db
                else
                  etcdctl put /shop/db prod-db
                fi""");

        driver.expect("the line", () -> driver.showsPartly("e3fx does not follow line 2 (if [ -z"));
        assertThat(driver.showsPartly("line 3 (/shop/db = test-db), line 5 (/shop/db = prod-db)"))
                .isTrue();
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        assertThat(driver.isUsable("#differences-find")).isFalse();
        driver.click("#differences-DOUBTFUL");
        driver.click("Create 1 key, overwrite 1 key");
        driver.expect(
                "the puts",
                () -> get("/shop/new").equals("1") && get("/shop/db").equals("prod-db"));
    }

    @Test
    void listThatLosesAKeyIsSelectedOnlyAsAWhole() {
        put("/shop/users/0/name", "alice");
        put("/shop/users/0/admin", "true");
        put("/shop/users/1/name", "bob");
        openDirectory(ApiVersion.V3);
        paste("/shop:\n  mode: live\n  users:\n    - name: bob\n    - name: carol\n");

        driver.expect(
                "only the other key", () -> driver.shows("Create 1 key") && driver.shows("3 in lists that lose keys"));
        driver.click("Delete");
        driver.click("Create 1 key, overwrite 2 keys, delete 1 key");
        driver.expect("the list", () -> get("/shop/users/1/name").equals("carol"));
        assertThat(get("/shop/users/0/admin")).isEmpty();
    }

    @Test
    void shortenedV2ListNamesTheItemThatStaysAndIsUndone() {
        for (String name : List.of("0/name", "1/name", "1/_id", "2/name")) {
            cluster.putV2("/shop/users/" + name, "old");
        }
        cluster.http("PUT", "/v2/keys/shop/users/2/tags?dir=true", "");
        openDirectory(ApiVersion.V2);
        paste("/shop:\n  users:\n    - name: bob\n");
        driver.click("#differences-LIST");
        driver.click("Overwrite 1 key, delete 2 keys");

        driver.expect("what stayed", () -> driver.showsToast("/shop/users/1: The directory still has hidden keys"));
        assertThat(cluster.http("GET", "/v2/keys/shop/users", "")).doesNotContain("/shop/users/2");

        driver.choose(ChangesTool.UNDO);
        driver.expect("the old list", () -> {
            String list = cluster.http("GET", "/v2/keys/shop/users?recursive=true", "");
            return Stream.of("1/name", "2/name", "2/tags").allMatch(list::contains) && !list.contains("bob");
        });
    }

    @ParameterizedTest
    @EnumSource
    void pastedReferenceToAVariableIsNotSelected(ApiVersion api) {
        put("/shop/a", "1");
        cluster.putV2("/shop/a", "1");
        openDirectory(api);
        paste("""
                HOST="db.lan" # primary
                URL=pg://${HOST}/shop
                ADMIN="$HOST:80"
                LITERAL='${HOST}'
                ESCAPED="\\${HOST}"
                PASSWORD=pa$Word
                """);

        driver.expect("the selection", () -> driver.shows("Create 4 keys") && driver.shows("2 to check first"));
        assertThat(driver.showsPartly("Variables are not expanded in 2 values: URL, ADMIN"))
                .isTrue();
    }

    @Test
    void homeSaysWherePutLinesGo() {
        driver.click("#address");
        paste("ETCDCTL_API=3 etcdctl put /a 1\netcdctl put /b 2\n");

        driver.expect("the hint", () -> driver.showsPartly("click its tree of keys, and paste them there"));
        assertThat(driver.dialogs()).isEmpty();
    }

    @Test
    void copiesRowsAndRunsSeveralSetsInV2() {
        cluster.putV2("/shop/a", "1");
        cluster.putV2("/shop/b", "2");
        openDirectory(ApiVersion.V2);
        driver.robot()
                .interact(
                        () -> driver.robot().lookup("#directory-table").query().requestFocus());
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.choose(CopyAs.KEYS.command());
        driver.expect("the lines", () -> clipboard().endsWith("/shop/a 1\nETCDCTL_API=2 etcdctl set /shop/b 2"));

        String lines = clipboard().replace("/shop", "copy");
        driver.choose(RequestsTool.RUN);
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#run-line")
                        .queryAs(TextArea.class)
                        .setText(lines));
        driver.click("#dialog-action");
        driver.expect("the preview", () -> driver.showsPartly("Create 2 keys"));
        driver.click("#dialog-action");
        driver.expect(
                "the keys", () -> cluster.http("GET", "/v2/keys/copy/b", "").contains("\"value\":\"2\""));
    }

    @Test
    void copiesAnExportUnlessItIsTooLong() {
        put("/shop/a", "1");
        openDirectory(ApiVersion.V3);
        driver.choose(AppCommand.EXPORT);
        driver.click("#export-copy");
        driver.expect("the toast", () -> driver.showsToast("Export copied"));

        put("/shop/large", "x".repeat(1_000_000));
        driver.choose(CopyAs.KEYS.command());
        driver.expect("the offer", () -> driver.showsToast("exceeds 1,000,000 characters"));
        driver.click("Export\u2026");
        driver.click("#export-copy");
        driver.expect("the error", () -> driver.isUsable("#dialog-problem"));
        assertThat(clipboard()).isEqualToIgnoringWhitespace("{\"/shop\": {\"a\": \"1\"}}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"/shop\": {\"a\": \"see etcdctl\"}}",
                "/shop:\r\n  a: see etcdctl\r\n",
                "/shop/a=see etcdctl\n",
                "key,value\n/shop/a,see etcdctl\n"
            })
    void pastePreviewsAnExport(String export) {
        put("/shop/a", "1");
        openDirectory(ApiVersion.V3);
        paste(export);
        driver.click("Overwrite 1 key");
        driver.expect("the value", () -> get("/shop/a").equals("see etcdctl"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# shop\nHOST=db.example\nPORT=5432\n",
                "{\"HOST\": \"db.example\", \"PORT\": 5432}",
                "etcdctl put /shop/HOST db.example\netcdctl put /shop/PORT 5432\n"
            })
    void plainTextTakesOneClickAndNamesItsFormat(String text) {
        put("/shop/a", "1");
        openDirectory(ApiVersion.V3);
        paste(text);
        driver.expect("the format", () -> formats().getValue() != null);
        driver.click("Create 2 keys");

        driver.expect(
                "the keys",
                () -> get("/shop/HOST").equals("db.example")
                        && get("/shop/PORT").equals("5432"));
    }

    @Test
    void pastesAColleaguesEnvLinesAsDockerComposeReadsThem() {
        put("/shop/a", "1");
        openDirectory(ApiVersion.V3);
        paste("""
                DB_USER=CORP\\tom
                DB_PORT=1433 # the default
                DB_PASSWORD='p#ss\\word'
                MOTTO="fresh bread"
                """);
        driver.click("Create 4 keys");

        driver.expect("the account", () -> get("/shop/DB_USER").equals("CORP\\tom"));
        assertThat(get("/shop/DB_PORT")).isEqualTo("1433");
        assertThat(get("/shop/DB_PASSWORD")).isEqualTo("p#ss\\word");
        assertThat(get("/shop/MOTTO")).isEqualTo("fresh bread");
    }

    @Test
    void asksAboutOtherNamesIfTheReadingsDiffer() {
        put("/shop/a", "1");
        openDirectory(ApiVersion.V3);
        paste("user=CORP\\tom\n");
        driver.expect("the question", () -> driver.shows("Line 1 can be read in two ways."));
        assertThat(driver.shows("Properties: CORP\u21e5om")).isTrue();
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        assertThat(driver.isUsable("#differences-find")).isFalse();
        var dialog = driver.dialogs().getFirst();
        driver.robot().interact(() -> dialog.setWidth(680));
        driver.settle();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#import-reading-ENV");
        driver.click("Create 1 key");

        driver.expect("the account", () -> get("/shop/user").equals("CORP\\tom"));
    }

    @Test
    void putsBelowAHeadingKeepTheirNamesAfterALookAtTheOtherReading() {
        put("/shop/a", "1");
        openDirectory(ApiVersion.V3);
        paste("Run these:\n    sudo etcdctl put limit 20\n    sudo etcdctl put /shop/open yes\n");
        driver.expect("the puts", () -> driver.shows("/shop/open") && driver.shows("Nothing selected"));
        driver.click("#import-reading-YAML");
        driver.expect(
                "the heading as a key", () -> driver.showsPartly("/shop/Run these") && driver.shows("Create 1 key"));
        driver.click("#import-reading-COMMANDS");
        driver.click("Create 2 keys");

        driver.expect(
                "the keys", () -> get("limit").equals("20") && get("/shop/open").equals("yes"));
    }

    @Test
    void asksWhetherNamesAreFullOnlyIfTheKeysDoNotShowIt() {
        put("app/db/host", "old");
        openPage(ApiVersion.V3);
        driver.reveal("app/db/host");
        driver.choose(AppCommand.FOCUS_TREE);
        paste("{\"app/db/host\": \"new\"}");
        driver.click("Overwrite 1 key");
        driver.expect("the value", () -> get("app/db/host").equals("new"));

        driver.choose(AppCommand.FOCUS_TREE);
        paste("{\"pool/size\": \"5\"}");
        driver.expect(
                "the question", () -> driver.shows("Relative: app/db/pool/size") && driver.shows("Nothing selected"));
        driver.click("#import-names-RELATIVE");
        driver.click("Create 1 key");
        driver.expect("the key", () -> get("app/db/pool/size").equals("5"));
    }

    @Test
    void importAsksForTheFormatOfTheClipboardAndOfAFile() throws Exception {
        put("/shop/a", "1");
        openDirectory(ApiVersion.V3);
        paste("a 1\nb 2");
        selectProperties();
        driver.expect(
                "the keys in the selected directory", () -> driver.shows("/shop/b") && driver.shows("1 identical"));
        driver.click("#import-browse .arrow-button");
        driver.click("Clipboard");
        selectProperties();
        driver.expect("the text's keys", () -> driver.shows("Create 1 key"));

        driver.enter(
                "#import-file",
                Files.writeString(home.resolve("config.txt"), "store.mode=db").toString());
        driver.click("#dialog-action");
        selectProperties();
        driver.expect("the file's key", () -> driver.shows("Create 1 key"));
    }

    private void selectProperties() {
        driver.expect("the question", () -> driver.showsPartly("Cannot detect the format. Select"));
        ComboBox<?> formats = formats();
        int index = formats.getItems().stream().map(Object::toString).toList().indexOf("PROPERTIES");
        driver.robot().interact(() -> formats.getSelectionModel().select(index));
    }

    private ComboBox<?> formats() {
        return (ComboBox<?>) driver.usable("#import-format").orElseThrow();
    }

    private void openDirectory(ApiVersion api) {
        openPage(api);
        driver.reveal("/shop");
        driver.expect("the table", () -> driver.isUsable("#directory-table"));
        driver.choose(AppCommand.FOCUS_TREE);
    }

    private void paste(String text) {
        FxExtension.onFx(() -> Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text)));
        driver.press(KeyCode.SHORTCUT, KeyCode.V);
    }

    private static String clipboard() {
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }
}
