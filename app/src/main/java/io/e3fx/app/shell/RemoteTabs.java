package io.e3fx.app.shell;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.Connections;
import io.e3fx.app.connect.KeychainEdit;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeLogId;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.ConnectionEvent;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.settings.OpenCluster;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.Tab;
import javafx.stage.Window;
import javafx.util.Subscription;

/** Opens the tabs of remote clusters. A tab follows the saved connection of its name. Confined to the FX thread. */
final class RemoteTabs {

    private final Window window;
    private final ClusterTabs tabs;
    private final PageFactory factory;
    private final KeychainUpdates keychain;
    private final SettingsStore settingsStore;
    private final FxMailbox mailbox;
    private final ChangeLogs changeLogs;
    private final RecentAddresses recent;
    private final TabEvents events;

    RemoteTabs(
            Window window,
            ClusterTabs tabs,
            PageFactory factory,
            KeychainUpdates keychain,
            RecentAddresses recent,
            SettingsStore settingsStore,
            PageContext context) {
        this.window = window;
        this.tabs = tabs;
        this.factory = factory;
        this.keychain = keychain;
        this.recent = recent;
        this.settingsStore = settingsStore;
        this.mailbox = context.background().mailbox();
        this.changeLogs = context.changeLogs();
        this.events = new TabEvents(tabs.pane().getTabs(), this::changed);
    }

    /** Keeps the tabs' titles and the recent addresses up to date, until unsubscribed. */
    Subscription follow() {
        return events.follow()
                .and(tabs.onChange(this::updateTitles))
                .and(settingsStore.connectionsProperty().subscribe(saved -> saved.forEach(recent::drop)));
    }

    /** Shows a cluster that the user has asked for in the connection's tab, or in a new one. */
    void open(ConnectionSettings found, Connection from, boolean selects) {
        recent.add(state(openAt(tabs.pane().getTabs().size(), found, from, selects)));
    }

    /** Returns the connection's tab, or inserts one at this position. */
    Tab openAt(int position, ConnectionSettings found, Connection from, boolean selects) {
        ConnectionSettings pinned = found.expecting(settingsStore.pins().idOf(from.origin()));
        RemoteTab opened = withSavedLock(
                new RemoteTab(from, from.api().isPresent() ? pinned : settingsStore.withLastKeyspace(pinned)));
        ConnectionSettings access = opened.access();
        markIfProduction(access);
        Tab tab = find(opened)
                .orElseGet(() -> tabs.open(
                        position, opened.title(), factory.create(access, MemberActions.none()), Optional.of(opened)));
        RemoteTab state = state(tab);
        if (state.pending().isPresent() || hasOtherPassword(state, opened)) {
            reconnect(tab, access, opened.connection(), () -> {});
        } else if (from.name().isEmpty()) {
            set(tab, state);
        } else {
            set(tab, state.following(from, state.access().withCautions(access.cautions())));
        }
        learnCluster(tab);
        if (selects) {
            select(tab, state(tab).pending().isEmpty() ? Optional.of(access.api()) : Optional.empty());
        }
        return tab;
    }

    /** Locks an unnamed tab at an address of a saved read-only connection. */
    private RemoteTab withSavedLock(RemoteTab tab) {
        boolean isLocked = tab.name().isEmpty()
                && settingsStore.connectionsProperty().get().stream()
                        .filter(saved -> saved.form().cautions().contains(WriteCaution.READ_ONLY))
                        .anyMatch(tab::isAtAddressOf);
        return isLocked ? tab.readOnly() : tab;
    }

    private static boolean hasOtherPassword(RemoteTab tab, RemoteTab opened) {
        return tab.isOf(opened.connection())
                && tab.access().identity().equals(opened.access().identity())
                && !tab.access().credentials().equals(opened.access().credentials());
    }

    /** Selects the tab that already has the connection's settings. Returns whether there is one. */
    boolean select(Connection connection) {
        Optional<Tab> current = tabOf(connection)
                .or(() -> signedInLike(connection))
                .filter(tab -> state(tab).pending().isEmpty());
        current.ifPresent(tab -> select(tab, connection.api()));
        return current.isPresent();
    }

    /** Returns the pages of a tab that is connected with these settings, saved or not. */
    Optional<ClusterPages> pagesOf(Connection connection) {
        return all().stream()
                .filter(tab -> state(tab).pending().isEmpty() && state(tab).isOf(connection))
                .findFirst()
                .or(() -> signedInLike(connection))
                .map(RemoteTabs::pages);
    }

    private Optional<Tab> signedInLike(Connection unsaved) {
        return all().stream()
                .filter(tab -> state(tab).isSignedInLike(unsaved))
                .filter(tab ->
                        !pages(tab).shown().cluster().statusProperty().get().isDifferentCluster())
                .findFirst();
    }

