package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Driver;
import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SaveConnectionWindowTest extends KitWindow {

    private static final String ADDRESS = ".dialog-pane #address";

    @Test
    void stagingTwinNeedsItsOwnName() {
        cluster.put("/production", "1");
        enter("orders", cluster.url());
        driver.click("#connection-save");
        enter("orders", kit.cluster().url());
        driver.press(KeyCode.ENTER);
        driver.expect("the problem", () -> driver.showsPartly("is taken") && driver.hasFocus("#connection-name"));
        driver.click("#connection-save");
        driver.enter("#connection-name", "staging");
        assertThat(driver.isUsable("#connection-name-problem")).isFalse();
        driver.click("#connection-save");

        assertThat(driver.isUsable("#connection-staging")).isTrue();
        driver.click("#connection-orders");
        driver.expect("the first cluster", () -> driver.isInTree("/production"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#connection-save", "#dialog-action"})
    void savingOffersTheOtherMembers(String button) {
        cluster = kit.cluster(3);
        enter("orders", url("m1"));
        driver.click(button);
        driver.click("#toast-action");
        assertThat(addresses()).containsExactlyInAnyOrder(url("m1"), url("m2"), url("m3"));
        driver.click("#connection-save");

        cluster.member("m1").kill();
        for (int tabs = 0; tabs < 5 && driver.hasWorkspace(); tabs++) {
            driver.robot().interact(() -> wiring.window().window().requestFocus());
            driver.press(KeyCode.SHORTCUT, KeyCode.W);
        }
        driver.click("#connection-orders");
        driver.expect("live", () -> driver.shows("Live"));
    }

    @Test
    void testingOffersOnlyRespondingVotersOfTheTestedAddress() {
        cluster = kit.cluster(3);
        cluster.addLearner();
        cluster.member("m3").kill();
        enter("orders", url("m1"));
        driver.click("#connect-test");
        driver.expect("the offer", () -> driver.isUsable("#check-addMembers"));
        driver.enter(ADDRESS, url("m2"));
        assertThat(driver.isUsable("#check-addMembers")).isFalse();

        driver.click("#connect-test");
        driver.click("#check-addMembers");
        assertThat(addresses()).containsExactly(url("m2"), url("m1"));
    }

    @Test
    void neverOffersMembersOfATwinCluster() {
        cluster = kit.cluster(3);
        TestCluster twin = cluster.twin();
        for (TestMember member : cluster.members()) {
            twin.member(member.name()).listenAt(member.endpoint());
            member.listenAt(kit.freeEndpoint());
        }
        twin.put("/other", "1");
        enter("orders", url("m1"));
        driver.click("#connect-test");
        driver.advance(Duration.ofSeconds(10));

        assertThat(driver.count("#check-AUTH.step-done")).isOne();
        assertThat(driver.isUsable("#check-addMembers")).isFalse();
    }

    @Test
    void quittingDoesNotWaitForTheSearchForOtherMembers() {
        Hold responses = cluster.traffic().holdResponses();
        enter("orders", cluster.url());
        driver.click("#connection-save");
        driver.expect("the search", responses::isHolding);

        // The clock stands still, so no timeout can end the search.
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        driver.robot().interact(() -> wiring.close(() -> closed.complete(true)));

        assertThat(closed).succeedsWithin(Driver.DEADLINE);
    }

    private void enter(String name, String address) {
        driver.choose(AppCommand.CONNECT);
        driver.enter(ADDRESS, address);
        driver.enter("#connection-name", name);
    }

    private String url(String member) {
        return cluster.member(member).endpoint().toString();
    }

    private String[] addresses() {
        return FxExtension.onFx(() ->
                        driver.robot().lookup(ADDRESS).queryTextInputControl().getText())
                .split(",", -1);
    }
}
