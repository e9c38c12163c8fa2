package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LocalStartTest extends KitWindow {

    private static final String WAITING = "Starting default";
    private static final Optional<String> FAILURE = Optional.of("the disk is full");

    private KitClusterControl control;
    private Path clusterFolder;
    private CompletableFuture<Optional<String>> startup;

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        clusterFolder = folder;
        control = new KitClusterControl(folder, cluster, kit.clock());
        return control;
    }

    @BeforeEach
    void clickStart() {
        start("#start-local");
    }

    @Test
    void tabSendsNothingUntilTheClusterIsReady() {
        Workspace page = driver.workspace();
        List<LoggedRequest> requests = new CopyOnWriteArrayList<>();
        driver.robot().interact(() -> {
            page.cluster().onRequests(requests::addAll);
            page.run(AppCommand.REFRESH);
        });
        driver.advance(Duration.ofSeconds(10));
        assertThat(requests).isEmpty();
        assertThat(driver.count("#banners .banner.danger")).isZero();
        assertThat(canCreateKeys()).isFalse();

        finish(Optional.empty());

        assertThat(driver.workspace()).isSameAs(page);
        assertThat(driver.shows("Live")).isTrue();
        assertThat(driver.shows(WAITING)).isFalse();
        assertThat(canCreateKeys()).isTrue();
        assertThat(FxExtension.onFx(page::isFocusWithin)).isTrue();
    }

    @Test
    void newClusterDialogAvoidsNameTakenWhileHomeTabWasHidden() throws Exception {
        finish(Optional.empty());
        LocalClusterControl.create(clusterFolder, ClusterSpec.ANY);

        driver.choose(AppCommand.NEW_LOCAL);

        assertThat(driver.robot()
                        .lookup("#new-cluster-name")
                        .queryTextInputControl()
                        .getText())
                .isNotBlank()
                .isNotEqualTo(ClusterName.DEFAULT);
    }

    @Test
    void cancelClosesTheTab() {
        driver.click("#cancel-start");

        assertThat(driver.count(".marked-tab")).isZero();
        assertThat(driver.isUsable("#start-local")).isTrue();
    }

    @Test
    void failureIsShownInTheTabAndOffersARetry() {
        finish(FAILURE);

        assertThat(driver.showsToast("the disk is full")).isFalse();
        assertThat(driver.shows("the disk is full")).isTrue();
        start("#retry-start");
        finish(Optional.empty());
        assertThat(canCreateKeys()).isTrue();
    }

    @Test
    void closingAFailureClosesTheNewTab() {
        finish(FAILURE);
        driver.click("#close-start");

        assertThat(driver.count(".marked-tab")).isZero();
        assertThat(driver.isUsable("#start-local")).isTrue();
    }

    @Test
    void healthIsProbedAfterTheKeysAreShown() {
        finish(Optional.empty());
        assertThat(canCreateKeys()).isTrue();
        assertThat(driver.workspace().cluster().session().evidence().committedAt())
                .isEmpty();

        driver.advance(Duration.ofSeconds(1));
        assertThat(driver.workspace().cluster().session().evidence().committedAt())
                .isPresent();
    }

    @Test
    void tabClosedDuringStartupStaysClosed() {
        driver.press(KeyCode.SHORTCUT, KeyCode.W);
        finish(Optional.empty());

        assertThat(driver.hasWorkspace()).isFalse();
        assertThat(driver.isUsable("#stop-local")).isTrue();
    }

    @Test
    void restartReconnectsTheOpenTabWithoutBackoff() {
        Workspace page = driver.workspace();
        finish(Optional.empty());
        stop();
        start("Start cluster");
        finish(Optional.empty());

        assertThat(driver.workspace()).isSameAs(page);
        assertThat(driver.shows("Live")).isTrue();
    }

    @Test
    void failedRestartKeepsTheTab() {
        finish(Optional.empty());
        stop();
        start("Start cluster");
        finish(FAILURE);

        assertThat(driver.count(".marked-tab")).isOne();
        assertThat(driver.shows("the disk is full")).isTrue();

        driver.click("#close-start");
        assertThat(List.of("#page-keys", "Start cluster")).allMatch(driver::isUsable);
    }

    @Test
    void opensV2KeyspaceIfOnlyV2HasKeys() throws Throwable {
        finish(Optional.empty());
        cluster.putV2("/k", "v");
        restart(() -> {});
        start("#start-local");
        finish(Optional.empty());

        driver.requireLive(ApiVersion.V2);
    }

    private void start(String button) {
        startup = control.holdStart();
        driver.click(button);
        driver.expect("the starting tab", () -> driver.shows("Starting…") && driver.shows(WAITING));
        assertThat(driver.count(".start-view .step"))
                .isEqualTo(cluster.members().size());
        assertThat(driver.isUsable("#page-keys")).isFalse();
        assertThat(FxExtension.onFx(driver.workspace().commands().enabledProperty(AppCommand.REFRESH)::get))
                .isFalse();
    }

    private void finish(Optional<String> failure) {
        startup.complete(failure);
        // Advance the clock by 100 ms, so that one batch of watch updates is delivered. The shortest reconnect backoff
        // is 200 ms, so a tab that wrongly waits for a backoff stays disconnected.
        driver.advance(Duration.ofMillis(100));
    }

    private void stop() {
        driver.robot().interact(driver.workspace().cluster().memberActions()::stop);
        driver.advance(Duration.ofSeconds(10));
    }

    private boolean canCreateKeys() {
        return FxExtension.onFx(driver.workspace().commands().enabledProperty(AppCommand.NEW_KEY)::get);
    }
}
