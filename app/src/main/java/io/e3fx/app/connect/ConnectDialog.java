package io.e3fx.app.connect;

import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.icons.Icon;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Prompts for a cluster's address and optional credentials, checks the connection step by step, and opens it. */
public final class ConnectDialog extends RequestDialog {

    private final ConnectViewModel model;
    private final Texts texts;
    private final Actions actions;
    private final ConnectFields fields;
    private final CheckList list;
    private final Button cancelCheck;
    private final Button openAnyway;
    private final Button useAddresses;
    private final HBox remedies = Nodes.row("connect-row");
    private final HBox buttons;
    private final Label otherMembers = Nodes.paragraph("");
    private final HBox offer;

    /** Receives the result of the dialog. */
    public interface Actions {
        /** Opens the cluster. Called after the connection check has reached the cluster. */
        void open(ConnectionSettings access, Connection connection);

        /** Saves the connection. Its name is never empty. */
        void save(Connection connection);

        /** Whether another saved connection has this one's name. */
        boolean isNameTaken(Connection connection);

        /** Returns the ID of the cluster that the connection would remember if it were saved like this. */
        Optional<String> expectedId(Connection connection);
    }

    public ConnectDialog(
            Window owner,
            Background background,
            Environment environment,
            Tunnels tunnels,
            Texts texts,
            Function<? super EtcdException, String> failureMessages,
            Actions actions) {
        super(owner, Icon.CONNECT, texts, "connect");
        this.texts = texts;
        this.actions = actions;
        fields = new ConnectFields(texts, this::paste, this::pasteLogin);
        model = new ConnectViewModel(background, environment, tunnels);
        window().getScene().setUserData(model);
        list = new CheckList(texts, new FindingText(texts, failureMessages));
        Controls ui = new Controls(texts, "check");
        cancelCheck = ui.button("cancel", Icon.STOP, model::cancel);
        openAnyway = ui.button("anyway", Icon.CONNECT, this::openAnyway);
        useAddresses = ui.id("use-addresses", ui.button("useAddresses", Icon.LINK, this::useAddresses));
        addButton(texts.get("connection.save"), this::save).setId("connection-save");
        addButton(texts.get("connection.test"), this::test).setId("connect-test");
        offer = Nodes.row("connect-row", Nodes.grow(otherMembers), ui.button("addMembers", Icon.ADD, this::addMembers));
        fields.onEdit(model::edited);
        scope().add(model.otherMembersProperty().subscribe(this::showOffer));
        buttons = Nodes.row("connect-row", remedies, cancelCheck, useAddresses, openAnyway);
        append(fields, list, offer, buttons);
        // On a short screen, scroll the fields instead of clipping their last line.
        content().setMinHeight(VBox.USE_PREF_SIZE);
        addStyleClass("connect-dialog");
        hideHead();
        onClosed(fields::clearPasswords);
        onClosed(model::close);
        scope().add(model.fieldErrorProperty()
                .subscribe(error -> error.ifPresent(wrong -> fields.reveal(Setting.of(wrong.field())))));
        scope().onChange(this::update, model.resultProperty(), model.phaseProperty(), model.fieldErrorProperty());
    }

    /** Whether the window is a Connect dialog whose running check goes through this host. */
    static boolean isChecking(Window window, SshHost host) {
        return window.getScene().getUserData() instanceof ConnectViewModel check && check.isChecking(host);
    }

    /** Offers saved connections as a starting point. It is usually for another cluster, so it has no passwords. */
    public void offer(List<Connection> connections) {
        Menu saved = new Menu(texts.get("connection.choose"));
        for (Connection connection : connections) {
            saved.getItems().add(Nodes.menuItem(connection.name(), () -> fill(connection.withoutPasswords())));
        }
        saved.getItems().sort(Comparator.comparing(MenuItem::getText, String.CASE_INSENSITIVE_ORDER));
        if (!connections.isEmpty()) {
            fields.offer(saved);
        }
    }

    /** Copies the settings of a saved connection. A name that has been entered stays. */
    void fill(Connection connection) {
        String entered = fields.connection().name();
        fields.show(entered.isEmpty() ? connection : connection.named(entered));
    }

    public void show(Connection connection) {
        fields.show(connection);
        show();
        pasteIfCommand(connection);
        fields.focus();
    }

    /** Opens the dialog, ready for another address to be typed. */
    public void showAtAddresses(Connection connection) {
        show(connection);
        fields.focusAddressEnd();
    }

    public void showAndCheck(Connection connection) {
        show(connection);
        if (!PastedScript.isCommand(connection.form().addresses())) {
            fields.reveal(Setting.ADDRESS);
            send();
        }
    }

    private void paste(String text) {
        model.cancel();
        try {
            PastedConnection pasted = PastedConnection.parse(text);
            if (pasted.options().isEmpty()) {
                fields.requireAddress();
            } else {
                fields.fill(pasted);
            }
            showError(pasted.options().isEmpty() ? texts.get("connect.fill.nothing") : "");
        } catch (ConnectForm.InvalidFieldException e) {
            fields.requireAddress();
            showInvalid(e);
        }
    }

