package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.RecentCluster;
import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.keys.tabs.OpenTabs;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.members.ObservedCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.stage.Stage;
import javafx.util.Subscription;

/** Holds the current settings, saves changes in the background, and restores the window's position. */
public final class SettingsStore {

    public static final double WIDTH = 1280;

    public static final double HEIGHT = 800;

    private final SettingsFile file;
    private final Background background;
    private final Consumer<String> warn;
    private final ObjectProperty<ColumnWidths> columns;
    private final ObjectProperty<Settings.DetailsChoice> detailsChoice;
    private final ObjectProperty<List<Connection>> connections;
    private final ObjectProperty<Boolean> keepsClustersRunning;
    private final ObjectProperty<Settings.Appearance> appearance;
    private final ObjectProperty<Integer> zoomPercent;
    private final ObjectProperty<Settings.Language> language;
    private final ObjectProperty<Character> separator;
    private final ObjectProperty<Settings.Wrapping> wrapping;
    private final ObjectProperty<Boolean> formatsJson;
    private final ObjectProperty<RecentExports> exports;
    private final ObjectProperty<Optional<Settings.Bounds>> windowBounds;
    private final ObjectProperty<Settings.Dividers> dividers;
    private final ObjectProperty<String> selectedTab;
    private final ObjectProperty<KnownClusters> clusters;
    private final ObservableValue<ProductionMarks> production;
    private final ObservableValue<ClusterPins> pins;
    private volatile Settings settings;
    private boolean hasWarned;

    /**
     * Starts from the loaded settings.
     *
     * @param warn notified when a save fails; not notified again until the saved connections change
     */
    public SettingsStore(SettingsFile file, Settings settings, Background background, Consumer<String> warn) {
        this.file = file;
        this.settings = settings;
        this.background = background;
        this.warn = warn;
        appearance = stored(settings.preferences().appearance());
        zoomPercent = stored(settings.preferences().zoomPercent());
        language = stored(settings.preferences().language());
        separator = stored(settings.preferences().separator());
        keepsClustersRunning = stored(settings.preferences().keepsClustersRunning());
        wrapping = stored(settings.wrapping());
        formatsJson = stored(settings.formatsJson());
        exports = stored(settings.exports());
        windowBounds = stored(settings.bounds());
        dividers = stored(settings.dividers());
        columns = stored(settings.dividers().columns());
        detailsChoice = stored(settings.dividers().detailsChoice());
        selectedTab = stored(settings.selectedTab());
        clusters = stored(settings.clusters());
        production = clusters.map(KnownClusters::production);
        pins = clusters.map(KnownClusters::pins);
        connections = new SimpleObjectProperty<>(settings.clusters().connections());
        connections.subscribe(now -> {
            hasWarned = false;
            clusters.set(clusters.get().with(now));
        });
    }

    /** Whether the user has opened or closed the Details pane, shared by all pages; saved when it changes. */
    public ObjectProperty<Settings.DetailsChoice> detailsChoiceProperty() {
        return detailsChoice;
    }

    /** The column widths of the directory table, shared by all pages; saved when they change. */
    public ObjectProperty<ColumnWidths> columnsProperty() {
        return columns;
    }

    public ObjectProperty<RecentExports> exportsProperty() {
        return exports;
    }

    public Settings settings() {
        return settings;
    }

    ObjectProperty<Settings.Language> languageProperty() {
        return language;
    }

    public ObjectProperty<Character> separatorProperty() {
        return separator;
    }

    /** Whether local clusters that the app starts keep running after it quits; saved when it changes. */
    public ObjectProperty<Boolean> keepsClustersRunningProperty() {
        return keepsClustersRunning;
    }

    /** The separator of v3 keys for new connections and local clusters. */
    public char separator() {
        return settings.preferences().separator();
    }

    public void remember(Settings.Appearance appearance) {
        this.appearance.set(appearance);
    }

    public void rememberZoom(int percent) {
        zoomPercent.set(percent);
    }

    public void remember(Settings.Wrapping wrapping) {
        this.wrapping.set(wrapping);
    }

    public void rememberFormatsJson(boolean isFormatted) {
        formatsJson.set(isFormatted);
    }

    public void rememberRecent(RecentCluster cluster) {
        clusters.set(clusters.get().withRecent(cluster));
    }

    public void forgetRecent(RecentCluster cluster) {
        clusters.set(clusters.get().withoutRecent(cluster));
    }

    /** The saved connections. Changes are written to the settings file. */
    public ObjectProperty<List<Connection>> connectionsProperty() {
        return connections;
    }

    /** Saves the open cluster tabs, from left to right, and which tab is selected. */
    public void rememberOpen(List<OpenCluster> pages, String selected) {
        selectedTab.set(selected);
        clusters.set(clusters.get().withOpen(pages));
    }

