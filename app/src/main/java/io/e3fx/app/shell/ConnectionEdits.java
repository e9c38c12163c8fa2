package io.e3fx.app.shell;

import static io.e3fx.app.shell.RemoteTabs.pages;
import static io.e3fx.app.shell.RemoteTabs.state;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.settings.OpenCluster;
import io.e3fx.app.shell.settings.SettingsStore;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Tab;
import javafx.util.Subscription;

/** Applies each edit of a connection to its open tabs. Confined to the FX thread. */
record ConnectionEdits(RemoteTabs remoteTabs, ConnectionCommands connections, SettingsStore settingsStore) {

    /** Keeps the tabs consistent with the saved connections, until unsubscribed. */
    Subscription followSaved() {
        return settingsStore
                .connectionsProperty()
                .subscribe(this::linkNamesakes)
                .and(settingsStore.connectionsProperty().subscribe(this::lockUnnamedTabs))
                .and(connections.onEdit(this::edited));
    }

    /** Opens the Connect dialog for the tab, if its cluster is remote. */
    void edit(Tab tab) {
        if (!remoteTabs.all().contains(tab)) {
            return;
        }
        // A tab that has data is edited to reach more members.
        AppCommand page = pages(tab).shown().cluster().lacksData() ? AppCommand.KEYS_PAGE : AppCommand.CLUSTER_PAGE;
        Runnable showResult = () -> pages(tab).shown().run(page);
        connections.editOpen(
                state(tab).asConnection(),
                (access, edited, _) -> remoteTabs.reconnect(tab, access, edited, showResult),
                saved -> {
                    remoteTabs.set(tab, state(tab).awaiting(saved, false));
                    prepare(tab, showResult);
                });
    }

    /** Applies an {@linkplain RemoteTab#edited edit} of a saved connection to its tabs. */
    private void edited(Connection old, Connection now) {
        settingsStore.remember(settingsStore.productionProperty().getValue().afterEdit(old, now, settingsStore.pins()));
        settingsStore.rememberPins(settingsStore.pins().afterEdit(old.origin(), now.origin()));
        lockUnnamedTabs(List.of(), List.of(now));
        remoteTabs.named(old.name()).forEach(tab -> follow(tab, old, now));
    }

    /** Locks the unnamed tabs at the addresses of the connections that have just been saved as read-only. */
    private void lockUnnamedTabs(List<Connection> before, List<Connection> after) {
        List<Connection> locked = after.stream()
                .filter(saved -> !before.contains(saved))
                .filter(saved -> saved.form().cautions().contains(WriteCaution.READ_ONLY))
                .toList();
        for (Tab tab : remoteTabs.named("")) {
            if (locked.stream().anyMatch(state(tab)::isAtAddressOf)) {
                remoteTabs.set(tab, state(tab).readOnly());
            }
        }
    }

    private void follow(Tab tab, Connection old, Connection now) {
        RemoteTab next = state(tab).edited(old, now);
        remoteTabs.set(tab, next);
        if (next.pending().isPresent()) {
            prepare(tab, () -> {});
        } else if (!now.api().equals(old.api())) {
            now.api().ifPresent(pages(tab)::show);
        }
    }

    /** Reconnects for the pending edit, unless the Connect dialog first passes the settings that it has checked. */
    private void prepare(Tab tab, Runnable then) {
        RemoteTab waiting = state(tab);
        Connection edited =
                waiting.connection().with(waiting.pending().orElseThrow().form());
        connections.whenKeychainIsCurrent(edited, () -> {
            if (remoteTabs.isStill(tab, waiting)) {
                connections.prepare(edited, pages(tab).access().api(), (access, filled, selects) -> {
                    if (remoteTabs.isStill(tab, waiting)) {
                        if (selects) {
                            remoteTabs.select(tab, Optional.empty());
                        }
                        remoteTabs.reconnect(tab, access, filled, then);
                    }
                });
            }
        });
    }

    /** Decides about the tabs of a deleted connection when its name returns, by an undo, a save or an import. */
    private void linkNamesakes(List<Connection> before, List<Connection> after) {
        for (Tab tab : remoteTabs.all()) {
            RemoteTab state = state(tab);
            Optional<Connection> namesake = OpenCluster.find(state.name(), after);
            if (namesake.isEmpty() || OpenCluster.find(state.name(), before).isPresent()) {
                continue;
            }
            if (OpenCluster.link(state.asConnection(), after) instanceof OpenCluster.Saved) {
                follow(tab, namesake.get(), namesake.get());
            } else {
                remoteTabs.set(tab, state.unsaved());
            }
        }
    }
}