    /** A bare ssh command says nothing about etcd, so it changes only the tunnel. */
    private void pasteLogin(String text) {
        if (text.toLowerCase(Locale.ROOT).contains("etcdctl")) {
            paste(text);
            return;
        }
        model.cancel();
        try {
            PastedConnection pasted = PastedConnection.parse(text);
            if (pasted.ssh().isEmpty()) {
                throw new ConnectForm.InvalidFieldException(ConnectForm.Field.SSH, text);
            }
            fields.fillTunnel(pasted);
            showError("");
        } catch (ConnectForm.InvalidFieldException e) {
            showInvalid(e);
        }
    }

    private void showInvalid(ConnectForm.InvalidFieldException e) {
        showError(e.describe(texts));
    }

    /**
     * If the address or the SSH host is a command, fills the form from it and returns true. A typed or dropped
     * command must not be used as an address, because it may contain a password.
     */
    private boolean pasteIfCommand(Connection typed) {
        if (PastedScript.isCommand(typed.form().addresses())) {
            paste(typed.form().addresses());
            return true;
        }
        if (PastedScript.isCommand(typed.form().ssh())) {
            pasteLogin(typed.form().ssh());
            return true;
        }
        return false;
    }

    private boolean reportTakenName() {
        Connection typed = fields.connection();
        boolean isTaken = !typed.name().isEmpty() && actions.isNameTaken(typed);
        if (isTaken) {
            fields.rejectName(texts.get("connection.nameTaken"));
        }
        return isTaken;
    }

    /** Completes the addresses. Returns false if the user must first enter one, or review a pasted command. */
    private boolean prepareAddresses() {
        if (pasteIfCommand(fields.connection())) {
            return false;
        }
        if (fields.lacksAddress()) {
            fields.reveal(Setting.ADDRESS);
            showError(texts.get("connect.fill.noAddress"));
            return false;
        }
        fields.completeAddresses();
        return true;
    }

    private void save() {
        if (!prepareAddresses() || reportTakenName()) {
            return;
        }
        Connection typed = fields.connection();
        if (typed.name().isEmpty()) {
            fields.rejectName(texts.get("connection.nameless"));
            return;
        }
        close();
        actions.save(typed);
    }

    @Override
    protected void send() {
        if (!prepareAddresses() || reportTakenName()) {
            return;
        }
        check(this::open);
    }

    private void test() {
        if (prepareAddresses()) {
            check(_ -> {});
        }
    }

    private void check(Consumer<ConnectionSettings> onUsable) {
        Connection typed = fields.connection();
        model.check(typed.form(), actions.expectedId(typed), onUsable);
    }

    private void showOffer(List<Endpoint> others) {
        String addresses = others.stream().map(Endpoint::authority).collect(Collectors.joining(", "));
        otherMembers.setText(texts.get("check.otherMembers", others.size(), addresses));
        Nodes.show(offer, !others.isEmpty());
        if (offer.isVisible()) {
            scrollToEnd();
        }
    }

    private void addMembers() {
        List<Endpoint> others = model.otherMembersProperty().get();
        fields.setAddresses(fields.connection().form().withMoreAddresses(others).addresses());
        test();
    }

    private void openAnyway() {
        model.accessIgnoringFindings().ifPresent(this::open);
    }

    private void useAddresses() {
        model.suggestedMapping().ifPresent(fields::setMapping);
    }

    private void open(ConnectionSettings access) {
        // The name may have been edited since the check began.
        if (reportTakenName()) {
            return;
        }
        Connection typed = fields.connection();
        close();
        actions.open(typed.api().map(access::with).orElse(access), typed);
    }

    private Button remedy(Setting setting) {
        return new Controls(texts, "check").button("edit." + setting, Icon.EDIT, () -> fields.reveal(setting));
    }

    private void update() {
        boolean isChecking = model.phaseProperty().get() == ConnectViewModel.Phase.CHECKING;
        boolean isDone = model.phaseProperty().get() == ConnectViewModel.Phase.DONE;

        list.show(model.resultProperty().get(), isChecking, model.usesTunnel());
        Nodes.show(list, isChecking || isDone);
        if (model.phaseProperty().get() == ConnectViewModel.Phase.OUTDATED) {
            list.showOnlyAdvice();
        }
        Nodes.show(buttons, isChecking || isDone);
        Nodes.show(cancelCheck, isChecking);
        Nodes.show(openAnyway, model.accessIgnoringFindings().isPresent());
        Nodes.show(useAddresses, isDone && model.suggestedMapping().isPresent());
        var error = model.fieldErrorProperty().get();
        List<Setting> advised = model.advisedSettings();
        remedies.getChildren().setAll(advised.stream().map(this::remedy).toList());
        Nodes.show(remedies, !advised.isEmpty());
        fields.markInvalid(error.map(wrong -> Setting.of(wrong.field()))
                .or(() -> advised.stream().findFirst()));
        error.ifPresentOrElse(this::showInvalid, () -> showError(""));
        action().setDisable(isChecking);
        if (isChecking || isDone) {
            scrollToEnd();
        }
    }
}