    void select(Tab tab, Optional<ApiVersion> api) {
        tabs.select(tab, api.orElse(pages(tab).access().api()));
        tabs.focusPage();
    }

    private Optional<Tab> find(RemoteTab opened) {
        if (opened.name().isEmpty()) {
            // An address means the cluster that has it now, so a tab that waits for another one is of no use.
            return openedWith(opened.access())
                    .filter(all()::contains)
                    .filter(tab ->
                            !pages(tab).shown().cluster().statusProperty().get().isDifferentCluster())
                    .findFirst();
        }
        ConnectForm form = opened.asConnection().form();
        return tabOf(opened.connection())
                .or(() -> openedWith(opened.access())
                        .filter(named("")::contains)
                        .filter(tab -> state(tab).asConnection().form().connectsLike(form))
                        .findFirst());
    }

    private Stream<Tab> openedWith(ConnectionSettings access) {
        // A tab at the same address may show the cluster that has the port today.
        return tabs.openedWith(access)
                .filter(tab -> access.expectedId().isEmpty()
                        || access.expectedId().equals(pages(tab).access().expectedId()))
                .filter(tab ->
                        ClusterTabs.remote(tab).flatMap(RemoteTab::pending).isEmpty());
    }

    private Optional<Tab> tabOf(Connection saved) {
        return all().stream()
                .filter(tab -> !saved.name().isEmpty() && state(tab).isOf(saved))
                .findFirst();
    }

    /** Shows a tab's cluster as another user. That user's tab follows the same connection. */
    void openAs(Tab source, ConnectionSettings access) {
        Optional<RemoteTab> state = ClusterTabs.remote(source).map(from -> from.openedAs(access));
        MemberActions actions = pages(source).shown().cluster().memberActions();
        Tab tab = openedWith(access)
                .findFirst()
                .orElseGet(() -> tabs.open(
                        tabs.pane().getTabs().size(), access.title(), factory.create(access, actions), state));
        events.log(tab, ConnectionEvent.SIGNED_IN);
        select(tab, Optional.of(access.api()));
    }

    /** Notes that the tab's cluster has accepted new credentials. */
    void signedIn(Tab tab, ConnectionSettings access) {
        events.log(tab, ConnectionEvent.SIGNED_IN);
        if (!all().contains(tab)) {
            return;
        }
        updateTitles();
        if (state(tab).reopensByAddress(settingsStore.separator())) {
            recent.add(state(tab));
        } else {
            recent.drop(state(tab).connection());
        }
        // Each API has its own users, but the keychain has one entry. It keeps a password that works in v3.
        boolean keepsV3Password = access.api() == ApiVersion.V2 && pages(tab).isConnected(ApiVersion.V3);
        if (!keepsV3Password && access.credentials().isPresent()) {
            ClusterTabs.update(tab, state -> state.withNewLogin(access.credentials()));
        }
    }

    /**
     * Saves the tab's connection with its user. The password reaches the keychain once the tab has connected, and the
     * connection has the cluster's ID.
     */
    void rememberPassword(Tab tab) {
        RemoteTab state = state(tab);
        List<Connection> before = settingsStore.connectionsProperty().get();
        Connection saved = state.withKeychainLogin(before);
        settingsStore.forgetUnusedPins();
        settingsStore.connectionsProperty().set(Connections.with(before, Optional.of(saved.name()), saved));
        String keyPassword = state.connection().form().passwords().key();
        Connection withKey = saved.with(saved.form().withPasswords("", keyPassword));
        if (!keyPassword.isEmpty()) {
            keychain.submit(saved.name(), () -> KeychainEdit.NONE.saving(Optional.empty(), withKey), _ -> {});
        }
        set(
                tab,
                state.following(withKey, state.access())
                        .withNewLogin(state.access().credentials()));
        if (pages(tab).isConnected(state.access().api())) {
            changed(tab, ConnectionEvent.CONNECTED);
        }
    }

    /** Like the other {@code rememberPassword}, for the tab that has just opened this unsaved connection. */
    void rememberPassword(Connection unsaved) {
        all().stream()
                .filter(tab -> state(tab).isOf(unsaved) || state(tab).isSignedInLike(unsaved))
                .findFirst()
                .ifPresent(this::rememberPassword);
    }

    private void changed(Tab tab, ConnectionEvent event) {
        if (event != ConnectionEvent.CONNECTED || !all().contains(tab)) {
            return;
        }
        learnCluster(tab);
        recent.connected(state(tab));
        // Until now, the password could be that of another cluster at this address.
        state(tab).newLogin().ifPresent(login -> {
            ClusterTabs.update(tab, state -> state.withNewLogin(Optional.empty()));
            keychain.updatePassword(state(tab).connection(), login);
        });
    }

    /** Stores the ID of the first cluster that a connection opens. */
    private void learnCluster(Tab tab) {
        RemoteTab state = state(tab);
        boolean isKnown = settingsStore.pins().idOf(state.connection().origin()).isPresent();
        if (!isKnown && pages(tab).isConnected(state.access().api())) {
            pin(state, state.access().expectedId());
        }
    }

