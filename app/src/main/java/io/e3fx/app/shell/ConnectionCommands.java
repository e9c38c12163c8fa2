package io.e3fx.app.shell;

import io.e3fx.app.connect.ConnectDialog;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.ConnectPrompts;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.Connections;
import io.e3fx.app.connect.ConnectionsJson;
import io.e3fx.app.connect.KeychainEdit;
import io.e3fx.app.connect.KeychainPasswords;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.client.Credentials;
import io.e3fx.files.AtomicFile;
import io.e3fx.files.SaveTarget;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.UserFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.value.ObservableValue;
import javafx.stage.FileChooser;

/** The commands that open, save, import and export connections. Confined to the FX thread. */
final class ConnectionCommands implements WelcomePage.Connecting {

    private final PageHost host;
    private final SettingsStore settingsStore;
    private final PageContext context;
    private final BiConsumer<ConnectionSettings, Connection> show;
    private final Predicate<Connection> selectTab;
    private final BiConsumer<Connection, Connection> onEdited;
    private final Tunnels tunnels;
    private final ConnectionOpener opener;
    private final KeychainUpdates keychain;
    private final MemberOffer memberOffer;

    /**
     * Creates the commands for one window.
     *
     * @param show opens a cluster in a tab
     * @param selectTab selects a saved connection's tab, and returns whether it has one
     * @param onEdited receives a saved connection before and after an edit
     */
    ConnectionCommands(
            PageHost host,
            SettingsStore settingsStore,
            KeychainPasswords passwords,
            PageContext context,
            BiConsumer<ConnectionSettings, Connection> show,
            Predicate<Connection> selectTab,
            BiConsumer<Connection, Connection> onEdited) {
        this.host = host;
        this.settingsStore = settingsStore;
        this.context = context;
        this.show = show;
        this.selectTab = selectTab;
        this.onEdited = onEdited;
        this.keychain = new KeychainUpdates(passwords, this::all, host, context);
        this.memberOffer = new MemberOffer(
                host,
                context,
                settingsStore.connectionsProperty(),
                extended -> dialog(nameOf(extended)).showAtAddresses(extended));
        this.tunnels = new Tunnels(
                ConnectPrompts.sshHandler(host::window, context.background().mailbox(), context.texts()));
        this.opener = new ConnectionOpener(
                host,
                context,
                tunnels,
                passwords,
                settingsStore.connectionsProperty(),
                saved -> store(nameOf(saved), saved),
                (failed, target) -> dialog(nameOf(failed), target, _ -> {}));
    }

    /** Stops all tunnels. */
    void close() {
        tunnels.close();
    }

    void open(ConnectionSettings access) {
        show.accept(access, Connection.of(ConnectForm.of("")));
    }

    private void showDetected(ConnectionSettings access, Connection connection) {
        if (connection.api().isEmpty()) {
            settingsStore.rememberDetectedKeyspace(access);
        }
        show.accept(access, connection);
    }

    @Override
    public void showOptions(String addresses) {
        dialog(Optional.empty()).show(newConnection(addresses));
    }

    @Override
    public void add() {
        dialog(Optional.empty()).show(newConnection(""));
    }

    @Override
    public void open(Connection connection) {
        if (!isOpening(connection).getValue() && !selectTab.test(connection)) {
            opener.open(connection, this::showDetected);
        }
    }

    @Override
    public ObservableValue<Boolean> isOpening(Connection connection) {
        return opener.isOpening(connection);
    }

    @Override
    public void cancel(Connection connection) {
        opener.cancel(connection);
    }

    /** Passes on the connection's settings, even if its cluster does not respond. Prompts for a missing password. */
    void prepare(Connection connection, BiConsumer<ConnectionSettings, Connection> target) {
        opener.reopen(List.of(connection), target);
    }

    /** Reopens the tabs of the previous run in order, even if their clusters do not respond. */
    void reopen(List<Connection> pages) {
        opener.reopen(pages, show);
    }

    @Override
    public void edit(Connection connection) {
        context.background()
                .run(
                        () -> opener.withKeychain(connection),
                        filled -> dialog(nameOf(filled)).show(filled));
    }

