package io.e3fx.app.shell.workspace;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitWindow;
import io.e3fx.app.cluster.clients.ClientsTool;
import io.e3fx.app.cluster.health.MemberComparisonTool;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;

class WorkingSpaceWindowTest extends KitWindow {

    @Test
    void leavesSpaceToWorkAndOffersOnlyWhatApplies() {
        cluster = kit.cluster(1);
        for (int i = 0; i < 10; i++) {
            put("/app/key", "value " + i);
        }
        connect();
        driver.robot().interact(() -> {
            Window window = driver.workspace().getScene().getWindow();
            window.setWidth(1366);
            window.setHeight(740);
        });
        driver.reveal("/app/key");
        driver.click("#details-toggle");
        driver.expect("the details", () -> driver.count(".details-properties") == 1);

        driver.choose(EventsTool.OPEN);
        driver.expect("six whole rows", () -> {
            Node rows = driver.robot().lookup("#events-table .virtual-flow").query();
            return rows.getLayoutBounds().getHeight()
                    >= 6
                            * driver.robot()
                                    .lookup("#events-table")
                                    .queryTableView()
                                    .getFixedCellSize();
        });

        Region events = driver.robot().lookup("#events-table").query();
        assertThat(events.getWidth())
                .as("no space for a diff until an event is selected")
                .isGreaterThan(1_100);

        CommandTable commands = driver.workspace().commands();
        assertThat(commands.offeredProperty(AppCommand.NEW_IN_ORDER).get()).isFalse();
        assertThat(commands.offeredProperty(MemberComparisonTool.OPEN).get()).isFalse();
        assertThat(commands.offeredProperty(ClientsTool.OPEN).get()).isTrue();

        Node total = driver.robot().lookup("#key-total").query();

        driver.expect(
                "space for the mark of an outdated count",
                () -> total.getParent().getChildrenUnmodifiable().getFirst() instanceof Label reserved
                        && reserved.getText().startsWith("≈")
                        && total.getLayoutBounds().getWidth() == reserved.getWidth());

        driver.open("overview");
        driver.expect("maintenance", () -> driver.canMaintain("DEFRAGMENT"));
        assertThat(driver.canMaintain("CHECK")).isFalse();
    }

    @Test
    void ttlBadgeGivesWayBeforeTheNameAtEveryWidth() {
        cluster.put("/orders/a:80", "up", cluster.grantLease(Duration.ofMinutes(5)));
        connect();
        driver.reveal("/orders/a:80");
        driver.expect("the badge", () -> driver.count(".key-cell .ttl") == 1);
        Node badge = driver.robot().lookup(".key-cell .ttl").query();
        Region row = (Region) badge.getParent();
        Label name = (Label) row.lookup(".key-name");

        driver.robot().interact(() -> {
            assertThat(badge.isVisible()).isTrue();
            for (double width = row.getWidth(); badge.isVisible(); width--) {
                assertThat(name.getWidth()).isGreaterThanOrEqualTo(name.prefWidth(-1));
                row.resize(width, row.getHeight());
                row.layout();
            }
        });
    }

    @Test
    void tabOfADirectoryThatWasOpenedByItsPathHasTheDirectoryIcon() {
        put("/app/config/db/host", "1");
        put("/other", "1");
        connect();

        driver.reveal("/app/config/db");

        driver.expect("the icon", () -> driver.count(".key-tab .icon-directory") == 1);
    }

    @Test
    void notifiesOfAChangeDuringAnOutageWithACompaction() {
        put("/app/key", "1");
        connect();
        driver.reveal("/app/key");
        put("/app/key", "2");
        driver.advance(Duration.ofSeconds(1));
        driver.choose(EventsTool.WATCH);
        driver.advance(Duration.ofSeconds(2));

        cluster.members().forEach(TestMember::kill);
        driver.advance(Duration.ofSeconds(2));
        cluster.members().forEach(TestMember::start);
        cluster.delete("/app/key");
        cluster.put("/other", "1");
        cluster.put("/other", "2");
        cluster.compact(cluster.revision());
        driver.advance(Duration.ofSeconds(15));

        driver.expect("the notice", () -> driver.shows("/app/key changed while notifications were interrupted."));
        driver.open("events");
        driver.expect("the gap", () -> driver.showsPartly("Changes up to revision 6 may be missing"));
    }
}
