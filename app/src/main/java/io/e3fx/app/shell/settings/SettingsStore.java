package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.keys.tabs.OpenTabs;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Screens;
import io.e3fx.client.ApiVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.stage.Screen;
import javafx.stage.Stage;

/** Holds the current settings, saves changes in the background, and restores the window's position. */
public final class SettingsStore {

    /** The default window width. */
    public static final double WIDTH = 1280;

    /** The default window height. */
    public static final double HEIGHT = 800;

    private static final double MIN_VISIBLE = 80;

    private final SettingsFile file;
    private final Background background;
    private final Consumer<String> warn;
    private final ObjectProperty<ColumnWidths> columns = new SimpleObjectProperty<>(ColumnWidths.defaults());
    private final ObjectProperty<List<String>> production = new SimpleObjectProperty<>();
    private final ObjectProperty<List<Connection>> connections = new SimpleObjectProperty<>();
    private final BooleanProperty keepsClustersRunning = new SimpleBooleanProperty();
    private volatile Settings settings;
    private boolean hasWarned;

    /**
     * Starts from the loaded settings.
     *
     * @param warn notified when the settings cannot be saved: once, and again after each change of the connections
     */
    public SettingsStore(SettingsFile file, Settings settings, Background background, Consumer<String> warn) {
        this.file = file;
        this.settings = settings;
        this.background = background;
        this.warn = warn;
        production.set(settings.clusters().production());
        connections.set(settings.clusters().connections());
        connections.subscribe(now -> {
            hasWarned = false;
            change(this.settings.with(this.settings.clusters().with(now)));
        });
        keepsClustersRunning.set(settings.preferences().keepsClustersRunning());
        keepsClustersRunning.subscribe(now -> change(this.settings.withClustersKeptRunning(now)));
        columns.set(settings.dividers().columns());
        columns.subscribe(
                now -> change(this.settings.with(this.settings.dividers().with(now))));
    }

    /** The column widths of the directory table, shared by all pages; saved when they change. */
    public ObjectProperty<ColumnWidths> columnsProperty() {
        return columns;
    }

    public Settings settings() {
        return settings;
    }

    /** Whether local clusters that the app starts keep running after it quits; saved when it changes. */
    public BooleanProperty keepsClustersRunningProperty() {
        return keepsClustersRunning;
    }

    /** The separator of v3 keys for new connections and local clusters. */
    public char separator() {
        return settings.preferences().separator();
    }

    public void rememberSeparator(char separator) {
        change(settings.withSeparator(separator));
    }

    public void remember(Settings.Appearance appearance) {
        change(settings.with(appearance));
    }

    public void rememberZoom(int percent) {
        change(settings.withZoom(percent));
    }

    void remember(Settings.Language language) {
        change(settings.with(language));
    }

    public void remember(Settings.Wrapping wrapping) {
        change(settings.with(wrapping));
    }

    public void rememberRecent(String address) {
        change(settings.with(settings.clusters().withRecent(address)));
    }

    /** The saved connections. Changes are written to the settings file. */
    public ObjectProperty<List<Connection>> connectionsProperty() {
        return connections;
    }

    /** Saves the open tabs, from left to right. */
    public void rememberOpen(List<Connection> pages) {
        change(settings.with(settings.clusters().withOpen(pages)));
    }

    /** Stores the keyspace that the user selected. */
    public void rememberKeyspace(ConnectionSettings access) {
        change(settings.with(settings.clusters().withKeyspace(access.places().getFirst(), access.api())));
    }

    /** Returns the connection, switched to v2 if that is what the user last selected for the cluster. */
    public ConnectionSettings withLastKeyspace(ConnectionSettings access) {
        boolean isV2 = settings.clusters().leftOnV2().contains(access.places().getFirst());
        return isV2 ? access.with(ApiVersion.V2) : access;
    }

    /** The addresses of the clusters marked as production. */
    public ObservableValue<List<String>> productionProperty() {
        return production;
    }

    public void markProduction(List<String> addresses) {
        change(settings.with(settings.clusters().withProduction(addresses)));
        production.set(settings.clusters().production());
    }

    public void unmarkProduction(List<String> addresses) {
        change(settings.with(settings.clusters().withoutProduction(addresses)));
        production.set(settings.clusters().production());
    }

    /** Saves the window's position and size. */
    public void remember(Stage stage) {
        change(settings.with(new Settings.Bounds(
                stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight(), stage.isMaximized())));
    }

    /** The keys that were open when the cluster was last used. */
    public OpenTabs tabs(String clusterId) {
        return settings.clusters().tabs().getOrDefault(clusterId, OpenTabs.none());
    }

    public void rememberTabs(String clusterId, OpenTabs open) {
        if (!open.equals(tabs(clusterId))) {
            change(settings.with(settings.clusters().with(clusterId, open)));
        }
    }

    public KnownClusters.Marks marks(String clusterId) {
        return settings.clusters().marks().getOrDefault(clusterId, KnownClusters.Marks.NONE);
    }

    public void rememberMarks(String clusterId, KnownClusters.Marks marks) {
        change(settings.with(settings.clusters().with(clusterId, marks)));
    }

    public void remember(Settings.Dividers dividers) {
        change(settings.with(dividers));
    }

    /** Restores the window's saved bounds, if they are still on a screen. */
    public void restore(Stage stage) {
        Optional<Settings.Bounds> bounds = settings.bounds().filter(SettingsStore::isOnScreen);
        bounds.ifPresentOrElse(
                known -> {
                    stage.setX(known.x());
                    stage.setY(known.y());
                    stage.setWidth(known.width());
                    stage.setHeight(known.height());
                    stage.setMaximized(known.isMaximized());
                },
                () -> {
                    Rectangle2D screen = Screen.getPrimary().getVisualBounds();
                    stage.setWidth(Math.min(WIDTH, screen.getWidth()));
                    stage.setHeight(Math.min(HEIGHT, screen.getHeight()));
                });
        // The window manager adds and reports the frame only after the window is shown.
        stage.sceneProperty()
                .flatMap(Scene::yProperty)
                .subscribe((_, _) -> background.mailbox().post(() -> {
                    boolean spansScreens = Screen.getScreensForRectangle(
                                            stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight())
                                    .size()
                            > 1;
                    if (!stage.isMaximized() && !stage.isFullScreen() && !(bounds.isPresent() && spansScreens)) {
                        Screens.keepInside(stage);
                    }
                }));
    }

    private static boolean isOnScreen(Settings.Bounds bounds) {
        return Screen.getScreensForRectangle(bounds.x() + MIN_VISIBLE / 2, bounds.y(), MIN_VISIBLE, MIN_VISIBLE)
                .stream()
                .anyMatch(screen ->
                        screen.getVisualBounds().contains(bounds.x() + MIN_VISIBLE, bounds.y() + MIN_VISIBLE / 2));
    }

    private void change(Settings next) {
        if (next.equals(settings)) {
            return;
        }
        settings = next;
        background.run(this::write, problem -> {
            problem.filter(_ -> !hasWarned).ifPresent(warn);
            hasWarned = problem.isPresent();
        });
    }

    /** Always writes the latest settings, so that a delayed task cannot save outdated ones. */
    private synchronized Optional<String> write() {
        try {
            file.save(settings);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }
}
