package io.e3fx.app.connect;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.MemberFlags;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;

/** Tests finding and opening connections on Home. */
class HomeConnectionsTest extends KitWindow {

    @Test
    void savesTheStagingTwinAndFindsEachAmongTwenty() throws Throwable {
        TestCluster staging = kit.cluster();
        staging.put("/staging", "1");
        put("/production", "1");
        startWith(orders("'kind':'production'") + "," + others(18));

        driver.click(".home-entry.home-row .menu-button");
        driver.click("Duplicate");
        driver.enter(".dialog-pane #address", staging.url());
        driver.enter("#connection-name", "eu-orders");
        driver.tabTo("#connection-kind");
        driver.press(KeyCode.UP);
        driver.click("#connection-save");
        driver.expect("twenty rows", () -> driver.count(".home-entry.home-row") == 20);

        find("orders test");
        driver.expect("staging", () -> driver.isInTree("/staging"));
        find("orders");
        driver.expect("production", () -> driver.isInTree("/production"));
    }

    @Test
    void sortsNumbersInNamesAndGroupsByValue() throws Throwable {
        startWith(Stream.of("team10:", "Team3:", "team2:", "b:eu10", "a:eu10", "c:eu9")
                .map(each -> "{'name':'%s','group':'%s','addresses':'127.0.0.1:1'}"
                        .formatted((Object[]) each.split(":", -1)))
                .collect(joining(",")));

        assertThat(driver.texts()).containsSubsequence("team2", "Team3", "team10", "eu9", "c", "eu10", "a", "b");
    }

