package io.e3fx.app.connect;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ssh.SshTunnels;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Environment;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.event.ActionEvent;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Prompts for a cluster's address and optional credentials, checks the connection step by step, and opens it. */
public final class ConnectDialog {

    private final Dialog<ButtonType> dialog;
    private final ConnectViewModel model;
    private final Texts texts;
    private final Actions actions;
    private final ConnectFields fields;
    private final Label problem = Nodes.paragraph("", "field-problem");
    private final CheckList list;
    private final Button connect;
    private final Button cancelCheck;
    private final Button anyway;
    private final Button useAddresses;
    private final MenuButton saved = new MenuButton();
    private final Subscriptions subscriptions = new Subscriptions();

    /** Receives the result of the dialog. */
    public interface Actions {
        /** Opens the cluster after the check has reached it. */
        void open(ConnectionSettings access, Connection connection);

        /** Saves the connection. Its name is never empty. */
        void save(Connection connection);
    }

    public ConnectDialog(
            Window owner,
            Background background,
            Environment environment,
            SshTunnels tunnels,
            Texts texts,
            Function<? super EtcdException, String> failureMessages,
            Actions actions) {
        this.texts = texts;
        this.actions = actions;
        fields = new ConnectFields(texts);
        model = new ConnectViewModel(background, environment, tunnels);
        list = new CheckList(texts, new FindingText(texts, failureMessages));
        ButtonType connectType = new ButtonType(texts.get("connect.action"), ButtonBar.ButtonData.OK_DONE);
        ButtonType cancelType = new ButtonType(texts.get("cancel"), ButtonBar.ButtonData.CANCEL_CLOSE);
        ButtonType saveType = new ButtonType(texts.get("connection.save"), ButtonBar.ButtonData.LEFT);
        dialog = Dialogs.create(owner);
        dialog.setTitle(texts.get("connect.title"));

        dialog.getDialogPane().getStyleClass().addAll("request-dialog", "connect-dialog");
        dialog.getDialogPane().getButtonTypes().setAll(saveType, connectType, cancelType);
        connect = (Button) dialog.getDialogPane().lookupButton(connectType);
        connect.setId("dialog-action");
        connect.getStyleClass().add(Styles.ACCENT);
        connect.addEventFilter(ActionEvent.ACTION, press -> {
            press.consume();
            check();
        });
        cancelCheck = Nodes.button(Icon.STOP, texts.get("check.cancel"), model::cancel);
        cancelCheck.setId("check-cancel");
        anyway = Nodes.button(Icon.CONNECT, texts.get("check.anyway"), this::openAnyway);
        anyway.setId("check-anyway");
        useAddresses = Nodes.button(Icon.LINK, texts.get("check.useAddresses"), this::useAddresses);
        useAddresses.setId("check-use-addresses");
        Button save = (Button) dialog.getDialogPane().lookupButton(saveType);
        save.setId("connection-save");
        save.addEventFilter(ActionEvent.ACTION, press -> {
            press.consume();
            save();
        });
        dialog.getDialogPane().setContent(Dialogs.scrolling(content()));
        fields.onResize(this::show);
        subscriptions.add(model.resultProperty().subscribe(_ -> show()));
        subscriptions.add(model.phaseProperty().subscribe(_ -> show()));
        subscriptions.add(model.fieldErrorProperty().subscribe(_ -> show()));
        dialog.setOnHidden(_ -> {
            subscriptions.close();
            model.close();
            fields.clearPasswords();
        });
    }

    /**
     * Offers saved connections as a starting point.
     *
     * @param onSelected receives the connection that the user selects
     */
    public void offer(List<Connection> connections, Consumer<Connection> onSelected) {
        for (Connection connection : connections) {
            MenuItem item = new MenuItem(connection.name());
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> onSelected.accept(connection));
            saved.getItems().add(item);
        }
        Nodes.show(saved, !connections.isEmpty());
    }

    /** Puts a connection into the fields. */
    public void fill(Connection connection) {
        fields.show(connection);
    }

    /** Opens the dialog with the given addresses, which may be empty. */
    public void show(String addresses) {
        show(Connection.of(ConnectForm.of(addresses)));
    }

    /** Opens the dialog with the advanced fields (user, TLS and others) expanded. */
    public void showExpanded(String addresses) {
        fields.setExpanded(true);
        show(addresses);
    }

    public void showAndCheck(String addresses) {
        show(addresses);
        check();
    }

    public void show(Connection connection) {
        fields.show(connection);
        dialog.show();
        fields.focus();
    }

    /** Opens the dialog with the advanced fields expanded. */
    public void showExpanded(Connection connection) {
        fields.setExpanded(true);
        show(connection);
    }

    public void showAndCheck(Connection connection) {
        show(connection);
        check();
    }

    private VBox content() {
        problem.setId("dialog-problem");
        saved.setText(texts.get("connection.choose"));
        saved.setId("connection-choose");
        Nodes.show(saved, false);
        HBox buttons = new HBox(saved, cancelCheck, useAddresses, anyway);
        buttons.getStyleClass().add("connect-row");
        buttons.setAlignment(Pos.CENTER_LEFT);
        VBox all = new VBox(fields, problem, list, buttons);
        all.getStyleClass().addAll("dialog-content", "connect-content");
        // On a short screen, scroll the fields instead of clipping their last line.
        all.setMinHeight(VBox.USE_PREF_SIZE);
        return all;
    }

    private void save() {
        Connection typed = fields.connection();
        if (typed.name().isEmpty()) {
            problem.setText(texts.get("connection.nameless"));
            Nodes.show(problem, true);
            return;
        }
        close();
        actions.save(typed);
    }

    /** Collapses the advanced fields first, because a small screen cannot fit both them and the check's steps. */
    private void check() {
        fields.setExpanded(false);
        model.check(fields.connection().form(), this::open);
    }

    private void openAnyway() {
        model.accessIgnoringFindings().ifPresent(this::open);
    }

    private void useAddresses() {
        model.suggestedMapping().ifPresent(fields::setMapping);
    }

    private void open(ConnectionSettings access) {
        Connection typed = fields.connection();
        close();
        actions.open(typed.api().map(access::with).orElse(access), typed);
    }

    private void close() {
        dialog.setResult(ButtonType.CLOSE);
        dialog.close();
    }

    private void show() {
        boolean isChecking = model.phaseProperty().get() == ConnectViewModel.Phase.CHECKING;
        boolean isDone = model.phaseProperty().get() == ConnectViewModel.Phase.DONE;
        connect.setDisable(isChecking);
        list.show(model.resultProperty().get(), isChecking, model.usesSsh());
        Nodes.show(list, (isChecking || isDone) && !fields.isExpanded());
        Nodes.show(cancelCheck, isChecking);
        Nodes.show(anyway, model.accessIgnoringFindings().isPresent());
        Nodes.show(useAddresses, isDone && model.suggestedMapping().isPresent());
        model.fieldErrorProperty()
                .get()
                .ifPresentOrElse(
                        wrong -> {
                            fields.setExpanded(wrong.field() != ConnectForm.Field.ADDRESS
                                    && wrong.field() != ConnectForm.Field.SSH);
                            problem.setText(texts.get("connect.wrong." + wrong.field(), wrong.details()));
                            Nodes.show(problem, true);
                        },
                        () -> Nodes.show(problem, false));
    }
}