    /** Relates the tab with this connection name, which may be empty, to the other connections. */
    public Ownership ownership(String name, ConnectionSettings access) {
        if (access.localId().isPresent()) {
            return Ownership.LOCAL;
        }
        KnownClusters known = clusters.get();
        Stream<Origin> visited =
                known.keyspaceIds().stream().filter(KeyspaceIds::hasAddresses).map(KeyspaceIds::place);
        return new Ownership(
                new Origin(name, access.storageKeys()),
                known.connections().stream().map(Connection::origin).toList(),
                known.openConnections().stream().map(Connection::origin).toList(),
                Stream.concat(known.recent().stream().map(RecentCluster::origin), visited)
                        .toList());
    }

    /** Calls back when the saved connections or their tabs change. */
    public Subscription onConnectionsChanged(Runnable changed) {
        return clusters.map(known -> List.of(known.connections(), known.open())).subscribe((_, _) -> changed.run());
    }

    public ObservableValue<ClusterPins> pinsProperty() {
        return pins;
    }

    public ClusterPins pins() {
        return clusters.get().pins();
    }

    /** Forgets the clusters of deleted connections that have no tab, so that a new namesake does not inherit one. */
    public void forgetUnusedPins() {
        rememberPins(clusters.get().pinsInUse());
    }

    public void rememberPins(ClusterPins pins) {
        if (!pins.equals(pins())) {
            clusters.set(clusters.get().with(pins));
        }
    }

    /** Stores the keyspace that the user selected. */
    public void rememberKeyspace(ConnectionSettings access) {
        String address = access.storageKeys().getFirst().text();
        // Earlier releases stored a local cluster's selection under its address, so clear that entry.
        clusters.set(clusters.get()
                .withoutKeyspace(address)
                .withKeyspace(access.localId().orElse(address), access.api()));
    }

    /** Forgets which keyspace of a local cluster was selected. */
    public void forgetKeyspace(ConnectionSettings access) {
        KnownClusters rest =
                clusters.get().withoutKeyspace(access.storageKeys().getFirst().text());
        clusters.set(access.localId().map(rest::withoutKeyspace).orElse(rest));
    }

    /**
     * Stores a detected v2 keyspace, so that a first v3 key does not change how the tab reopens. A detected v3 is not
     * stored: it is detected again if it has keys, and is only the default otherwise.
     */
    public void rememberDetectedKeyspace(ConnectionSettings access) {
        if (access.api() == ApiVersion.V2 && withLastKeyspace(access).api() == ApiVersion.V2) {
            rememberKeyspace(access);
        }
    }

    /** Returns the connection, switched to the keyspace that the user last selected for the cluster. */
    public ConnectionSettings withLastKeyspace(ConnectionSettings access) {
        Map<String, ApiVersion> last = settings.clusters().keyspaces();
        return access.localId()
                .map(last::get)
                .or(() -> Optional.ofNullable(
                        last.get(access.storageKeys().getFirst().text())))
                .map(access::with)
                .orElse(access);
    }

    /** The clusters marked as production. */
    public ObservableValue<ProductionMarks> productionProperty() {
        return production;
    }

    /** Describes the cluster of the tab with this connection name, which may be empty. */
    public ClusterSighting sighting(String name, KeyspaceSession session, ObservedCluster members) {
        ConnectionSettings access = session.access();
        Origin own = new Origin(name, access.storageKeys());
        boolean isProduction = access.cautions().contains(WriteCaution.PRODUCTION);
        // An edit may have moved the saved connection away from the tab.
        Connection.Kind environment = OpenCluster.find(name, connections.get())
                .filter(saved -> saved.origin().sharesAddress(own))
                .map(Connection::kind)
                .orElse(isProduction ? Connection.Kind.PRODUCTION : Connection.Kind.OTHER);
        return ClusterSighting.of(access, environment, session.etcdClusterId(), members);
    }

    public void markProduction(List<Address> addresses) {
        remember(clusters.get().production().with(addresses));
    }

    public void remember(ProductionMarks production) {
        if (!production.equals(clusters.get().production())) {
            clusters.set(clusters.get().with(production));
        }
    }

    /** Saves the window's position and size. */
    public void remember(Stage stage) {
        WindowBounds.store(stage, windowBounds);
    }

    /** The keys that were open when the cluster was last used. */
    public OpenTabs tabs(String clusterId) {
        return settings.clusters().tabs().getOrDefault(clusterId, OpenTabs.none());
    }

    public void rememberTabs(String clusterId, OpenTabs open) {
        if (!open.equals(tabs(clusterId))) {
            clusters.set(clusters.get().with(clusterId, open));
        }
    }

    public Browsing browsing(String clusterId) {
        return settings.clusters().browsing().getOrDefault(clusterId, Browsing.NONE);
    }

