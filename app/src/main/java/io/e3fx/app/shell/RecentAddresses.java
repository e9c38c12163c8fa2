package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.RecentCluster;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/** Keeps in Home's Recent list only the clusters that an address and a login are enough to open. Confined to the FX thread. */
final class RecentAddresses {

    private final SettingsStore settingsStore;
    private final ObjectProperty<List<RecentCluster>> listed = new SimpleObjectProperty<>();

    RecentAddresses(SettingsStore settingsStore) {
        this.settingsStore = settingsStore;
        listed.set(settingsStore.settings().clusters().recent());
    }

    ObservableValue<List<RecentCluster>> listedProperty() {
        return listed;
    }

    void forget(RecentCluster cluster) {
        settingsStore.forgetRecent(cluster);
        listed.set(settingsStore.settings().clusters().recent());
    }

    /** Lists the tab's cluster first. A tab without a user keeps the row's, because it may have yet to sign in. */
    void add(RemoteTab tab) {
        boolean isSaved = settingsStore.connectionsProperty().get().stream().anyMatch(tab::isAtAddressOf);
        if (isSaved || !tab.reopensByAddress(settingsStore.separator())) {
            return;
        }
        String user = tab.access()
                .credentials()
                .map(Credentials::user)
                .or(() -> rowsOf(tab.connection()).stream()
                        .map(RecentCluster::user)
                        .findFirst())
                .orElse("");
        settingsStore.rememberRecent(
                new RecentCluster(String.join(",", tab.access().addressTexts()), user));
        listed.set(settingsStore.settings().clusters().recent());
    }

    /** Forgets the row's user if the tab has connected without one, so that the row asks for no needless password. */
    void connected(RemoteTab tab) {
        // v2 admits guests while authentication is enabled.
        boolean needsNoLogin =
                tab.access().credentials().isEmpty() && tab.access().api() == ApiVersion.V3;
        if (needsNoLogin
                && rowsOf(tab.connection()).stream().anyMatch(row -> !row.user().isEmpty())) {
            drop(tab.connection());
            add(tab);
        }
    }

    /** Removes the rows that would open this connection's cluster without its settings. */
    void drop(Connection connection) {
        rowsOf(connection).forEach(this::forget);
    }

    private List<RecentCluster> rowsOf(Connection connection) {
        return settingsStore.settings().clusters().recent().stream()
                .filter(row -> row.origin().sharesAddress(connection.origin()))
                .toList();
    }
}
