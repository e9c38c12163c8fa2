package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.fx.Background;
import io.e3fx.app.keys.ColumnWidths;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.tabs.OpenTabs;
import io.e3fx.launcher.client.ApiVersion;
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
import javafx.stage.Screen;
import javafx.stage.Stage;

/** Keeps the settings, puts the window where it was, and writes changes in the background. */
public final class SettingsStore {

    /** How wide a window is that was never shown before. */
    public static final double WIDTH = 1280;

    /** How high a window is that was never shown before. */
    public static final double HEIGHT = 800;

    private static final double LEAST_VISIBLE = 80;

    private final SettingsFile file;
    private final Background background;
    private final Consumer<String> warn;
    private final ObjectProperty<ColumnWidths> columns = new SimpleObjectProperty<>(ColumnWidths.styled());
    private final ObjectProperty<List<String>> production = new SimpleObjectProperty<>();
    private final ObjectProperty<List<Connection>> connections = new SimpleObjectProperty<>();
    private final BooleanProperty keepsClustersRunning = new SimpleBooleanProperty();
    private volatile Settings settings;
    private boolean hasWarned;

    /**
     * What was saved last.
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

    /** How wide the columns of directories are, on all pages; kept as they change. */
    public ObjectProperty<ColumnWidths> columnsProperty() {
        return columns;
    }

    /** The settings as they are now. */
    public Settings settings() {
        return settings;
    }

    /** Whether local clusters that the app starts keep running after it quits; saved when it changes. */
    BooleanProperty keepsClustersRunningProperty() {
        return keepsClustersRunning;
    }

    /** The separator of v3 keys for new connections and local clusters. */
    char separator() {
        return settings.preferences().separator();
    }

    void rememberSeparator(char separator) {
        change(settings.withSeparator(separator));
    }

    /** Keeps another appearance. */
    public void remember(Settings.Appearance appearance) {
        change(settings.with(appearance));
    }

    /** Keeps how large everything is. */
    void rememberZoom(int percent) {
        change(settings.withZoom(percent));
    }

    /** Keeps in which language the texts are. */
    void remember(Settings.Language language) {
        change(settings.with(language));
    }

    /** Keeps whether lines of values are broken. */
    public void remember(Settings.Wrapping wrapping) {
        change(settings.with(wrapping));
    }

    /** Keeps an address that was used. */
    public void rememberRecent(String address) {
        change(settings.with(settings.clusters().withRecent(address)));
    }

    /** The connections that somebody keeps; kept as they change. */
    ObjectProperty<List<Connection>> connectionsProperty() {
        return connections;
    }

    /** Keeps which pages are open, from left to right. */
    void rememberOpen(List<Connection> pages) {
        change(settings.with(settings.clusters().withOpen(pages)));
    }

    /** Stores the keyspace that the user selected. */
    void rememberKeyspace(ClusterAccess access) {
        change(settings.with(settings.clusters().withKeyspace(access.places().getFirst(), access.api())));
    }

    /** The same connection, on v2 if the user left the cluster there. */
    ClusterAccess asLeft(ClusterAccess access) {
        boolean isV2 = settings.clusters().leftOnV2().contains(access.places().getFirst());
        return isV2 ? access.with(ApiVersion.V2) : access;
    }

    /** Addresses of clusters that others depend on. */
    ObservableValue<List<String>> productionProperty() {
        return production;
    }

    /** Keeps that others depend on the cluster at these addresses. */
    void markProduction(List<String> addresses) {
        change(settings.with(settings.clusters().withProduction(addresses)));
        production.set(settings.clusters().production());
    }

    /** Keeps that nobody does. */
    void unmarkProduction(List<String> addresses) {
        change(settings.with(settings.clusters().withoutProduction(addresses)));
        production.set(settings.clusters().production());
    }

    /** Keeps where the window is. */
    public void remember(Stage stage) {
        change(settings.with(new Settings.Bounds(
                stage.getX(), stage.getY(), stage.getWidth(), stage.getHeight(), stage.isMaximized())));
    }

    /** What was open in this cluster when it was used last. */
    public OpenTabs tabs(String clusterId) {
        return settings.clusters().tabs().getOrDefault(clusterId, OpenTabs.none());
    }

    /** Keeps what is open in this cluster. */
    public void rememberTabs(String clusterId, OpenTabs open) {
        if (!open.equals(tabs(clusterId))) {
            change(settings.with(settings.clusters().with(clusterId, open)));
        }
    }

    /** What was marked in this cluster. */
    KnownClusters.Marks marks(String clusterId) {
        return settings.clusters().marks().getOrDefault(clusterId, KnownClusters.Marks.NONE);
    }

    /** Keeps what is marked in this cluster. */
    void rememberMarks(String clusterId, KnownClusters.Marks marks) {
        change(settings.with(settings.clusters().with(clusterId, marks)));
    }

    /** Keeps where the dividers are. */
    public void remember(Settings.Dividers dividers) {
        change(settings.with(dividers));
    }

    /** Puts the window where it was, if that is still on a screen. */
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
    }

    private static boolean isOnScreen(Settings.Bounds bounds) {
        return Screen.getScreensForRectangle(bounds.x() + LEAST_VISIBLE / 2, bounds.y(), LEAST_VISIBLE, LEAST_VISIBLE)
                .stream()
                .anyMatch(screen ->
                        screen.getVisualBounds().contains(bounds.x() + LEAST_VISIBLE, bounds.y() + LEAST_VISIBLE / 2));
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

    /** Writes what holds by now: whoever comes last does not write what was before. */
    private synchronized Optional<String> write() {
        try {
            file.save(settings);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }
}
