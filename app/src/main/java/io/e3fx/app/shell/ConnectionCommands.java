package io.e3fx.app.shell;

import io.e3fx.app.connect.ConnectDialog;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.ConnectPrompts;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.Connections;
import io.e3fx.app.connect.ConnectionsJson;
import io.e3fx.app.connect.ConnectionsView;
import io.e3fx.app.connect.KeychainEdit;
import io.e3fx.app.connect.KeychainPasswords;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.session.changes.ChangeLogId;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.shell.ConnectionOpener.Request;
import io.e3fx.app.shell.ConnectionOpener.Target;
import io.e3fx.app.shell.settings.ClusterSighting;
import io.e3fx.app.shell.settings.OpenCluster;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.Badge;
import io.e3fx.app.ui.PromptQueue;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.client.ApiVersion;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.SaveTarget;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.UserFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.stage.FileChooser;
import javafx.util.Subscription;

/** The commands that open, save, import and export connections. Confined to the FX thread. */
final class ConnectionCommands implements ConnectionsView.Actions {

    private final WindowHost host;
    private final RemoteTabs tabs;
    private final TabRequests requests;
    private final SettingsStore settingsStore;
    private final PageContext context;
    private final PromptQueue prompts;
    private final Tunnels tunnels;
    private final ConnectionOpener opener;
    private final KeychainUpdates keychain;
    private final MemberOffer memberOffer;
    private final Subscriptions memberSearches = new Subscriptions();
    private final List<BiConsumer<Connection, Connection>> editListeners = new ArrayList<>();

    ConnectionCommands(
            WindowHost host,
            RemoteTabs tabs,
            TabRequests requests,
            SettingsStore settingsStore,
            KeychainPasswords passwords,
            KeychainUpdates keychain,
            PageContext context) {
        this.host = host;
        this.settingsStore = settingsStore;
        this.context = context;
        this.tabs = tabs;
        this.requests = requests;
        this.keychain = keychain;
        this.memberOffer = new MemberOffer(
                host,
                context,
                memberSearches,
                settingsStore.connectionsProperty(),
                extended -> dialog(extended).showAtAddresses(extended));
        this.prompts = new PromptQueue(host.window(), context.background().mailbox());
        this.tunnels = new Tunnels(ConnectPrompts.sshHandler(
                prompts, tabs::selected, context.background().mailbox(), context.texts()));
        this.opener = new ConnectionOpener(
                host,
                context,
                prompts,
                tunnels,
                passwords,
                settingsStore.connectionsProperty(),
                settingsStore::pins,
                this::rememberPassword,
                (failed, target) -> dialog(failed, target, _ -> {}));
    }

    /** Reports each edit of a saved connection: what the dialog showed, and what the user left there. */
    Subscription onEdit(BiConsumer<Connection, Connection> listener) {
        editListeners.add(listener);
        return () -> editListeners.remove(listener);
    }

    boolean isUserTyping() {
        return prompts.isTyping();
    }

    /** Stops all attempts and tunnels. */
    void close() {
        opener.cancelAll();
        prompts.close();
        memberSearches.close();
        tunnels.close();
    }

    void open(ConnectionSettings access) {
        tabs.open(access, Connection.of(newConnection("").with(access).form()), true);
    }

    private void rememberPassword(Connection connection) {
        if (connection.name().isEmpty()) {
            tabs.rememberPassword(connection);
        } else {
            store(Optional.of(connection.withoutPasswords()), connection);
        }
    }

    private void showDetected(ConnectionSettings access, Connection connection, boolean selects) {
        if (connection.api().isEmpty()) {
            settingsStore.rememberDetectedKeyspace(access);
        }
        tabs.open(access, connection, selects);
    }

    /** Opens the Connect dialog with the advanced fields, such as user and TLS. */
    void showOptions(String addresses) {
        Connection connection = newConnection(addresses);
        dialog(connection).show(connection);
    }

    @Override
    public void add() {
        showOptions("");
    }

    @Override
    public void open(Connection connection) {
        if (!tabs.select(connection)) {
            opener.open(new Request(connection, requests.start(), settingsStore::withLastKeyspace, this::showDetected));
        }
    }

    @Override
    public ObservableValue<Boolean> isOpening(Connection connection) {
        return opener.isOpening(connection);
    }

    @Override
    public ObservableValue<Boolean> isProduction(Connection connection) {
        return Bindings.createBooleanBinding(
                () -> connection.kind() == Connection.Kind.PRODUCTION
                        || settingsStore
                                .productionProperty()
                                .getValue()
                                .isMarked(
                                        ClusterSighting.ofClosed(
                                                connection,
                                                settingsStore.pinsProperty().getValue()),
                                        all()),
                settingsStore.pinsProperty(),
                settingsStore.productionProperty(),
                settingsStore.connectionsProperty());
    }

