package io.e3fx.app.everyday;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Hand;
import io.e3fx.client.ApiVersion;
import java.time.Duration;
import java.util.List;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Everyday tasks that involve several keys or versions: comparing them, saving them, and seeing their order. */
class TwoAtOnceTasksTest extends EditorWindow {

    @Test
    void comparesTwoKeysAndTwoOldVersions() {
        put("/db/blue", "navy");
        put("/db/green", "olive");
        connect();
        clickIn("#key-tree", "/db");
        clickIn("#directory-table", "blue");
        assertThat(driver.isUsable("#directory-compare")).isFalse();
        driver.press(KeyCode.SHIFT, KeyCode.DOWN);
        driver.click("#directory-compare");
        driver.expect("the diff", () -> driver.shows("navy → olive"));
        driver.click("Swap sides");
        driver.expect("the reverse", () -> driver.shows("olive → navy") && driver.showsPartly("+ /db/blue"));
        assertFits();
        driver.click("#dialog-cancel");

        List.of("sky", "teal", "azure").forEach(value -> put("/db/blue", value));
        focusKey("/db/blue");
        driver.choose(AppCommand.HISTORY);
        driver.expect("a time", () -> driver.showsPartly("Revision 5 (seen "));
        driver.press(KeyCode.DOWN);
        shortcutClick("Revision 2: created");
        driver.expect("the diff", () -> driver.shows("From revision 2 to revision 5") && driver.shows("navy → teal"));
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        assertFits();

        shortcutClick("Revision 2: created");
        driver.click("#dialog-action");
        driver.expect("the version that stayed selected", () -> get("/db/blue").equals("teal"));
    }

    @Test
    void comparesDirectoriesInTheShownKeyspace() {
        put("/blue/colour", "navy");
        put("/green/colour", "olive");
        connect();
        driver.switchTo(ApiVersion.V2);
        assertThat(driver.workspace()
                        .commands()
                        .offeredProperty(AppCommand.SAVE_ALL)
                        .get())
                .isFalse();
        driver.switchTo(ApiVersion.V3);
        clickIn("#key-tree", "/blue");
        driver.choose(AppCommand.COMPARE_WITH);
        driver.enter("#compare-directory", "/red");
        driver.press(KeyCode.ENTER);
        driver.expect("the keyspace", () -> driver.showsPartly("Only its v3 keyspace was read."));
        driver.click("#dialog-cancel");

        shortcutClick("/green");
        driver.choose(AppCommand.COMPARE_SELECTED);
        driver.expect("the difference", () -> driver.showsPartly("navy → olive"));
    }

    @Test
    void changesHostAndPasswordInOneRevisionAndUndoesThat() {
        long lease = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/db/host", "db", lease);
        put("/db/password", "pw");
        connect();
        append("/db/password", "2");
        append("/db/host", "2");
        long revision = cluster.revision();
        driver.openDetails();
        driver.click("#tool-drafts");
        driver.click("#drafts-save-all");
        driver.expect("both changes", () -> driver.shows("db → db2") && driver.shows("pw → pw2"));
        assertFits();
        driver.press(KeyCode.ENTER);

        driver.expect("the result", () -> driver.showsToast("Saved 2 keys") && driver.showsPartly("(seen "));
        assertThat(List.of(get("/db/host"), get("/db/password"))).containsExactly("db2", "pw2");
        assertThat(cluster.revision()).isEqualTo(revision + 1);
        assertThat(cluster.entry("/db/host").orElseThrow().lease()).isEqualTo(lease);
        assertThat(driver.workspace().editor().draftKeys()).isEmpty();

        driver.click("#toast-action");
        driver.expect(
                "the old values",
                () -> get("/db/host").equals("db") && get("/db/password").equals("pw"));
        assertThat(cluster.revision()).isEqualTo(revision + 2);
        assertThat(cluster.entry("/db/host").orElseThrow().lease()).isEqualTo(lease);
    }

    @Test
    void saveAllAsksOnceOnProduction() {
        put("/db/host", "db");
        put("/db/password", "pw");
        connect();
        run(AppCommand.PRODUCTION);
        append("/db/host", "2");
        append("/db/password", "2");
        driver.choose(AppCommand.SAVE_ALL);
        driver.expect("the line", () -> driver.isUsable("#production-line"));
        assertFits();
        driver.click("#dialog-action");
        assertThat(get("/db/host")).isEqualTo("db");

        driver.type("production\n");

        driver.expect(
                "both values",
                () -> get("/db/host").equals("db2") && get("/db/password").equals("pw2"));
        assertThat(driver.dialogs()).isEmpty();
    }

    @Test
    void saveAllWarnsOfABrokenDraftAndNamesAChangedKey() {
        put("/db/host", "{}");
        put("/db/password", "pw");
        connect();
        append("/db/host", ",");
        append("/db/password", "2");
        driver.choose(AppCommand.SAVE_ALL);
        driver.expect("the warning", () -> driver.shows("The draft of /db/host is not valid JSON."));
        driver.press(KeyCode.ENTER);
        put("/db/password", "theirs");

        driver.expect("the reason", () -> driver.showsPartly("cannot be saved yet. /db/password has changed"));
        assertThat(driver.shows("Save anyway")).isTrue();
        assertThat(driver.isUsable("#dialog-action")).isFalse();
        assertThat(get("/db/host")).isEqualTo("{}");
        assertThat(driver.workspace().editor().draftKeys()).hasSize(2);
    }

    @Test
    void numbersTheKeysOfALockByCreateRevision() {
        long waiting = cluster.grantLease(Duration.ofHours(1));
        long first = cluster.grantLease(Duration.ofHours(1));
        cluster.put("/lock/1002", "", first);
        cluster.put("/lock/1001", "", waiting);
        cluster.put("/lock/1002", "proclaimed", first);
        put("/lock", "outside the prefix");
        connect();
        clickIn("#key-tree", "/lock");
        driver.expect("the order", () -> driver.shows("#2") && driver.showsPartly("the first one (1002)"));
        assertFits();

        cluster.expireLease(first);
        driver.expect("the next", () -> !driver.shows("#2") && driver.showsPartly("the first one (1001)"));

        cluster.put("/lock/abc", "", waiting);
        driver.expect("no order", () -> !driver.shows("#1") && !driver.showsPartly("the first one"));
    }

    @Test
    void activityLeadsToTheChanges() {
        put("/db/host", "old");
        connect();
        put("/db/host", "new");
        driver.click("#page-activity");
        driver.click("#activity-events");
        driver.expect("the change", () -> driver.isUsable("#events-table") && driver.shows("old → new"));

        driver.click("#page-activity");
        driver.click("#activity-start");
        put("/jobs/a", "1");
        driver.advance(Duration.ofSeconds(1));
        driver.click("/jobs/");
        driver.expect("only its change", () -> driver.shows("/jobs/a") && !driver.shows("old → new"));
    }

    private void append(String key, String text) {
        focusKey(key);
        driver.click("#value");
        driver.press(KeyCode.SHORTCUT, KeyCode.END);
        driver.type(text);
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

    private void shortcutClick(String text) {
        Point2D place = FxExtension.onFx(() -> driver.label(text).localToScreen(5, 5));
        driver.robot().interact(() -> Hand.approach(place));
        Hand hand = FxExtension.onFx(() -> Hand.press(place, true));
        driver.settle();
        driver.robot().interact(hand::release);
    }

    private static void assertFits() {
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
    }
}
