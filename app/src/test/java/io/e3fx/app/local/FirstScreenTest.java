package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.messages.RangeRequest;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Hold;
import io.e3fx.testkit.SentRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.input.Clipboard;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The screen of an empty local cluster, and the arrival of its first key. */
class FirstScreenTest extends KitWindow {

    private static final String RUNNING = "Your cluster is running";
    private static final Duration POLLS = Duration.ofSeconds(4);

    private KitClusterControl control;

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        cluster = kit.cluster(3);
        control = new KitClusterControl(folder, cluster, kit.clock());
        return control;
    }

    @BeforeEach
    void startCluster() {
        driver.click("#start-local");
        driver.requireLive(ApiVersion.V3);
        driver.expect("the first screen", () -> driver.shows(RUNNING) && driver.shows("v2"));
    }

    @Test
    void showsOneExampleUntilTheFirstKeyArrives() {
        driver.expect("the main action", () -> driver.hasFocus("#first-key"));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        assertThat(Endpoint.parseList(copy("#first-endpoints"))).isEqualTo(cluster.endpoints());
        assertThat(copy(".command .button")).endsWith("put hello world");
        driver.click("curl for v3");
        assertThat(copy(".command .button")).contains("/v3/kv/put");

        put("hello", "world");

        driver.expect("the key", () -> driver.shows("world") && !driver.shows(RUNNING));
        driver.expect("the tree has the focus", () -> driver.hasFocus("#key-tree"));
    }

    @Test
    void exampleFollowsTheRunningMembers() {
        control.execute(new ClusterCommand.Kill("m1"));
        driver.advance(POLLS);
        assertThat(copy(".command .button")).doesNotContain(cluster.member("m1").endpoint() + " ");

        control.execute(new ClusterCommand.Down());
        driver.advance(POLLS);
        driver.expect("no example", () -> !driver.shows(RUNNING) && driver.count(".command") == 0);
    }

    @Test
    void firstV2KeyAppears() {
        writeV2Key();

        driver.expect("the key", () -> driver.isLive(ApiVersion.V2) && driver.shows("Hello foo"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#api-v2", "#api-v3"})
    void resetReturnsToV3UntilAV2KeyArrives(String selected) {
        writeV2Key();
        driver.click(selected);
        reset(() -> {});
        driver.requireLive(ApiVersion.V3);

        writeV2Key();
        driver.requireLive(ApiVersion.V2);
    }

    @Test
    void resetWithoutAnOpenTabReturnsToV3() throws Exception {
        LocalClusterControl.create(control.folder(), ClusterSpec.of(3, FreePorts.next()));
        driver.switchTo(ApiVersion.V2);
        driver.open("overview");
        driver.choose(AppCommand.CLOSE_TAB);
        driver.expect("Home", () -> !driver.hasWorkspace());

        driver.choose(AppCommand.RESET_LOCAL);
        driver.click("Reset default");
        driver.advance(POLLS);

        driver.requireLive(ApiVersion.V3);
    }

    @Test
    void restoreOfOnlyV2KeysShowsThemEvenIfV3IsListedLate() {
        writeV2Key();
        List<Hold> ranges = new ArrayList<>();
        reset(() -> {
            cluster.putV2("/foo", "restored");
            ranges.add(cluster.traffic().holdNextResponse(FirstScreenTest::isListing));
        });
        ranges.forEach(Hold::release);

        driver.expect("the key", () -> driver.isLive(ApiVersion.V2) && driver.shows("restored"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"#first-key", ".menu-bar .menu", "#api-v3", "#page-cluster"})
    void staysInV3AfterAClickOn(String target) {
        driver.click(target);
        writeV2Key();
        driver.press(KeyCode.ESCAPE);
        driver.click("#page-keys");

        requireOfferOfV2();
    }

    @Test
    void staysInV3WhenItsLastKeyIsDeleted() {
        put("k", "v");
        writeV2Key();
        callKv("deleterange", "{\"key\":\"aw==\"}");

        requireOfferOfV2();
        driver.expect("the main action", () -> driver.hasFocus("#show-other-api"));

        cluster.http("DELETE", "/v2/keys/foo", "");
        driver.advance(POLLS);
        driver.expect("the focus follows the accent", () -> driver.hasFocus("#first-key"));
    }

    private static boolean isListing(SentRequest request) {
        return request.message().orElse(null) instanceof RangeRequest range
                && range.getKeysOnly()
                && range.getLimit() > 1;
    }

    private void requireOfferOfV2() {
        driver.advance(POLLS);
        driver.expect("the offer", () -> driver.isLive(ApiVersion.V3) && driver.shows("1 key in v2"));
    }

    private void reset(Runnable seed) {
        control.execute(new ClusterCommand.Down());
        driver.advance(POLLS);
        cluster = kit.cluster(3);
        seed.run();
        control.reset(cluster);
        control.execute(new ClusterCommand.Start(List.of("m1", "m2", "m3")));
        driver.advance(POLLS);
    }

    private void writeV2Key() {
        cluster.putV2("/foo", "Hello foo");
        driver.advance(POLLS);
    }

    private String copy(String button) {
        driver.click(button);
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString());
    }
}