    @Test
    void clickOnTheNameOpensTheConnection() throws Throwable {
        startWith(orders("'kind':'test'"));

        driver.click("orders");

        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void emptyHomeOffersTheDefaultPortAndSendsNothingBeforeTheClick() throws Throwable {
        assertThat(driver.isUsable("#connect-to-port")).isFalse();
        restart(() -> cluster.members().getFirst().listenAt(Endpoint.parse("http://127.0.0.1:2379")));
        driver.advance(Duration.ofSeconds(30));
        assertThat(cluster.traffic().takeRequests()).isEmpty();

        driver.click("Connect to 127.0.0.1:2379");
        driver.requireLive(ApiVersion.V3);

        driver.click("Home");
        driver.expect("the recent address, with its health", () -> driver.showsPartly("Healthy"));
        assertThat(driver.isUsable("#connect-to-port")).isFalse();
    }

    @Test
    void rowHasTheHealthOfItsTabAndContactsNothingWithoutOne() throws Throwable {
        cluster = kit.cluster(3, MemberFlags.DEFAULT.withoutV2().withQuotaBytes(1_000_000));
        put("/half", "x".repeat(505_000));
        startWith(orders("'kind':'test'"));
        driver.click("#connection-orders");
        driver.requireLive(ApiVersion.V3);
        driver.click("Home");
        expectHealth("Healthy \u00b7 50% full", "");

        put("/more", "x".repeat(370_000));
        expectHealth("87% full", "87% full");
        assertThat(cutTexts(driver.robot().lookup(".welcome").query(), 680)).isEmpty();

        cluster.members().getLast().isolate();
        expectHealth("Member isolated \u00b7 87% full", "Member isolated");

        cluster.members().forEach(TestMember::kill);
        expectHealth("Disconnected", "Disconnected");

        ConnectionScreen main =
                new ConnectionScreen(driver.robot(), wiring.window().window());
        main.close(main.tabs().getFirst());
        cluster.members().forEach(TestMember::start);
        driver.settle();
        var _ = cluster.traffic().takeRequests();
        expectHealth("", "");
        assertThat(cluster.traffic().takeRequests()).isEmpty();
    }

    private void expectHealth(String ofRow, String ofTab) {
        driver.advance(Duration.ofSeconds(45));
        assertThat(Stream.of(".home-health", ".tab-problem")
                        .map(query -> driver.usable(query)
                                .map(label -> ((Labeled) label).getText())
                                .orElse("")))
                .containsExactly(ofRow, ofTab);
    }

    @Test
    void tenConnectionsFitAndNoTextIsCut() throws Throwable {
        startWith(others(10));
        Node page = driver.robot().lookup(".welcome").query();
        Node last =
                driver.robot().lookup("#connection-prod-apisix-cn-shanghai-09").query();

        assertThat(cutTexts(page, 1366)).isEmpty();
        driver.expect(
                "Start in a row", () -> driver.isUsable("#start-local") && !driver.shows("Start a local cluster"));
        driver.expect(
                "the last row",
                () -> page.localToScene(page.getLayoutBounds()).contains(last.localToScene(last.getLayoutBounds())));
        assertThat(cutTexts(page, 680)).isEmpty();
    }

    @Test
    void opensOnceAndCanBeCancelled() throws Throwable {
        startWith(orders("'kind':'test'"));
        Hold hold = cluster.traffic().holdNextResponse(_ -> true);
        driver.tabTo("#connection-orders");
        driver.press(KeyCode.SPACE);
        driver.press(KeyCode.SPACE);
        driver.expect("only the held attempt", () -> driver.shows("Connecting\u2026") && !driver.hasWorkspace());

        driver.click(".cancel-opening");
        assertCancelled(hold);

        driver.press(KeyCode.SPACE);
        driver.expect("live", () -> driver.shows("Live"));
    }

    @Test
    void productionBadgeStaysWhileConnecting() throws Throwable {
        startWith(orders("'kind':'production'"));
        assertThat(cutTexts(driver.robot().lookup(".welcome").query(), 680)).isEmpty();
        Hold hold = cluster.traffic().holdNextResponse(_ -> true);

        driver.click("#connection-orders");

        driver.expect("both", () -> driver.shows("Connecting\u2026") && driver.shows("Production"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click(".cancel-opening");
        assertCancelled(hold);
    }

    @Test
    void deletingAConnectionCancelsItsAttempt() throws Throwable {
        startWith(orders("'kind':'test'"));
        Hold hold = cluster.traffic().holdNextResponse(_ -> true);
        driver.click("#connection-orders");

        driver.click(".home-entry.home-row .menu-button");
        driver.click("Delete");

        assertCancelled(hold);
    }

    @Test
    void typedAddressCanBeCancelled() {
        Hold hold = cluster.traffic().holdNextResponse(_ -> true);
        driver.enter("#address", cluster.url());
        driver.press(KeyCode.ENTER);

        driver.click("#cancel-connect");

        assertCancelled(hold);
    }

    @Test
    void passwordPromptNamesTheConnectionAndOffersTheKeychain() throws Throwable {
        Credentials team = cluster.addUser("team", "/team/");
        cluster.enableAuth();
        startWith(orders("'user':'team'"));

        driver.click("#connection-orders");
        driver.expect(
                "the prompt", () -> driver.shows("Password for orders") && driver.isUsable("#connection-keychain"));
        driver.press(KeyCode.ESCAPE);
        find("orders");
        driver.enter("#ask-password", team.password());
        driver.press(KeyCode.ENTER);
        driver.expect("live", () -> driver.shows("Live"));

        driver.click("Home");
        driver.click("#connection-orders");
        driver.expect(
                "the tab, without a prompt", () -> driver.shows("Live") && !driver.isUsable("#connection-orders"));
        assertThat(driver.dialogs()).isEmpty();
    }

    @Test
    void emptyPasswordOpensClusterWithoutAuthentication() throws Throwable {
        startWith(orders("'user':'team'"));

        driver.click("#connection-orders");
        driver.expect("the prompt", () -> driver.isUsable("#ask-password"));
        driver.press(KeyCode.ENTER);

        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void passwordPromptReportsThatAnEmptyPasswordWasRejected() throws Throwable {
        cluster.addUser("team", "/team/");
        cluster.enableAuth();
        startWith(orders("'user':'team'"));

        driver.click("#connection-orders");
        driver.expect("the prompt", () -> driver.isUsable("#ask-password"));
        driver.press(KeyCode.ENTER);

        String rejected = Texts.load().get("accounts.SIGN_IN.rejected", "team");
        driver.expect("the reason", () -> driver.shows(rejected) && driver.isUsable("#ask-password"));
        driver.press(KeyCode.ESCAPE);
    }

    @Test
    void mistypedPasswordKeepsTheChoiceToRememberIt() throws Throwable {
        cluster.addUser("team", "/team/");
        cluster.enableAuth();
        startWith(orders("'user':'team'"));

        driver.click("#connection-orders");
        driver.enter("#ask-password", "typo");
        driver.click("#connection-keychain");
        driver.click("#dialog-action");

        String rejected = Texts.load().get("accounts.SIGN_IN.rejected", "team");
        driver.expect(
                "the prompt again",
                () -> driver.shows(rejected)
                        && driver.isUsable("#connection-keychain:selected")
                        && !driver.hasWorkspace());
        driver.press(KeyCode.ESCAPE);
    }

    private void assertCancelled(Hold hold) {
        hold.release();
        driver.expect("no progress and no tab", () -> !driver.shows("Connecting\u2026") && !driver.hasWorkspace());
        assertThat(driver.dialogs()).isEmpty();
    }

    private List<String> cutTexts(Node page, int width) {
        driver.robot().interact(() -> {
            page.getScene().getWindow().setWidth(width);
            page.getScene().getWindow().setHeight(768);
        });
        driver.expect("the new width", () -> page.getLayoutBounds().getWidth() == width);
        return FxExtension.onFx(() -> page.lookupAll(".home-name > .label, .home-address, .home-health").stream()
                .flatMap(text -> LayoutCheck.cut((Labeled) text).stream())
                .toList());
    }

    private void find(String words) {
        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.P);
        driver.type(words);
        driver.press(KeyCode.ENTER);
    }

    private String orders(String field) {
        return "{'name':'orders','addresses':'%s',%s}".formatted(cluster.url(), field);
    }

    private static String others(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> "{'name':'prod-apisix-cn-shanghai-0%s','addresses':'127.0.0.1:1','ssh':'ops@%s.invalid'}"
                        .formatted(n, n))
                .collect(joining(","));
    }

    private void startWith(String connections) throws Throwable {
        String json = "{'version':2,'connections':[" + connections + "]}";
        restart(() -> Files.writeString(home.resolve("settings.json"), json.replace('\'', '"')));
    }
}