    @Override
    public Optional<Badge> health(Connection connection) {
        return tabs.pagesOf(connection)
                .map(pages -> TabMark.summary(pages.shown().cluster(), context.texts()));
    }

    @Override
    public void cancel(Connection connection) {
        opener.cancel(connection);
    }

    /** Passes on the connection's settings, even if its cluster does not respond. Prompts for a missing password. */
    void prepare(Connection connection, ApiVersion shown, Target target) {
        opener.reopen(List.of(new Request(connection, () -> false, access -> access.with(shown), target)));
    }

    /** Runs the action later, when the keychain can no longer give this connection a password that was removed. */
    void whenKeychainIsCurrent(Connection connection, Runnable action) {
        if (connection.form().lacksPassword()) {
            keychain.submit(connection.name(), () -> KeychainEdit.NONE, _ -> action.run());
        } else {
            context.background().mailbox().post(action);
        }
    }

    /** Reopens the tabs of the previous run, even if their clusters do not respond. */
    void reopen(List<Request> tabs) {
        opener.reopen(tabs);
    }

    @Override
    public void edit(Connection connection) {
        context.background()
                .run(
                        () -> opener.withKeychain(connection),
                        filled -> dialog(filled).show(filled));
    }

    /** Edits the connection of an open tab. Connect passes the new settings to {@code apply}. */
    void editOpen(Connection ofTab, Target apply, Consumer<Connection> onFirstSave) {
        // A tab of another user must not overwrite it.
        Connection edited = all().stream()
                .filter(saved -> saved.name().equals(ofTab.name()))
                .filter(saved -> saved.form().user().equals(ofTab.form().user()))
                .findFirst()
                .orElseGet(() -> ofTab.named(""));
        Consumer<Connection> onSaved = edited.name().isEmpty() ? onFirstSave : _ -> {};
        ConnectForm known = ofTab.form();
        ConnectForm form = edited.form()
                .withPasswords(
                        edited.form().mayReusePasswordOf(known) ? known.password() : "",
                        known.passwords().key());
        context.background()
                .run(
                        () -> opener.withKeychain(edited.with(form)),
                        filled -> dialog(filled, apply, onSaved).showAtAddresses(filled));
    }

    @Override
    public void duplicate(Connection connection) {
        List<Connection> all = all();
        Connection other = connection.named(Connections.freeName(all, connection.name()));
        store(Optional.empty(), other);
        // The copy is usually meant for another cluster, so it starts without the passwords.
        dialog(other).show(other);
    }

    @Override
    public void delete(Connection connection) {
        Optional<String> clusterId = settingsStore.pins().idOf(connection.origin());
        List<Connection> before = all();
        settingsStore
                .connectionsProperty()
                .set(before.stream().filter(each -> !each.equals(connection)).toList());
        KeychainEdit edit = KeychainEdit.between(before, all());
        // Only the toast's undo action retains the deleted passwords.
        Map<String, String> deleted = new HashMap<>();
        keychain.submit(connection.name(), () -> edit, deleted::putAll);
        Consumer<ChangeLogId> restoreLog = context.changeLogs().delete(ChangeLogId.ofSaved(connection.name()));
        host.toastWithAction(
                text("connection.deleted", connection.name()),
                text("changes.undo"),
                () -> {
                    List<Connection> others = all();
                    String name = Connections.freeName(others, connection.name());
                    restore(connection.named(name), clusterId);
                    restoreLog.accept(ChangeLogId.ofSaved(name));
                    keychain.submit(connection.name(), () -> KeychainEdit.restoring(deleted, others), _ -> {});
                },
                settingsStore.connectionsProperty().map(saved -> saved.contains(connection)));
    }

    private void restore(Connection deleted, Optional<String> clusterId) {
        store(Optional.empty(), deleted);
        // A tab that stayed open has kept the ID, and may have switched to another cluster since.
        if (settingsStore.pins().idOf(deleted.origin()).isEmpty()) {
            settingsStore.rememberPins(settingsStore.pins().with(deleted.origin(), clusterId));
        }
    }

    @Override
    public void importFile() {
        File selected = chooser("connections.takeFile").showOpenDialog(host.window());
        if (selected != null) {
            importFrom(selected.toPath());
        }
    }

    @Override
    public void exportFile() {
        FileChooser chooser = chooser("connections.giveFile");
        chooser.setInitialFileName("connections.json");
        SavePrompt prompt = new SavePrompt(host::window, context.texts(), context.background());
        prompt.choose(
                chooser,
                path -> prompt.confirm(path, false, this::exportTo, problem -> {
                    if (!problem.isEmpty()) {
                        host.warn(problem);
                    }
                }));
    }

    /** Imports the connections in the file, keeping the existing ones. */
    void importFrom(Path file) {
        context.background().run(() -> read(file), Runnable::run);
    }

