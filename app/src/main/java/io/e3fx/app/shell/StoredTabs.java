package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.OpenCluster;
import io.e3fx.app.shell.settings.SettingsStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javafx.scene.control.Tab;
import javafx.util.Subscription;

/** Reopens the tabs of the previous run, and stores the open tabs and the selected one. Confined to the FX thread. */
final class StoredTabs {

    private static final String HOME = "home";

    /** Followed by an index into the stored tabs. */
    private static final String REMOTE = "open:";

    /** Followed by the name of a local cluster. */
    private static final String LOCAL = "local:";

    /** The property of a reopened tab that has its index in the previous run. */
    private static final Object FORMER_INDEX = new Object();

    private final ClusterTabs tabs;
    private final RemoteTabs remoteTabs;
    private final SettingsStore settingsStore;
    private final BooleanSupplier isAwaited;
    private final List<OpenCluster> previous;
    private final String lastUsed;
    private final List<Reopening> unfinished = new ArrayList<>();
    private boolean isClosed;

    StoredTabs(ClusterTabs tabs, TabRequests requests, RemoteTabs remoteTabs, SettingsStore settingsStore) {
        this.tabs = tabs;
        this.remoteTabs = remoteTabs;
        this.settingsStore = settingsStore;
        isAwaited = requests.startAtLaunch();
        previous = settingsStore.settings().clusters().open();
        String stored = settingsStore.settings().selectedTab();
        lastUsed = stored.isEmpty() && !previous.isEmpty() ? REMOTE + (previous.size() - 1) : stored;
    }

    /** Reopens the remote clusters, and stores the tabs until unsubscribed. */
    Subscription restore(ConnectionCommands connections) {
        List<ConnectionOpener.Request> requests = new ArrayList<>();
        for (int index = 0; index < previous.size(); index++) {
            Optional<Connection> connection = previous.get(index)
                    .resolve(settingsStore.connectionsProperty().get());
            if (connection.isPresent()) {
                Reopening tab = new Reopening(index);
                unfinished.add(tab);
                requests.add(new ConnectionOpener.Request(
                        connection.get(), tab::isAwaited, settingsStore::withLastKeyspace, tab));
            }
        }
        connections.reopen(requests);
        return tabs.onChange(this::store)
                .and(settingsStore.connectionsProperty().subscribe((_, _) -> store()))
                .and(() -> isClosed = true);
    }

    /** Whether to select the tab of this running cluster: it was used last, or there was no tab to return to. */
    boolean isAwaited(LocalViewModel cluster) {
        return (lastUsed.isEmpty() || lastUsed.equals(LOCAL + cluster.name())) && isAwaited.getAsBoolean();
    }

    private void store() {
        if (isClosed) {
            return;
        }
        List<OpenCluster> open = new ArrayList<>();
        remoteTabs.all().forEach(tab -> open.add(remoteTabs.stored(tab)));
        Optional<OpenCluster> selected = Optional.ofNullable(
                        tabs.selectedProperty().getValue())
                .filter(remoteTabs.all()::contains)
                .map(remoteTabs::stored);
        // Quitting must not lose the tabs that have not opened yet.
        for (Reopening tab : unfinished) {
            open.add(Math.min(tab.index, open.size()), previous.get(tab.index));
            if (tab.isAwaited()) {
                selected = Optional.of(previous.get(tab.index));
            }
        }
        settingsStore.rememberOpen(
                open, selected.map(tab -> REMOTE + open.indexOf(tab)).orElseGet(this::localOrHome));
    }

    private String localOrHome() {
        boolean hasChoice = tabs.liveCountProperty().getValue() > 0;
        return tabs.localProperty()
                .getValue()
                .map(cluster -> LOCAL + cluster.name())
                .orElse(hasChoice ? HOME : "");
    }

    /** A tab of the previous run. It returns to its place, even if those to its right were faster. */
    private final class Reopening implements ConnectionOpener.Target {
        private final int index;

        Reopening(int index) {
            this.index = index;
        }

        boolean isAwaited() {
            return lastUsed.equals(REMOTE + index) && isAwaited.getAsBoolean();
        }

        @Override
        public void accept(ConnectionSettings access, Connection connection, boolean selects) {
            unfinished.remove(this);
            List<Tab> all = tabs.pane().getTabs();
            int position = IntStream.range(0, all.size())
                    .filter(at ->
                            all.get(at).getProperties().get(FORMER_INDEX) instanceof Integer other && other > index)
                    .findFirst()
                    .orElse(all.size());
            remoteTabs
                    .openAt(position, access, connection, selects)
                    .getProperties()
                    .put(FORMER_INDEX, index);
        }

        @Override
        public void ended() {
            unfinished.remove(this);
            store();
        }
    }
}
