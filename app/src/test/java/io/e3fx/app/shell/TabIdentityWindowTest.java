package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.shell.workspace.PagesHost;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import java.nio.file.Files;
import javafx.scene.Node;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import org.junit.jupiter.api.Test;

/** With several clusters open, headers, rows and toasts say which one they mean. */
class TabIdentityWindowTest extends EditorWindow {

    @Test
    void toastNamesItsClusterOnceAnotherIsOpen() {
        connect();
        PagesHost first = driver.host();
        String named = access(ApiVersion.V3).title() + ": ";
        driver.robot().interact(() -> first.warn("early"));
        assertThat(driver.showsToast(named)).isFalse();

        cluster = kit.cluster();
        connect();
        driver.robot().interact(() -> first.toast("late"));

        assertThat(driver.showsToast(named + "early")).isTrue();
        assertThat(driver.showsToast(named + "late")).isTrue();
    }

    @Test
    void headersShowUserAndSafeguardsWholeAfterARestart() throws Throwable {
        String name = "orders-in-the-second-region";
        keychain.store("ann at " + cluster.url(), cluster.addUser("ann", "/").password());
        Credentials bob = cluster.addUser("bob", "/");
        keychain.store("bob at " + cluster.url(), bob.password());
        cluster.enableAuth();
        restart(() -> Files.writeString(home.resolve("settings.json"), """
                {"version":2,"connections":[
                  {"name":"%s","addresses":"%s","user":"ann","passwords":"keychain","readOnly":true}]}""".formatted(name, cluster.url())));
        assertThat(driver.count(".home-row .kind-read-only")).isOne();
        assertThat(driver.count(".kind-production")).isZero();
        driver.click("#connection-" + name);
        driver.choose(AppCommand.PRODUCTION);
        ShownCluster page = driver.workspace().cluster();
        driver.robot()
                .interact(() ->
                        driver.host().open(page, page.session().access().withCredentials(bob, Accounts.UNKNOWN)));
        assertThat(tabs().getTabs()).map(Tab::getText).containsExactly("Home", name, "bob@" + name);

        restart(() -> {});

        assertThat(tabs().getTabs()).map(Tab::getText).containsExactly("Home", name, "bob@" + name);
        assertThat(driver.count(".tab .kind-production")).isEqualTo(2);
        assertThat(driver.count(".tab .kind-read-only")).isEqualTo(2);
        driver.choose(AppCommand.ALLOW_CHANGES);
        assertThat(driver.count(".tab .kind-read-only")).isOne();
        driver.robot().interact(() -> wiring.window().window().setWidth(680));
        for (Tab tab : tabs().getTabs().reversed()) {
            driver.robot().interact(() -> tabs().getSelectionModel().select(tab));
            Node header = node(".clusters > .tab-header-area .tab:selected");
            driver.expect("its header", () -> header.getBoundsInParent().getMaxX() > 0);
            assertThat(FxExtension.onFx(() -> LayoutCheck.cutTabs(header.getParent())))
                    .isEmpty();
        }
        assertThat(driver.count(".home-row .kind-production")).isOne();
    }

    private TabPane tabs() {
        return (TabPane) node(".clusters");
    }
}
