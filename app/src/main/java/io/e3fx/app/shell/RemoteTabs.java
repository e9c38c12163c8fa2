package io.e3fx.app.shell;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.settings.OpenCluster;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.RunningTasks;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Credentials;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.Tab;
import javafx.util.Subscription;

/** Opens and stores the tabs of remote clusters. A tab follows the saved connection of its name. Confined to the FX thread. */
final class RemoteTabs {

    private final MainWindow window;
    private final ClusterTabs tabs;
    private final ConnectionCommands connections;
    private final SettingsStore settingsStore;
    private final RunningTasks runningTasks;
    private final FxMailbox mailbox;

    /** The tabs that have not reconnected since their connection was edited. Their titles show where they still are. */
    private final Set<Tab> outdated = new HashSet<>();

    /** The outdated tabs that are about to reconnect, unless the Connect dialog first passes the settings that it has checked. */
    private final Set<Tab> queued = new HashSet<>();

    RemoteTabs(MainWindow window, ConnectionCommands connections, SettingsStore settingsStore, PageContext context) {
        this.window = window;
        this.tabs = window.tabs();
        this.connections = connections;
        this.settingsStore = settingsStore;
        this.runningTasks = new RunningTasks(window, context);
        this.mailbox = context.background().mailbox();
    }

    /** Reopens the tabs of the previous run, and stores the open tabs until unsubscribed. */
    Subscription restore() {
        connections.reopen(settingsStore.settings().clusters().openConnections());
        return tabs.onChange(this::store)
                .and(settingsStore.connectionsProperty().subscribe(this::linkNamesakes));
    }

    /** Shows the cluster in the connection's tab, or in a new one. */
    void open(ConnectionSettings found, Connection from) {
        ConnectionSettings access = from.api().isPresent() ? found : settingsStore.withLastKeyspace(found);
        remember(access, from);
        Tab tab = find(access, from)
                .orElseGet(() ->
                        tabs.open(title(from, access), window.pages(access, MemberActions.none()), Optional.of(from)));
        if (outdated.contains(tab)) {
            tabs.select(tab, pages(tab).access().api());
            reconnect(tab, access, from, window::focusPage);
            return;
        }
        if (!from.name().isEmpty()) {
            attach(tab, from);
        }
        tabs.select(tab, access.api());
        window.focusPage();
    }

    /** Selects the tab that already has the saved connection's settings. Returns whether there is one. */
    boolean select(Connection connection) {
        Optional<Tab> current = tabOf(connection).filter(tab -> saved(tab).isPresent() && !outdated.contains(tab));
        current.ifPresent(tab -> {
            tabs.select(tab, connection.api().orElse(pages(tab).access().api()));
            window.focusPage();
        });
        return current.isPresent();
    }

    private Optional<Tab> find(ConnectionSettings access, Connection from) {
        if (from.name().isEmpty()) {
            return tabs.openedWith(access).filter(tab -> !outdated.contains(tab));
        }
        Optional<Tab> unsaved = tabs.openedWith(access)
                .filter(named("")::contains)
                .filter(tab -> actual(tab).form().connectsLike(from.with(access).form()));
        return tabOf(from).or(() -> unsaved);
    }

    private Optional<Tab> tabOf(Connection from) {
        return named(from.name()).stream()
                .filter(tab -> entered(tab).form().user().equals(from.form().user()))
                .filter(tab -> outdated.contains(tab) || entered(tab).form().connectsLike(from.form()))
                .findFirst();
    }

    /** Shows the selected tab's cluster as another user. That user's tab follows the same connection. */
    void openAs(ConnectionSettings access, MemberActions actions) {
        Tab source = tabs.selectedProperty().getValue();
        Optional<Connection> connection = ClusterTabs.connection(source)
                .map(from -> outdated.contains(source)
                        ? from.named("")
                        : OpenCluster.Saved.of(from.with(access), from).applyTo(from));
        Tab tab = tabs.openedWith(access)
                .orElseGet(() -> tabs.open(access.title(), window.pages(access, actions), connection));
        tabs.select(tab, access.api());
        window.focusPage();
    }

    /** Opens the Connect dialog for the selected tab. */
    void editSelected() {
        Tab tab = tabs.selectedProperty().getValue();
        if (all().contains(tab)) {
            connections.editOpen(
                    actual(tab),
                    pages(tab).access(),
                    (access, edited) -> reconnect(tab, access, edited, () -> {
                        tabs.select(tab, pages(tab).access().api());
                        pages(tab).shown().run(AppCommand.CLUSTER_PAGE);
                    }));
        }
    }

    /** Applies an edit of a saved connection to its tabs. {@code now} has the passwords that were typed. */
    void edited(Connection old, Connection now) {
        settingsStore.remember(settingsStore.productionProperty().getValue().afterEdit(old, now));
        named(old.name()).forEach(tab -> follow(tab, old, now));
        store();
    }

    private void follow(Tab tab, Connection old, Connection now) {
        ConnectionSettings access = pages(tab).access();
        OpenCluster.Saved choices = OpenCluster.Saved.of(intended(tab), old);
        ConnectForm was = choices.applyTo(entered(tab))
                .form()
                .withPasswords(
                        access.credentials().map(Credentials::password).orElse(""),
                        entered(tab).form().files().password());
        boolean keepsLogin = old.form().user().equals(now.form().user())
                && old.form().start().equals(now.form().start());
        ConnectForm form =
                withKnownPasswords(tab, keepsLogin ? choices.applyTo(now).form() : now.form());
        Connection wanted = now.with(form);
        if (outdated.contains(tab)
                || !form.connectsLike(was)
                || !form.password().equals(was.password())) {
            // The edit may be meant for another cluster, so it lifts no protection of this one.
            protect(tab, actual(tab).form().withReadOnlyOf(form).cautions());
            tabs.setConnection(tab, wanted, access.title());
            queueReconnect(tab);
            return;
        }
        protect(tab, form.cautions());
        // A sign-in does not change which tab the connection's Open button shows.
        ConnectForm opened = keepsLogin ? entered(tab).form().withCautions(form.cautions()) : form;
        tabs.setConnection(tab, now.with(opened), tab.getText().equals(old.name()) ? now.name() : tab.getText());
        if (!now.api().equals(old.api())) {
            now.api().ifPresent(pages(tab)::show);
        }
    }