    public void rememberBrowsing(String clusterId, Browsing now) {
        if (!now.equals(browsing(clusterId))) {
            clusters.set(clusters.get().with(clusterId, now));
        }
    }

    public KnownClusters.Marks marks(String clusterId) {
        return settings.clusters().marks().getOrDefault(clusterId, KnownClusters.Marks.NONE);
    }

    public ObservableValue<KnownClusters.Marks> marksProperty(String clusterId) {
        return clusters.map(known -> known.marks().getOrDefault(clusterId, KnownClusters.Marks.NONE));
    }

    public void rememberMarks(String clusterId, KnownClusters.Marks marks) {
        if (!marks.equals(marks(clusterId))) {
            clusters.set(clusters.get().with(clusterId, marks));
        }
    }

    /** Returns the ID of the open keys, marks and browsing state with which a page would start. */
    public String sourceId(String clusterId, ConnectionSettings access) {
        KnownClusters known = clusters.get();
        if (access.localId().isPresent()) {
            String id = KeyspaceSession.keyspaceId(access.localId().get(), access.api());
            return known.has(id) ? id : clusterId;
        }
        return KeyspaceIds.source(clusterId, ownership("", access), known.keyspaceIds());
    }

    /** Returns the ID under which a page stores that state, after copying the {@linkplain #sourceId source} there. */
    public String claimId(String clusterId, ConnectionSettings access) {
        String source = sourceId(clusterId, access);
        String id = access.localId()
                .map(local -> KeyspaceSession.keyspaceId(local, access.api()))
                .orElseGet(() -> KeyspaceIds.own(
                        clusterId, ownership("", access), clusters.get().keyspaceIds()));
        rememberTabs(id, tabs(source));
        rememberMarks(id, marks(source));
        rememberBrowsing(id, browsing(source));
        // A remote cluster may have a twin that still needs the source.
        if (access.localId().isPresent() && !source.equals(id)) {
            clusters.set(clusters.get().without(source));
        }
        if (access.localId().isEmpty()) {
            inherit(
                    KeyspaceIds.own(
                            KeyspaceIds.waiting(clusterId),
                            ownership("", access),
                            clusters.get().keyspaceIds()),
                    id);
        }
        return id;
    }

    /** Passes a cluster's marks and open keys to the next cluster that is opened at these addresses. It keeps its own. */
    public void bequeath(String etcdClusterId, ConnectionSettings access) {
        Origin tab = new Origin("", access.storageKeys());
        for (String id :
                KeyspaceIds.ofCluster(etcdClusterId, tab, clusters.get().keyspaceIds())) {
            rememberMarks(
                    KeyspaceIds.waiting(id), marks(KeyspaceIds.waiting(id)).and(marks(id)));
            rememberTabs(KeyspaceIds.waiting(id), tabs(id));
        }
    }

    private void inherit(String waitingId, String id) {
        if (!clusters.get().has(waitingId)) {
            return;
        }
        rememberMarks(id, marks(id).and(marks(waitingId)));
        if (tabs(id).paths().isEmpty()) {
            rememberTabs(id, tabs(waitingId));
        }
        clusters.set(clusters.get().without(waitingId));
    }

    /** Forgets a keyspace of a deleted local cluster. */
    public void forget(String id) {
        clusters.set(clusters.get().without(id).withoutKeyspace(id));
    }

    public void remember(Settings.Dividers dividers) {
        this.dividers.set(dividers);
    }

    /** Restores the bounds of a window that has its scene, and saves them when they change. */
    public void restore(Stage stage) {
        new WindowBounds(stage, windowBounds, background.mailbox()).restore();
    }

    /**
     * Saves the settings and returns the error message, if any. Reads the settings when it runs rather than when it is
     * scheduled, so that a delayed save cannot write outdated ones.
     */
    private synchronized Optional<String> write() {
        try {
            file.save(settings);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /** Creates a property that saves the settings whenever it changes. */
    private <T> ObjectProperty<T> stored(T initial) {
        ObjectProperty<T> setting = new SimpleObjectProperty<>(initial);
        setting.subscribe((_, _) -> save());
        return setting;
    }

    private void save() {
        Settings.Preferences preferences = new Settings.Preferences(
                appearance.get(), zoomPercent.get(), language.get(), separator.get(), keepsClustersRunning.get());
        settings = new Settings(
                preferences,
                windowBounds.get(),
                dividers.get().with(columns.get(), detailsChoice.get()),
                wrapping.get(),
                formatsJson.get(),
                exports.get(),
                clusters.get(),
                selectedTab.get());
        background.run(this::write, problem -> {
            problem.filter(_ -> !hasWarned).ifPresent(warn);
            hasWarned = problem.isPresent();
        });
    }
}