    /** Notes that the tab is about to reload with these settings, in which the user may have accepted another cluster. */
    void switching(Tab tab, ConnectionSettings access) {
        if (all().contains(tab)
                && !access.expectedId().equals(pages(tab).access().expectedId())) {
            events.log(tab, ConnectionEvent.CLUSTER_SWITCHED);
            if (access.expectedId().isEmpty()) {
                pages(tab).access().expectedId().ifPresent(old -> settingsStore.bequeath(old, access));
            }
            pin(state(tab), access.expectedId());
        }
    }

    private void pin(RemoteTab state, Optional<String> clusterId) {
        // With a pending edit, the tab no longer speaks for its connection.
        if (state.pending().isEmpty()) {
            settingsStore.rememberPins(
                    settingsStore.pins().with(state.connection().origin(), clusterId));
        }
    }

    /** Replaces the tab's pages, once no dialog can refer to them and the user has agreed to stop their tasks. */
    void reconnect(Tab tab, ConnectionSettings found, Connection edited, Runnable then) {
        RemoteTab waiting = state(tab).awaiting(edited, true);
        set(tab, waiting);
        Runnable replace = () -> {
            ConnectionSettings pinned = found.expecting(state(tab).expectedIdAfter(edited, settingsStore.pins()));
            ClusterTabs.update(tab, state -> state.withNewLogin(Optional.empty()));
            ConnectionSettings access = edited.api().isPresent()
                    ? pinned
                    : pinned.with(pages(tab).access().api());
            markIfProduction(access);
            tabs.replace(pages(tab), () -> factory.create(access, MemberActions.none()));
            set(tab, withSavedLock(new RemoteTab(edited, access)));
            recent.add(state(tab));
            if (tab.isSelected()) {
                tabs.focusPage();
            }
            then.run();
        };
        Dialogs.afterLastCloses(window, mailbox, () -> {
            if (isStill(tab, waiting)) {
                tabs.runningTasks().beforeReconnecting(pages(tab), replace);
            }
        });
    }

    /** Whether the tab is open, and has had no further edit. */
    boolean isStill(Tab tab, RemoteTab waiting) {
        return all().contains(tab) && state(tab).isUneditedSince(waiting);
    }

    /** Names the user too, if the tab shows a saved connection's cluster as someone else. */
    private String title(RemoteTab state) {
        String user = state.access().credentials().map(Credentials::user).orElse("");
        // A title that is an address has the user already.
        if (user.isEmpty() || !state.title().equals(state.name())) {
            return state.title();
        }
        boolean isOtherUser = OpenCluster.find(
                        state.name(), settingsStore.connectionsProperty().get())
                .map(saved -> !saved.form().user().strip().equals(user))
                .orElseGet(() -> named(state.name()).size() > 1);
        return isOtherUser ? user + "@" + state.name() : state.name();
    }

    /** A sign-in changes a tab's user, and so may a switch to its other keyspace. */
    private void updateTitles() {
        all().forEach(tab -> tabs.rename(tab, title(state(tab))));
    }

    /** Applies the state. That locks a read-only tab again in which changes were allowed. */
    void set(Tab tab, RemoteTab state) {
        if (!state.access().cautions().equals(pages(tab).access().cautions())) {
            markIfProduction(state.access());
        }
        if (state(tab).name().isEmpty() && !state.name().isEmpty()) {
            // The tab has been saved as a connection.
            changeLogs.move(ChangeLogId.of(pages(tab).access()), ChangeLogId.ofSaved(state.name()));
        }
        pages(tab).setCautions(state.access().cautions());
        tabs.setRemote(tab, state, title(state));
        if (!state.reopensByAddress(settingsStore.separator())) {
            recent.drop(state.connection());
        }
    }

    private void markIfProduction(ConnectionSettings access) {
        if (access.cautions().contains(WriteCaution.PRODUCTION)) {
            settingsStore.markProduction(access.storageKeys());
        }
    }

    /** The connection of the selected tab; empty on Home. */
    Optional<ConnectionSettings> selected() {
        return tabs.selected().map(ClusterPages::access);
    }

    OpenCluster stored(Tab tab) {
        return state(tab).stored(settingsStore.connectionsProperty().get());
    }

    List<Tab> all() {
        return tabs.pane().getTabs().stream()
                .filter(tab -> ClusterTabs.remote(tab).isPresent())
                .toList();
    }

    List<Tab> named(String name) {
        return all().stream().filter(tab -> state(tab).name().equals(name)).toList();
    }

    static RemoteTab state(Tab tab) {
        return ClusterTabs.remote(tab).orElseThrow();
    }

    static ClusterPages pages(Tab tab) {
        return ClusterTabs.pages(tab).orElseThrow();
    }
}
