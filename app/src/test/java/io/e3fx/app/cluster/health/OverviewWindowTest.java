package io.e3fx.app.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.node.v3.Alarm;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OverviewWindowTest extends KitWindow {

    @Test
    void listsVotersAndLearners() {
        cluster = kit.cluster(3);
        TestMember learner = cluster.addLearner();
        connect();
        driver.open("overview");
        driver.expect("four rows", () -> column("Name").size() == 4);
        assertThat(column("Role")).containsExactly("Leader", "Follower", "Follower", "Learner");
        assertThat(column("Address")).endsWith(learner.endpoint().uri().toString());
        assertThat(column("Lag")).containsOnly("0");
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.robot()
                .interact(() -> driver.label("m1")
                        .fireEvent(new ContextMenuEvent(
                                ContextMenuEvent.CONTEXT_MENU_REQUESTED, 0, 0, 200, 200, false, null)));
        driver.click("#members-details");
        driver.expect("the peer URL", () -> driver.count("#members-peerUrls") == 1 && driver.shows("Member m1"));
        driver.tabTo("#members-table");
        driver.press(KeyCode.DOWN);
        learner.kill();
        driver.advance(Duration.ofSeconds(3));
        driver.expect("the selection is kept", () -> driver.shows("Member m2"));
        assertThat(column("Role").getLast()).startsWith("Learner \u00b7 ");
        assertThat(column("Database")).endsWith("\u2013");
    }

    @ParameterizedTest
    @EnumSource(ApiVersion.class)
    void showsEachMembersIndexesUntilItStopsResponding(ApiVersion api) {
        cluster = kit.cluster(3);
        openPage(api);
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        List<String> titles = List.of("Term", "Raft index", "Revision");
        titles.forEach(title -> assertThat(column(title)).hasSize(3).allMatch(text -> text.matches("\\d+")));
        assertThat(driver.count(".member-strip .member-chip")).isZero();
        assertThat(driver.texts()).noneMatch(text -> text.matches("Raft index \\d+"));

        cluster.member("m3").kill();
        driver.advance(Duration.ofSeconds(3));

        titles.forEach(title -> assertThat(column(title)).endsWith("\u2013").containsOnlyOnce("\u2013"));
        driver.open("keys");
        driver.expect("the members in the strip", () -> driver.count(".member-strip .member-chip") == 3);
    }

    @Test
    void marksAnUnreachableLeaderAndReportsMappedPortsOnce() {
        cluster = kit.cluster(3);
        cluster.changeLeader(cluster.member("m3"));
        cluster.members().forEach(member -> member.listenAt(kit.freeEndpoint()));
        open(ConnectionSettings.of(List.of(cluster.member("m1").endpoint())).with(ApiVersion.V3));
        driver.open("overview");
        driver.advance(Duration.ofSeconds(5));

        assertThat(column("Role")).containsExactly("Follower", "Not reachable", "Leader \u00b7 Not reachable");
        assertThat(driver.count("#findings .folding-row")).isOne();
        assertThat(driver.isUsable("Add addresses\u2026")).isTrue();
    }

    @Test
    void doesNotAskForAddressesThatWereEntered() {
        cluster = kit.cluster(3);
        cluster.members().forEach(member -> member.listenAt(kit.freeEndpoint()));
        ConnectionSettings access = ConnectionSettings.of(
                        cluster.members().stream().map(TestMember::endpoint).toList())
                .with(ApiVersion.V3)
                .withEnvironment(kit.environment());
        cluster.member("m1").kill();
        cluster.member("m2").kill();

        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.advance(Duration.ofSeconds(20));
        driver.open("overview");
        driver.advance(Duration.ofSeconds(20));

        String silent = cluster.member("m1").endpoint().authority() + ", "
                + cluster.member("m2").endpoint().authority();
        driver.click("Not reachable from here: m1, m2");
        assertThat(driver.texts())
                .contains("Not reachable from here: m1, m2")
                .doesNotContain("Add addresses\u2026", "Not checked: " + silent)
                .anyMatch(text -> text.startsWith("No member responds at " + silent + ". Start"));
    }

    @Test
    void doesNotMentionTheKeyspaceSwitchWhileItIsHidden() {
        cluster = kit.cluster(3);
        cluster.member("m2").kill();
        cluster.member("m3").kill();
        ConnectionSettings access = access(ApiVersion.V2);

        driver.robot().interact(() -> wiring.window().openRemote(access));
        driver.advance(Duration.ofSeconds(20));
        driver.open("overview");

        assertThat(driver.texts()).contains("Maintenance and membership changes need the v3 API.");
    }

    @Test
    void copiesTheVerdictTheFindingsAndAllMembers() {
        cluster = kit.cluster(3);
        connect();
        raiseAlarm();
        driver.open("overview");
        driver.click("#members-copyOverview");

        assertThat(FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString()))
                .startsWith(cluster.endpoints().getFirst().authority())
                .containsPattern(", cluster ID \\p{XDigit}+\nUnhealthy")
                .contains(
                        "- NOSPACE",
                        "m1: Leader",
                        "m3: Follower",
                        "ID: " + cluster.member("m2").id().text(),
                        "passed");
    }

    @Test
    void headerStaysInViewAndLostLeaderMovesNoColumn() {
        cluster = kit.cluster(5);
        cluster.changeLeader(cluster.member("m5"));
        connect();
        driver.open("overview");
        driver.advance(Duration.ofSeconds(3));
        TableView<?> table = driver.robot().lookup("#members-table").query();
        double roleWidth = FxExtension.onFx(table.getColumns().get(1)::getWidth);
        cluster.member("m5").listenAt(kit.freeEndpoint());
        cluster.member("m5").disconnectClients();
        driver.advance(Duration.ofSeconds(5));
        assertThat(column("Role").getLast()).startsWith("Leader \u00b7 Not re");
        assertThat(FxExtension.onFx(table.getColumns().get(1)::getWidth)).isEqualTo(roleWidth);

        ScrollPane scroll = driver.robot().lookup(".member-scroll").query();
        driver.robot().interact(() -> {
            scroll.setMaxHeight(scroll.getContent().getLayoutBounds().getHeight() - 50);
            driver.workspace().layout();
            scroll.setVvalue(0.5);
            driver.workspace().layout();
        });
        assertThat(top(table)).isLessThan(top(scroll) - 20);
        assertThat(top(table.lookup(".column-header-background"))).isCloseTo(top(scroll), within(2.0));
    }

    @Test
    void placeholderIsBelowTheHeader() {
        cluster = kit.cluster(1);
        cluster.member("m1").freeze();
        ConnectionSettings access = ConnectionSettings.of(cluster.endpoints()).with(ApiVersion.V3);
        driver.robot().interact(() -> wiring.window().openRemote(access.withEnvironment(kit.environment())));
        driver.open("overview");
        TableView<?> table = driver.robot().lookup("#members-table").query();
        assertThat(table.getItems()).isEmpty();
        assertThat(top(driver.robot().lookup("#members-none").query())).isGreaterThanOrEqualTo(top(table) + 30);
    }

    private static double top(Node node) {
        return FxExtension.onFx(() -> node.localToScene(0, 0).getY());
    }

    @Test
    void pollThatDiffersOnlyInLatencyChangesNoNode() {
        cluster = kit.cluster(3);
        connect();
        driver.open("overview");
        driver.advance(Duration.ofSeconds(4));
        List<Node> changed = new ArrayList<>();
        driver.robot().interact(() -> {
            driver.workspace().layout();
            for (String part : List.of(".overview-header", ".overview-body", ".member-strip")) {
                for (Node node : driver.workspace().lookup(part).lookupAll("*")) {
                    node.parentProperty().subscribe((_, _) -> changed.add(node));
                    node.visibleProperty().subscribe((_, _) -> changed.add(node));
                    node.boundsInParentProperty().subscribe((_, _) -> changed.add(node));
                    node.getStyleClass().subscribe(() -> changed.add(node));
                }
            }
        });

        cluster.traffic().setRoundTrip(Duration.ofMillis(7));
        driver.advance(Duration.ofSeconds(3));

        assertThat(FxExtension.onFx(() -> List.copyOf(changed))).isEmpty();
    }

    @Test
    void clearsNospaceAlarmUsingKeyboard() {
        connect();
        raiseAlarm();
        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.R);
        driver.expect("Cancel has the focus", () -> driver.hasFocus("#dialog-cancel"));
        driver.tabTo("#dialog-action");
        driver.press(KeyCode.SPACE);
        driver.expect("the result", () -> driver.showsPartly("NOSPACE was disarmed"));
    }

    @Test
    void disarmsAlarm() {
        connect();
        driver.open("overview");
        assertThat(usable()).containsExactly("RECLAIM", "COMPACT", "DEFRAGMENT", "SNAPSHOT");
        raiseAlarm();
        driver.maintain("DISARM");
        driver.expect("Cancel has the focus", () -> driver.hasFocus("#dialog-cancel"));
        driver.click("#dialog-action");
        driver.expect("the result", () -> driver.shows("Alarms disarmed."));
        assertThat(cluster.http("POST", "/v3/maintenance/alarm", "{}")).doesNotContain("NOSPACE");
    }

    @Test
    void stoppedVoterDisablesReclaimSpaceButNotMoveLeader() {
        cluster = kit.cluster(3);
        cluster.member("m2").kill();
        connect();
        driver.open("overview");
        driver.maintain("RECLAIM");
        driver.expect(
                "the reason", () -> driver.showsPartly("Not available: m2") && !driver.isUsable("#dialog-action"));
        driver.click("#dialog-cancel");
        driver.maintain("MOVE_LEADER");
        driver.click("#dialog-action");
        driver.expect("the result", () -> driver.shows("m3 is now the leader."));
    }

    @Test
    void readOnlyConnectionCanOnlySaveASnapshot() {
        cluster = kit.cluster(3);
        open(access(ApiVersion.V3).with(WriteCaution.READ_ONLY));
        driver.open("overview");
        raiseAlarm();
        assertThat(usable()).containsExactly("SNAPSHOT");
        driver.click("#menu-m2");
        assertThat(List.of("Defragment\u2026", "Make leader\u2026"))
                .allMatch(driver::shows)
                .noneMatch(driver::isUsable);
    }

    @Test
    void memberMenuMaintainsOnlyItsMember() {
        showThreeMembers();
        driver.click("#menu-m3");
        driver.click("#make-leader-m3");
        driver.click("#dialog-action");
        driver.expect("the result", () -> driver.shows("Transfer leadership") && driver.shows("m3 is now the leader."));
        driver.advance(Duration.ofSeconds(3));

        driver.click("#menu-m2");
        driver.click("#defragment-m2");
        driver.expect("Cancel has the focus", () -> driver.hasFocus("#dialog-cancel"));
        driver.click("#dialog-action");
        driver.expect("the result", () -> driver.shows("Defragment m2") && driver.showsPartly("m2: "));
        assertThat(List.of("m1: ", "m3: ")).noneMatch(driver::showsPartly);

        driver.click("#maintenance-dismiss");
        driver.expect("no result", () -> !driver.shows("Defragment m2") && driver.hasFocus("#maintenance-title"));
    }

    @Test
    void defragmentsNothingIfTheMemberFailsDuringTheConfirmation() {
        showThreeMembers();
        driver.click("#menu-m2");
        driver.click("#defragment-m2");
        cluster.member("m2").kill();
        driver.advance(Duration.ofSeconds(3));
        driver.click("#dialog-action");
        driver.expect("the reason", () -> driver.showsPartly("Nothing was done. Not available: m2"));
    }

    @Test
    void onlyTheUserSelectsARow() {
        TableView<Object> table = showThreeMembers();
        driver.robot().interact(table::requestFocus);
        assertThat(table.getSelectionModel().getSelectedIndex()).isNegative();
        assertThat(table.getFocusModel().getFocusedIndex()).isNegative();

        driver.press(KeyCode.DOWN);

        assertThat(table.getSelectionModel().getSelectedIndex()).isZero();
        assertThat(driver.robot().lookup("#menu-m1").query().getParent().getPseudoClassStates())
                .contains(PseudoClass.getPseudoClass("selected"));
    }

    @Test
    void zoomHidesWholeColumns() {
        TableView<Object> table = showThreeMembers();
        driver.robot().interact(() -> wiring.window().window().setWidth(1600));
        driver.advance(Duration.ofSeconds(2));
        assertThat(table.getVisibleLeafColumns())
                .extracting(TableColumn::getText)
                .contains("Version", "ID");

        driver.robot().interact(() -> wiring.window().window().setWidth(1000));
        for (int step = 0; step < 3; step++) {
            driver.press(KeyCode.SHORTCUT, KeyCode.EQUALS);
            driver.advance(Duration.ofSeconds(2));
            assertThat(FxExtension.onFx(() -> table.lookupAll(".table-cell").stream()
                            .flatMap(cell -> LayoutCheck.cut((Labeled) cell).stream())
                            .toList()))
                    .isEmpty();
        }
        assertThat(table.getVisibleLeafColumns())
                .hasSizeLessThan(table.getColumns().size());
        driver.press(KeyCode.SHORTCUT, KeyCode.DIGIT0);
    }

    private TableView<Object> showThreeMembers() {
        cluster = kit.cluster(3);
        connect();
        driver.open("overview");
        driver.advance(Duration.ofSeconds(2));
        return driver.robot().lookup("#members-table").query();
    }

    @Test
    void newAlarmClearsMessageAboutDisarmedAlarm() {
        connect();
        driver.open("overview");
        raiseAlarm();
        driver.maintain("RECLAIM");
        driver.click("#dialog-action");
        driver.advance(Duration.ofSeconds(2));
        driver.expect(
                "the dated result",
                () -> driver.showsPartly("NOSPACE was disarmed") && driver.count("#maintenance-finished") == 1);

        raiseAlarm();

        driver.expect("no result", () -> !driver.showsPartly("NOSPACE was disarmed"));
    }

    @ParameterizedTest
    @CsvSource({"overview, #maintenance-title, 3", "access, #accounts-ADD_USER, 1", "storage, #storage-scan, 1"})
    void disablesPageActionDuringOutageAndReenablesItAfterwards(String page, String button, int size) {
        cluster = kit.cluster(size);
        connect();
        driver.open(page);
        BooleanSupplier isEnabled =
                () -> page.equals("overview") ? driver.canMaintain("RECLAIM") : driver.isUsable(button);
        driver.expect("enabled", isEnabled::getAsBoolean);
        List<TestMember> majority =
                Stream.of("m1", "m2").limit(size).map(cluster::member).toList();

        majority.forEach(TestMember::kill);
        driver.advance(Duration.ofSeconds(15));
        driver.expect("disabled", () -> driver.count(button) == 1 && !isEnabled.getAsBoolean());

        majority.forEach(TestMember::start);
        driver.advance(Duration.ofSeconds(15));
        driver.expect("enabled again", isEnabled::getAsBoolean);
    }

    private void raiseAlarm() {
        cluster.raiseAlarm(cluster.member("m1"), Alarm.Kind.NOSPACE);
        driver.advance(Duration.ofSeconds(1));
    }

    private List<String> usable() {
        return Stream.of("RECLAIM", "COMPACT", "DEFRAGMENT", "SNAPSHOT", "MOVE_LEADER", "DISARM")
                .filter(action -> driver.canMaintain(action) || driver.isUsable("#maintenance-" + action))
                .toList();
    }

    private List<String> column(String title) {
        return FxExtension.onFx(() -> {
            TableView<Object> table = driver.robot().lookup("#members-table").query();
            var column = table.getColumns().stream()
                    .filter(each -> each.getText().equals(title))
                    .findFirst()
                    .orElseThrow();
            return table.getItems().stream()
                    .map(row -> String.valueOf(column.getCellData(row)))
                    .toList();
        });
    }
}
