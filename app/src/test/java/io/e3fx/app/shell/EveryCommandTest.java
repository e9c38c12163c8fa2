package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitWindow;
import io.e3fx.app.diagnostics.Diagnostics;
import io.e3fx.app.keys.changes.ChangesTool;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;

/** Runs every command of the menu bar with each kind of selection, and cancels what it opens. */
class EveryCommandTest extends KitWindow {

    /** The only commands that may write without a dialog. */
    private static final AppCommand[] WRITE_AT_ONCE = {
        AppCommand.SAVE, ChangesTool.UNDO, ChangesTool.REDO, AppCommand.LOAD_SAMPLES
    };

    /** These open another program, which the test could not close. */
    private static final AppCommand[] LEAVE_THE_APP = {Diagnostics.MANUAL, Diagnostics.WHATS_NEW, Diagnostics.OPEN_LOG};

    private final TestCluster other = kit.cluster();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final Set<String> cancelled = new HashSet<>();

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new KitClusterControl(folder, kit.cluster(), kit.clock());
    }

    @Test
    void noCommandFailsOrWritesUnasked() {
        put("/app/key", "{\"a\": 1}");
        cluster.put("/app/leased", "up", cluster.grantLease(Duration.ofHours(1)));
        kit.clock().onUncaughtException((_, error) -> errors.add(error));
        driver.robot().interact(() -> {
            wiring.window().onQuit(() -> {});
            wiring.window().openRemote(other.endpoints());
        });
        connect();
        List<MenuItem> commands =
                driver.menuItems().stream().filter(EveryCommandTest::isTested).toList();

        for (String path : List.of("/app/key", "/app", "/app/leased", "")) {
            Optional<TreePath> selection = path.isEmpty() ? Optional.empty() : Optional.of(TreePath.of(path));
            cancelled.clear();
            commands.forEach(item -> check(item.getText(), selection, item::fire));
            assertThat(cancelled)
                    .as("the dialogs for %s", selection)
                    .containsAll(
                            selection.isPresent()
                                    ? labels(AppCommand.DELETE, AppCommand.COPY_TO)
                                    : labels(AppCommand.NEW_KEY, AppCommand.WRITE));
            assertThat(cancelled.containsAll(labels(AppCommand.TTL)))
                    .as("Set TTL for %s", selection)
                    .isEqualTo(path.startsWith("/app/"));
        }
        // The palette adds actions on members and accounts, which do not depend on the selection.
        for (PaletteAction action :
                FxExtension.onFx(() -> driver.workspace().commands().paletteActions())) {
            check(action.title(), Optional.empty(), action.run());
        }
    }

    private void check(String label, Optional<TreePath> selection, Runnable command) {
        select(selection);
        List<?> before = storedData();

        driver.robot().interact(command);
        for (Stage dialog : driver.dialogs().reversed()) {
            driver.cancel(dialog);
            cancelled.add(label);
        }
        if (FxExtension.onFx(() -> wiring.window().window().getScene().getFocusOwner() instanceof TextField)) {
            driver.press(KeyCode.ESCAPE);
        }

        String what = label + " with " + selection;
        assertThat(errors).as(what).isEmpty();
        assertThat(driver.dialogs()).as(what).isEmpty();
        if (!labels(WRITE_AT_ONCE).contains(label)) {
            assertThat(storedData()).as(what).isEqualTo(before);
        }
    }

    /** Returns to the selection, because the previous command may have left the key, the revision or the tab. */
    private void select(Optional<TreePath> selection) {
        if (!FxExtension.onFx(this::showsCluster)) {
            connect();
        }
        if (driver.workspace().cluster().session().access().api() == ApiVersion.V2) {
            driver.choose(AppCommand.OTHER_API);
        }
        Workspace page = driver.workspace();
        driver.robot().interact(((ToolPanes) page.getCenter())::showKeys);
        if (FxExtension.onFx(() -> page.lookup("#search-close")) instanceof Button close
                && FxExtension.onFx(close::isVisible)) {
            driver.robot().interact(close::fire);
        }
        if (FxExtension.onFx(() -> page.cluster().source().isPast())) {
            driver.robot().interact(page.cluster()::readLive);
        }
        if (FxExtension.onFx(page.commands().checkedProperty(AppCommand.PRODUCTION)::get)) {
            // The mark's confirmation would hide a write.
            driver.choose(AppCommand.PRODUCTION);
        }
        if (FxExtension.onFx(page.commands().enabledProperty(AppCommand.REVERT)::get)) {
            driver.choose(AppCommand.REVERT);
        }
        Callable<Boolean> isReady = () -> page.cluster().statusProperty().get().isConnected()
                && page.keys().selectedProperty().get().equals(selection)
                && page.keys().selectedKeys().equals(selection.stream().toList());
        if (!FxExtension.onFx(isReady)) {
            driver.robot()
                    .interact(() -> selection.ifPresentOrElse(
                            page.keys()::reveal, () -> page.keys().select(selection)));
            driver.expect("the selection " + selection, isReady);
        }
    }

    private boolean showsCluster() {
        return wiring.window()
                .workspace()
                .map(page -> page.cluster().session().access())
                .filter(shown -> shown.endpoints().equals(cluster.endpoints()))
                .isPresent();
    }

    /** The keys, leases, alarms, accounts and members of both clusters. */
    private List<?> storedData() {
        return Stream.of(cluster.state(), other.state())
                .map(state -> List.of(state.v2(), state.v3(), state.v3Auth(), state.membership()))
                .toList();
    }

    static boolean isTested(MenuItem item) {
        boolean isPreference =
                item instanceof RadioMenuItem || labels(AppCommand.KEEP_RUNNING).contains(item.getText());
        return !isPreference
                && !(item instanceof SeparatorMenuItem)
                && !labels(LEAVE_THE_APP).contains(item.getText());
    }

    private static List<String> labels(AppCommand... commands) {
        return Stream.of(commands)
                .map(AppCommand::textKey)
                .map(Texts.load()::get)
                .toList();
    }
}
