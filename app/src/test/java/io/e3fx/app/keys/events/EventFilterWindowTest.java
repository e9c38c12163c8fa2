package io.e3fx.app.keys.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.SentRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** The revision numbers rely on a new cluster starting at revision 1. */
class EventFilterWindowTest extends KitWindow {
    private static final String TRAVEL = "Time travel to before this change";

    @Test
    void seesWhatChangedAtALoggedRevisionAndReturnsToTheStateBeforeIt() {
        put("/shop/limit", "20");
        writeUpTo(56);
        put("/shop/limit", "0");
        put("/other/57", "later");
        connect();
        driver.open("events");

        filter("57");
        assertThat(rows()).containsExactly("57 CHANGED /shop/limit", "58 CREATED /other/57");
        assertThat(driver.shows("Events at revision 57, then names with 57")).isTrue();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        openMenu("Changed");
        driver.robot().clickOn(TRAVEL);
        driver.expect(
                "the old value", () -> shownRevision() == 56 && driver.value().equals("20"));
        driver.click("#revision-restore");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(1));

        assertThat(get("/shop/limit")).isEqualTo("20");
        assertThat(get("/other/57")).isEqualTo("later");
    }

    @Test
    void headerIsOneLineAtHalfTheScreensWidth() {
        put("/a", "1");
        connect();
        driver.open("events");
        double oneLine = headerHeight();

        driver.robot().interact(() -> wiring.window().window().setWidth(683));
        driver.advance(Duration.ofSeconds(1));

        assertThat(headerHeight()).isEqualTo(oneLine);
    }

    private double headerHeight() {
        return FxExtension.onFx(() -> driver.usable("#events-filter")
                .orElseThrow()
                .getParent()
                .getLayoutBounds()
                .getHeight());
    }

    @Test
    void menuOpensByKeyboardAndKeepsItsEventWhileNewOnesArrive() {
        put("/a/x", "1");
        put("/a/y", "1");
        cluster.deletePrefix("/a/");
        connect();
        driver.open("events");
        filter("/A/X");
        assertThat(rows()).containsExactly("4 DELETED /a/x", "2 CREATED /a/x");
        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.SHIFT, KeyCode.F10);
        put("/a/x", "again");
        driver.advance(Duration.ofSeconds(1));
        driver.robot().clickOn(TRAVEL);

        driver.expect("before the delete", () -> shownRevision() == 3);
        driver.expect(
                "the directory of all deleted keys",
                () -> driver.workspace()
                        .keys()
                        .selectedProperty()
                        .get()
                        .orElseThrow()
                        .text()
                        .equals("/a"));
    }

    @Test
    void findsARevisionAndAPathThatAreOlderThanTheList() {
        put("/rare", "1");
        writeUpTo(EventRing.MAX_EVENTS + 100);
        connect();
        driver.reveal("/noise");
        driver.choose(EventsTool.OPEN);
        filter("2");
        assertThat(rows()).as("outside the followed key too").containsExactly("2 CREATED /rare");

        driver.reveal("/");
        driver.click("#events-selected");
        driver.advance(Duration.ofSeconds(1));
        put("/noise", "pushes the oldest event out");
        filter("rare");
        assertThat(rows()).isEmpty();
        assertThat(driver.shows("Only the latest events were searched.")).isTrue();
        driver.click("#events-further");
        put("/rare", "2");
        driver.expect("both", () -> rows().equals(List.of("1102 CHANGED /rare", "2 CREATED /rare")));
        filter("");
        assertThat(rows()).hasSize(EventRing.MAX_EVENTS);
    }

    @Test
    void saysWhyARevisionHasNoEvents() {
        put("/team/a", "1");
        put("/team/a", "2");
        put("/secret", "1");
        put("/team/a", "3");
        cluster.compact(3);
        Credentials team = cluster.addUser("team", "/team/");
        cluster.enableAuth();
        open(access(ApiVersion.V3).withCredentials(team, Accounts.UNKNOWN));
        driver.open("events");

        filter("2");
        assertThat(driver.shows("The changes of revision 2 have been compacted."))
                .isTrue();
        filter("4");
        assertThat(driver.shows("Revision 4 changed no key that you can read.")).isTrue();
        filter("5");
        assertThat(rows()).containsExactly("5 CHANGED /team/a");
        filter("6");
        assertThat(driver.shows("Revision 6 does not exist yet; the newest is 5."))
                .isTrue();
        put("/team/b", "1");
        driver.expect("the event", () -> rows().size() == 1 && !driver.showsPartly("does not exist yet"));
    }

    @Test
    void namesWithTheNumberDoNotHideWhyARevisionHasNoEvents() {
        put("/jobs/57", "1");
        connect();
        driver.open("events");

        filter("57");

        assertThat(rows()).containsExactly("2 CREATED /jobs/57");
        assertThat(driver.shows("Revision 57 does not exist yet; the newest is 2."))
                .isTrue();
    }

    @Test
    void eventOfAKeyWithKeysBelowItLeadsToThatKey() {
        put("/shop/limit", "20");
        put("/shop", "old");
        connect();
        driver.open("events");
        put("/shop", "new");
        filter("4");
        Optional<TreePath> key = Optional.of(TreePath.of("/shop").asOwnKey());

        driver.press(KeyCode.DOWN);
        driver.press(KeyCode.ENTER);
        driver.expect("the key", () -> selected().equals(key) && driver.value().equals("new"));

        openMenu("Changed");
        driver.robot().clickOn(TRAVEL);
        driver.expect("the past", () -> shownRevision() == 3);
        driver.expect(
                "the old value", () -> selected().equals(key) && driver.value().equals("old"));
    }

    private Optional<TreePath> selected() {
        return driver.workspace().keys().selectedProperty().get();
    }

    @Test
    void readsADistantRevisionOnlyOnRequest() {
        put("/rare", "1");
        writeUpTo(10_002);
        connect();
        driver.open("events");
        driver.advance(Duration.ofSeconds(2));
        var _ = cluster.traffic().takeRequests();

        filter("2");
        assertThat(driver.shows("To list revision 2, etcd must scan 10,000 later ones."))
                .isTrue();
        assertThat(cluster.traffic().takeRequests()).noneMatch(SentRequest.named("Watch"));
        driver.click("#events-further");
        driver.expect("the event", () -> rows().equals(List.of("2 CREATED /rare")));
    }

    @Test
    void filtersV2EventsByIndexAndOffersNoTimeTravel() {
        cluster.putV2("/old", "1");
        openPage(ApiVersion.V2);
        driver.open("events");
        cluster.putV2("/a", "1");
        cluster.putV2("/b", "1");
        driver.expect("both", () -> rows().size() == 2);
        String first = rows().getLast();

        filter(first.substring(0, first.indexOf(' ')));
        assertThat(rows()).containsExactly(first);
        openMenu("Created");
        assertThat(driver.shows(TRAVEL)).isFalse();
        filter("old");
        assertThat(rows()).isEmpty();
        assertThat(driver.showsPartly("The v2 API does not provide earlier events."))
                .isTrue();
    }

    @Test
    void timeTravelNamesWhatChangedAtItsRevisionAndLinksToItsEvents() {
        put("/rare", "1");
        for (int i = 0; i < 5; i++) {
            put("/jobs/" + i, "");
        }
        cluster.deletePrefix("/jobs/");
        writeUpTo(3_000);
        connect();
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.expect("the newest", () -> driver.shows("Revision 3,000 changed /noise"));

        travelTo("8");
        assertThat(driver.shows("Show what revision 8 changed"))
                .as("too old to read unasked")
                .isTrue();
        driver.click("#revision-changes");
        driver.advance(Duration.ofSeconds(1));
        assertThat(rows()).hasSize(5).allMatch(row -> row.startsWith("8 DELETED /jobs/"));

        driver.click("#revision-further");
        driver.advance(Duration.ofSeconds(3));
        assertThat(driver.shows("Revision 8 deleted 5 keys in /jobs")).isTrue();

        driver.click("#revision-leave");
        cluster.compact(5);
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.advance(Duration.ofSeconds(1));
        travelTo("5");
        assertThat(driver.shows("The changes of revision 5 have been compacted."))
                .isTrue();
    }

    /** The headless robot does not turn a right click into a request for the menu. */
    private void openMenu(String cell) {
        driver.robot().rightClickOn(driver.label(cell));
        driver.robot()
                .interact(() -> driver.usable("#events-table")
                        .orElseThrow()
                        .fireEvent(new ContextMenuEvent(
                                ContextMenuEvent.CONTEXT_MENU_REQUESTED, 0, 0, 200, 200, false, null)));
    }

    private void travelTo(String revision) {
        driver.enter("#revision", revision);
        driver.press(KeyCode.ENTER);
        driver.advance(Duration.ofSeconds(3));
    }

    private void writeUpTo(long revision) {
        while (cluster.revision() < revision) {
            put("/noise", "");
        }
    }

    private void filter(String text) {
        driver.click("#events-filter");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.press(KeyCode.BACK_SPACE);
        driver.type(text);
        driver.advance(Duration.ofSeconds(3));
    }

    private long shownRevision() {
        return driver.workspace().cluster().source() instanceof KeySource.Past past ? past.revision() : 0;
    }

    private List<String> rows() {
        return FxExtension.onFx(
                () -> driver.robot().lookup("#events-table").<ObservedEvent>queryTableView().getItems().stream()
                        .map(seen -> seen.event().revision() + " " + seen.kind() + " "
                                + seen.event().node().path())
                        .toList());
    }
}