    /** Edits the connection of an open tab. Connect and the first Save pass the new settings to {@code apply}. */
    void editOpen(Connection ofTab, ConnectionSettings current, BiConsumer<ConnectionSettings, Connection> apply) {
        // A tab of another user must not overwrite it.
        Connection edited = all().stream()
                .filter(saved -> saved.name().equals(ofTab.name()))
                .filter(saved -> saved.form().user().equals(ofTab.form().user()))
                .findFirst()
                .orElseGet(() -> ofTab.named(""));
        Consumer<Connection> onSaved = edited.name().isEmpty() ? saved -> opener.open(saved, apply) : _ -> {};
        ConnectForm form = edited.form()
                .withPasswords(current.credentials().map(Credentials::password).orElse(""), "");
        context.background()
                .run(
                        () -> opener.withKeychain(edited.with(form)),
                        filled -> dialog(nameOf(filled), apply, onSaved).showAtAddresses(filled));
    }

    @Override
    public void duplicate(Connection connection) {
        List<Connection> all = all();
        Connection other = connection.named(Connections.freeName(all, connection.name()));
        store(Optional.empty(), other);
        // The copy is usually meant for another cluster, so it starts without the passwords.
        dialog(nameOf(other)).show(other);
    }

    @Override
    public void delete(Connection connection) {
        List<Connection> before = all();
        settingsStore
                .connectionsProperty()
                .set(before.stream().filter(each -> !each.equals(connection)).toList());
        KeychainEdit edit = KeychainEdit.between(before, all());
        // Only the toast's undo action retains the deleted passwords.
        Map<String, String> deleted = new HashMap<>();
        keychain.submit(connection.name(), () -> edit, deleted::putAll);
        host.toastWithAction(
                text("connection.deleted", connection.name()),
                text("changes.undo"),
                () -> {
                    List<Connection> others = all();
                    store(Optional.empty(), connection.named(Connections.freeName(others, connection.name())));
                    keychain.submit(connection.name(), () -> KeychainEdit.restoring(deleted, others), _ -> {});
                },
                settingsStore.connectionsProperty().map(saved -> saved.contains(connection)));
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
            String done = text("connections.given", file);
            String renamed = SavePrompt.renamed(target, file, context.texts());
            return renamed.isEmpty()
                    ? () -> host.toast(done)
                    : () -> host.warn(context.texts().join(renamed, done));
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
            return () -> host.warn(text("connections.notGiven", target.path(), String.valueOf(failure.getMessage())));
        }
    }

    @Override
    public Connection newConnection(String addresses) {
        return Connection.of(ConnectForm.of(addresses, settingsStore.separator()));
    }

    private ConnectDialog dialog(Optional<String> oldName) {
        return dialog(oldName, this::showDetected, _ -> {});
    }

    private ConnectDialog dialog(
            Optional<String> oldName, BiConsumer<ConnectionSettings, Connection> target, Consumer<Connection> onSaved) {
        ConnectDialog dialog = new ConnectDialog(
                host.window(),
                context.background(),
                context.environment(),
                tunnels,
                context.texts(),
                context.failureMessages(),
                new ConnectDialog.Actions() {
                    @Override
                    public boolean isNameTaken(Connection connection) {
                        return Connections.isNameTaken(all(), oldName, connection);
                    }

                    @Override
                    public void open(ConnectionSettings access, Connection connection) {
                        if (!connection.name().isEmpty()) {
                            store(oldName, connection);
                            memberOffer.afterConnecting(connection, access);
                        }
                        target.accept(access, connection);
                    }

                    @Override
                    public void save(Connection connection) {
                        store(oldName, connection);
                        host.toast(text("connection.saved", connection.name()));
                        memberOffer.afterSaving(connection);
                        onSaved.accept(connection);
                    }
                });
        dialog.offer(all(), selected -> context.background().run(() -> opener.withKeychain(selected), dialog::fill));
        return dialog;
    }

    private void store(Optional<String> oldName, Connection connection) {
        List<Connection> before = all();
        settingsStore.connectionsProperty().set(Connections.with(before, oldName, connection.withoutPasswords()));
        Optional<Connection> old =
                before.stream().filter(each -> oldName.equals(nameOf(each))).findFirst();
        KeychainEdit edit = KeychainEdit.between(before, all()).saving(old, connection);
        keychain.submit(connection.name(), () -> edit, _ -> {});
        old.ifPresent(was -> onEdited.accept(was, connection));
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
