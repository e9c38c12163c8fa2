package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.shell.settings.SettingsStore;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/** Keeps in Home's Recent list only the clusters that an address is enough to open. Confined to the FX thread. */
final class RecentAddresses {

    private final SettingsStore settingsStore;
    private final ObjectProperty<List<String>> listed = new SimpleObjectProperty<>();

    RecentAddresses(SettingsStore settingsStore) {
        this.settingsStore = settingsStore;
        listed.set(settingsStore.settings().clusters().recent());
    }

    ObservableValue<List<String>> listedProperty() {
        return listed;
    }

    void forget(String addresses) {
        settingsStore.forgetRecent(addresses);
        listed.set(settingsStore.settings().clusters().recent());
    }

    void add(RemoteTab tab) {
        boolean isSaved = settingsStore.connectionsProperty().get().stream().anyMatch(tab::isAtAddressOf);
        if (!isSaved && tab.reopensByAddress(settingsStore.separator())) {
            settingsStore.rememberRecent(String.join(",", tab.access().addressTexts()));
            listed.set(settingsStore.settings().clusters().recent());
        }
    }

    /** Removes the rows that would open this connection's cluster without its settings. */
    void drop(Connection connection) {
        for (String addresses : settingsStore.settings().clusters().recent()) {
            if (Origin.at(addresses).sharesAddress(connection.origin())) {
                forget(addresses);
            }
        }
    }
}