    /** Fills in the tab's passwords where none were typed. As in the keychain, a password stays with its user. */
    private static ConnectForm withKnownPasswords(Tab tab, ConnectForm form) {
        String known = pages(tab)
                .access()
                .credentials()
                .filter(login -> login.user().equals(form.user().strip()))
                .map(Credentials::password)
                .orElse("");
        ConnectForm.Files files =
                form.files().password().isEmpty() ? entered(tab).form().files() : form.files();
        boolean isTyped = !form.user().isBlank() && !form.password().isEmpty();
        return form.withPasswords(isTyped ? form.password() : known, files.password());
    }

    private void protect(Tab tab, Set<WriteCaution> cautions) {
        if (!cautions.equals(pages(tab).access().cautions())) {
            pages(tab).setCautions(cautions);
            markIfProduction(pages(tab).access());
        }
    }

    private void queueReconnect(Tab tab) {
        outdated.add(tab);
        queued.add(tab);
        mailbox.post(() -> {
            if (queued.remove(tab)) {
                Connection wanted = entered(tab);
                connections.prepare(wanted, (access, filled) -> {
                    if (outdated.contains(tab) && entered(tab).equals(wanted)) {
                        reconnect(tab, access, filled, () -> {});
                    }
                });
            }
        });
    }

    /** Replaces the tab's pages, once no dialog can refer to them and the user has agreed to stop their tasks. */
    private void reconnect(Tab tab, ConnectionSettings found, Connection edited, Runnable then) {
        queued.remove(tab);
        Runnable replace = () -> {
            ConnectionSettings access = edited.api().isPresent()
                    ? found
                    : found.with(pages(tab).access().api());
            remember(access, edited);
            tabs.replace(pages(tab), () -> window.pages(access, MemberActions.none()));
            outdated.remove(tab);
            attach(tab, edited);
            then.run();
        };
        Dialogs.afterLastCloses(window.window(), mailbox, () -> {
            if (all().contains(tab)) {
                runningTasks.beforeReconnecting(pages(tab), replace);
            }
        });
    }

    private void attach(Tab tab, Connection connection) {
        tabs.setConnection(tab, connection, title(connection, pages(tab).access()));
        // The connection may have been edited while the tab was connecting.
        saved(tab).ifPresent(now -> follow(tab, now, now));
        store();
    }

    /** Decides about the tabs of a deleted connection when its name returns, by an undo, a save or an import. */
    private void linkNamesakes(List<Connection> before, List<Connection> after) {
        for (Tab tab : all()) {
            if (saved(tab).isPresent()
                    && OpenCluster.find(entered(tab).name(), before).isEmpty()) {
                if (OpenCluster.link(actual(tab), after) instanceof OpenCluster.Saved) {
                    attach(tab, entered(tab));
                } else {
                    outdated.remove(tab);
                    attach(tab, actual(tab).named(""));
                }
            }
        }
        store();
    }

    private void remember(ConnectionSettings access, Connection from) {
        // Do not add a tunnelled connection to the recent addresses, which are reopened without a tunnel.
        if (from.name().isEmpty() && access.via().isEmpty()) {
            settingsStore.rememberRecent(String.join(",", access.addressTexts()));
            window.showRecent();
        }
        markIfProduction(access);
    }

    private void markIfProduction(ConnectionSettings access) {
        if (access.cautions().contains(WriteCaution.PRODUCTION)) {
            settingsStore.markProduction(access.storageKeys());
        }
    }

    private void store() {
        outdated.retainAll(all());
        settingsStore.rememberOpen(all().stream().map(this::stored).toList());
    }

    private OpenCluster stored(Tab tab) {
        return saved(tab)
                .<OpenCluster>map(saved -> OpenCluster.Saved.of(intended(tab), saved))
                .orElseGet(() -> new OpenCluster.Unsaved(actual(tab)));
    }

    private List<Tab> all() {
        return tabs.pane().getTabs().stream()
                .filter(tab -> ClusterTabs.connection(tab).isPresent())
                .toList();
    }

    private List<Tab> named(String name) {
        return all().stream().filter(tab -> entered(tab).name().equals(name)).toList();
    }

    private Optional<Connection> saved(Tab tab) {
        return OpenCluster.find(
                entered(tab).name(), settingsStore.connectionsProperty().get());
    }

    /** The settings that the tab uses or, if it is outdated, will use. */
    private Connection intended(Tab tab) {
        return outdated.contains(tab) ? actual(tab).with(entered(tab).form()) : actual(tab);
    }

    /** The settings that the tab uses now, with its keyspace and the user who has signed in. */
    private static Connection actual(Tab tab) {
        return entered(tab).with(pages(tab).access());
    }

    private static Connection entered(Tab tab) {
        return ClusterTabs.connection(tab).orElseThrow();
    }

    private static ClusterPages pages(Tab tab) {
        return ClusterTabs.pages(tab).orElseThrow();
    }

    private static String title(Connection connection, ConnectionSettings access) {
        return connection.name().isEmpty() ? access.title() : connection.name();
    }
}
