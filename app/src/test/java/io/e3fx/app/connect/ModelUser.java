package io.e3fx.app.connect;

import static io.e3fx.app.ConnectionScreen.title;
import static io.e3fx.app.ui.Keystrokes.pressed;
import static io.e3fx.app.ui.Keystrokes.typed;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ConnectionScreen;
import io.e3fx.app.KitWindow;
import io.e3fx.app.connect.ConnectionOracle.Entry;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.Credentials;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import javafx.scene.control.Tab;
import javafx.stage.Stage;
import javafx.stage.Window;

/** The user of {@link ConnectionModelTest}, who acts at random and reports each action to the oracle. */
final class ModelUser {

    private static final int MAX_PROMPTS = 20;

    private final KitWindow app;
    private final List<ModelSite> sites;
    private final SplittableRandom random;
    private final List<String> steps = new ArrayList<>();
    final ConnectionOracle oracle;

    ModelUser(KitWindow app, List<ModelSite> sites, SplittableRandom random) {
        this.app = app;
        this.sites = sites;
        this.random = random;
        oracle = new ConnectionOracle(sites, main().home());
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    <T> Optional<T> any(List<T> choices) {
        return choices.isEmpty() ? Optional.empty() : Optional.of(pick(choices));
    }

    void log(String step) {
        steps.add(step);
    }

    String steps() {
        return String.join("\n", steps);
    }

    ConnectionScreen main() {
        return screen(app.wiring.window().window());
    }

    ConnectionScreen topmost() {
        return screen(FxExtension.onFx(() -> Window.getWindows().getLast()));
    }

    private ConnectionScreen screen(Window window) {
        return new ConnectionScreen(app.driver.robot(), window);
    }

    ModelConnectForm form() {
        return new ModelConnectForm(topmost(), sites, oracle);
    }

    void select(Tab tab) {
        if (!tab.equals(main().selected())) {
            log("  select " + title(tab));
            assertThat(app.driver.dialogs()).as("dialogs that block the tabs").isEmpty();
            main().select(tab);
            oracle.select(tab);
        }
    }

    void pause() {
        app.driver.advance(Duration.ofSeconds(1));
    }

    void releaseAll() {
        sites.stream().filter(ModelSite::isHeld).forEach(site -> {
            log("  release " + site);
            site.release();
            app.driver.settle();
        });
    }

    /** Opens the key in the selected tab, and returns whether its editor has appeared. */
    boolean openKey() {
        app.driver.reveal(ModelSite.KEY);
        if (main().value().isEmpty()) {
            return false;
        }
        app.driver.robot().interact(() -> app.driver.workspace().run(AppCommand.FOCUS_EDITOR));
        return true;
    }

    void typeValue() {
        String value = oracle.newValue(main().selected());
        log("  type " + value);
        main().send(pressed("Shortcut+A"), typed(value));
    }

    void pressSave() {
        String value = main().value().orElseThrow();
        log("  save " + value);
        oracle.submit(main().selected(), value);
        main().send(pressed("Shortcut+S"));
    }

    void save(ModelConnectForm form, String oldName) {
        log("  Save " + form);
        oracle.save(oldName, form.entry());
        form.dialog().click("#connection-save");
    }

    /** Clicks Connect. If the check is slow or has findings, runs {@code meanwhile}, and then connects anyway. */
    void connect(ModelConnectForm form, String oldName, Runnable meanwhile) {
        ConnectionScreen dialog = form.dialog();
        Entry entry = form.entry();
        log("  Connect " + form);
        dialog.click("#dialog-action");
        if (dialog.isShowing()) {
            meanwhile.run();
            entry = form.entry();
            releaseAll();
        }
        for (int clicks = 0; clicks < 2 && dialog.isShowing(); clicks++) {
            boolean isAnyway = dialog.has("#check-anyway");
            log((isAnyway ? "  Connect anyway " : "  Connect ") + form);
            dialog.click(isAnyway ? "#check-anyway" : "#dialog-action");
        }
        if (dialog.isShowing()) {
            cancel(dialog);
            return;
        }
        if (!entry.name().isEmpty()) {
            oracle.save(oldName, entry);
        }
        oracle.open(entry, main().selected());
    }

    /** Responds to the dialogs that the app has opened, and checks the rules before and after each. */
    void respondAndCheck() {
        for (int prompts = 0; prompts < MAX_PROMPTS; prompts++) {
            check();
            List<Stage> dialogs = app.driver.dialogs();
            if (dialogs.isEmpty()) {
                return;
            }
            ConnectionScreen dialog = screen(dialogs.getLast());
            if (dialog.has("#ask-password") && !oneIn(3)) {
                enterPassword(dialog);
            } else if (dialog.has("#accounts-password") && !oneIn(6)) {
                signIn(dialog);
            } else {
                cancel(dialog);
            }
        }
        throw new AssertionError("the app keeps asking: " + topmost().labels());
    }

    private void check() {
        oracle.check(main().tabs(), main().selected());
    }

    private void enterPassword(ConnectionScreen dialog) {
        String prompt = dialog.labels().toString();
        String user = ModelSite.USERS.stream()
                .filter(each -> prompt.contains("user " + each))
                .findFirst()
                .orElseThrow();
        typePassword(dialog, "#ask-password", user, ModelSite.addressedBy(prompt, sites));
        dialog.click("#dialog-action");
    }

    private void signIn(ConnectionScreen dialog) {
        Tab asking = main().selected();
        // Other tabs may connect while the dialog is open.
        releaseAll();
        check();
        String offered = dialog.text("#accounts-name");
        String user = offered.isEmpty() || oneIn(2) ? pick(ModelSite.USERS) : offered;
        log("  sign in to " + title(asking));
        dialog.enter("#accounts-name", user);
        // A pending edit may move the tab to another cluster when the dialog closes.
        ModelSite site = oracle.site(asking);
        typePassword(dialog, "#accounts-password", user, site);
        dialog.click("#dialog-action");
        if (dialog.isShowing()) {
            cancel(dialog);
        } else if (!asking.equals(main().selected())) {
            oracle.signIn(asking, site, main().selected());
        }
    }

    private void typePassword(ConnectionScreen dialog, String field, String user, ModelSite site) {
        Credentials login = site.login(user);
        log("  enter the password " + login.password());
        oracle.enter(login, site);
        dialog.enter(field, login.password());
    }

    private void cancel(ConnectionScreen dialog) {
        Stage stage = (Stage) dialog.window();
        log("  cancel " + FxExtension.onFx(stage::getTitle));
        app.driver.cancel(stage);
    }
}