    /** Reads connections from the file. Returns an action for the FX thread that imports them or shows the error. */
    private Runnable read(Path file) {
        try {
            List<Connection> imported = ConnectionsJson.parse(UserFiles.text(file));
            return () -> ConnectPrompts.confirmImport(host.window(), imported, context.texts(), () -> append(imported));
        } catch (InvalidFileException invalid) {
            String problem = text("file.fault." + invalid.fault(), invalid.arguments());
            return () -> host.warn(text("connections.notImported", file, problem));
        }
    }

    private void append(List<Connection> imported) {
        List<Connection> joined = Connections.join(all(), imported);
        List<Connection> added = joined.subList(all().size(), joined.size());
        List<String> renamed = added.stream()
                .filter(each -> !imported.contains(each))
                .map(Connection::name)
                .toList();
        settingsStore.forgetUnusedPins();
        settingsStore.connectionsProperty().set(joined);
        String done = text("connections.taken", added.size());
        if (renamed.isEmpty()) {
            host.toast(done);
        } else {
            host.warn(text("connections.renamed", done, String.join(", ", renamed)));
        }
    }

    /** Exports all connections to the file, without passwords. */
    private void exportTo(SaveTarget file) {
        String json = ConnectionsJson.render(all());
        context.background().run(() -> write(file, json), Runnable::run);
    }

    private Runnable write(SaveTarget target, String json) {
        try {
            Path file = target.write(path -> AtomicFile.sync(Files.writeString(path, json)));
            return () -> host.reportSaved(target, file, text("connections.given", file), context.texts());
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
            return () -> host.warn(text("connections.notGiven", target.path(), String.valueOf(failure.getMessage())));
        }
    }

    @Override
    public Connection newConnection(String addresses) {
        return Connection.of(ConnectForm.of(addresses, settingsStore.separator()));
    }

    private ConnectDialog dialog(Connection shown) {
        return dialog(shown, this::showDetected, _ -> {});
    }

    private ConnectDialog dialog(Connection shown, Target target, Consumer<Connection> onSaved) {
        ConnectDialog dialog = new ConnectDialog(
                host.window(),
                context.background(),
                context.environment(),
                tunnels,
                context.texts(),
                context.failureMessages(),
                new ConnectDialog.Actions() {
                    @Override
                    public Optional<String> expectedId(Connection connection) {
                        return settingsStore
                                .pins()
                                .afterEdit(shown.origin(), connection.origin())
                                .idOf(connection.origin());
                    }

                    @Override
                    public boolean isNameTaken(Connection connection) {
                        return Connections.isNameTaken(all(), nameOf(shown), connection);
                    }

                    @Override
                    public void open(ConnectionSettings access, Connection connection) {
                        if (!connection.name().isEmpty()) {
                            store(Optional.of(shown), connection);
                            memberOffer.afterConnecting(connection, access);
                        }
                        target.accept(access, connection, true);
                    }

                    @Override
                    public void save(Connection connection) {
                        store(Optional.of(shown), connection);
                        host.toast(text("connection.saved", connection.name()));
                        memberOffer.afterSaving(connection, settingsStore.pins().idOf(connection.origin()));
                        onSaved.accept(connection);
                    }
                });
        dialog.offer(all());
        return dialog;
    }

    /** Saves a connection. {@code shown} is what the user has edited, with the password that was filled in. */
    private void store(Optional<Connection> shown, Connection connection) {
        Optional<String> oldName = shown.flatMap(ConnectionCommands::nameOf);
        String shownPassword = shown.map(was -> was.form().password()).orElse("");
        List<Connection> before = all();
        settingsStore.forgetUnusedPins();
        settingsStore.connectionsProperty().set(Connections.with(before, oldName, connection.withoutPasswords()));
        Optional<Connection> old = OpenCluster.find(oldName.orElse(connection.name()), before)
                .map(was -> was.with(was.form().withPasswords(shownPassword, "")));
        KeychainEdit edit = KeychainEdit.between(before, all()).saving(old, connection);
        keychain.submit(connection.name(), () -> edit, _ -> {});
        old.ifPresent(was ->
                context.changeLogs().move(ChangeLogId.ofSaved(was.name()), ChangeLogId.ofSaved(connection.name())));
        old.ifPresent(was -> editListeners.forEach(listener -> listener.accept(was, connection)));
    }

    private static Optional<String> nameOf(Connection connection) {
        return Optional.of(connection.name()).filter(name -> !name.isEmpty());
    }

    private List<Connection> all() {
        return settingsStore.connectionsProperty().get();
    }

    private FileChooser chooser(String title) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(text(title));
        chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter("JSON", "*.json"));
        return chooser;
    }

    private String text(String name, Object... arguments) {
        return context.texts().get(name, arguments);
    }
}
