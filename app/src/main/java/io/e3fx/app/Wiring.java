package io.e3fx.app;

import io.e3fx.app.connect.KeychainPasswords;
import io.e3fx.app.diagnostics.AppLog;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.local.LocalClusterControl;
import io.e3fx.app.local.LocalClusters;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.shell.MainWindow;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.SettingsFile;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Gtk;
import io.e3fx.app.ui.PointerGrabs;
import io.e3fx.app.ui.Popups;
import io.e3fx.app.ui.RepeatedInput;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.keyspace.run.JournalFolder;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.os.OperatingSystem;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;
import javafx.stage.Stage;

/** Builds the application's objects and closes them in reverse order. Confined to the FX thread. */
public final class Wiring {

    private final ExecutorService executor;
    private final LocalClusters clusters;
    private final Theme theme;
    private final Popups popups = new Popups();
    private final Subscriptions subscriptions = new Subscriptions();
    private final AppLog log;
    private final MainWindow window;

    /**
     * Builds the application in the given stage.
     *
     * @param home the folder for settings and clusters, or empty for the platform's defaults
     * @param settings the settings loaded from {@link #settingsFile}
     */
    public Wiring(Stage stage, Optional<Path> home, Settings settings) {
        this(
                stage,
                home,
                settings,
                Environment.SYSTEM,
                FxMailbox.onPulse(),
                new KeychainPasswords(),
                LocalClusterControl::new);
    }

    /** Builds the application with injected time, threads, network, keychain and local clusters. */
    Wiring(
            Stage stage,
            Optional<Path> home,
            Settings settings,
            Environment environment,
            FxMailbox mailbox,
            KeychainPasswords passwords,
            BiFunction<Path, ClusterTexts, ClusterControl> controls) {
        executor = environment.scheduler().executor("background");
        Background background = new Background(executor, mailbox);
        subscriptions.add(new RepeatedInput(environment.scheduler())::close);
        Texts texts = Texts.load();
        ValueChoices choices = new ValueChoices();
        choices.wrapsProperty().set(settings.wrapping() == Settings.Wrapping.ON);
        JournalFolder journals =
                new JournalFolder(home.orElseGet(Wiring::userSettings).resolve("journal"));
        executor.execute(journals::sweep);
        ChangeLogs changeLogs =
                new ChangeLogs(home.orElseGet(Wiring::userSettings).resolve("changes"), executor);
        changeLogs.sweep(environment.scheduler().instant());
        PageContext context = new PageContext(
                background, texts, new FailureMessages(texts), environment, journals, changeLogs, choices);
        theme = new Theme(settings.preferences().appearance());
        theme.zoomPercentProperty().set(settings.preferences().zoomPercent());
        Gtk.ifRunning().ifPresent(gtk -> {
            subscriptions.add(PointerGrabs.releaseStale(stage, gtk));
            background.execute(
                    () -> gtk.watchColorScheme(scheme -> mailbox.post(() -> theme.setDesktopScheme(scheme))));
        });
        ClusterTexts clusterTexts = new ClusterTexts(texts);
        clusters = new LocalClusters(
                home.map(ClusterHome::new).orElseGet(ClusterHome::ofUser),
                folder -> controls.apply(folder, clusterTexts),
                clusterTexts,
                background);
        SettingsStore settingsStore =
                new SettingsStore(settingsFile(home), settings, background, this::warnOfUnsavedSettings);
        choices.wrapsProperty()
                .subscribe(wraps -> settingsStore.remember(wraps ? Settings.Wrapping.ON : Settings.Wrapping.OFF));
        choices.formatsJsonProperty().set(settings.formatsJson());
        choices.formatsJsonProperty().subscribe(settingsStore::rememberFormatsJson);
        log = newLog(home, environment.scheduler());
        Drafts drafts = new Drafts(home.orElseGet(Wiring::userSettings).resolve("drafts"), background);
        window = new MainWindow(stage, clusters, theme, settingsStore, passwords, drafts, context, log);
    }

    static AppLog newLog(Optional<Path> home, InstantSource clock) {
        return new AppLog(home.orElseGet(Wiring::userSettings), clock);
    }

    static SingleInstance singleInstance(Optional<Path> home) {
        return new SingleInstance(home.orElseGet(Wiring::userSettings), Scheduler.SYSTEM);
    }

    /** The log whose errors the window shows. */
    AppLog log() {
        return log;
    }

    public static SettingsFile settingsFile(Optional<Path> home) {
        return new SettingsFile(home.orElseGet(Wiring::userSettings));
    }

    public MainWindow window() {
        return window;
    }

    public Theme theme() {
        return theme;
    }

    /**
     * Warns that the settings could not be read.
     *
     * @param backup where the corrupt file was moved, so that the user can repair it
     */
    public void warnOfCorruptSettings(Path backup) {
        window.messages().warn(Texts.load().get("settings.corrupt", backup));
    }

    private void warnOfUnsavedSettings(String cause) {
        window.messages().warn(Texts.load().get("settings.notSaved", cause));
    }

    /**
     * Warns that changes to the settings will not be saved, because the settings file is in a newer release's format.
     */
    void warnOfNewerSettings(Path file) {
        window.messages().warn(Texts.load().get("settings.newer", file));
    }

    /**
     * Closes the window's connections. Then, on another thread, stops the local clusters that are not set to keep
     * running, and runs {@code closed}.
     */
    public void close(Runnable closed) {
        window.close();
        clusters.close();
        theme.close();
        popups.close();
        subscriptions.close();
        Thread.ofPlatform().name("closing").start(() -> {
            clusters.releaseAll();
            executor.close();
            closed.run();
        });
    }

    private static Path userSettings() {
        return SettingsFile.userFolder(
                System.getenv(), OperatingSystem.current(), Path.of(System.getProperty("user.home")));
    }
}
