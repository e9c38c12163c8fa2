package io.e3fx.app.connect;

import atlantafx.base.theme.Styles;
import io.e3fx.app.paste.ConnectionOption;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.tree.TreePath;
import io.e3fx.text.GoFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The input fields of a connection, in sections. */
final class ConnectFields extends VBox {

    private static final String DEFAULT_ADDRESS = "http://127.0.0.1:2379";

    private final Controls ui;
    private final TextField address;
    private final TextField name = new TextField();
    private final TextField group = new TextField();
    private final ComboBox<Connection.Kind> kind;
    private final ComboBox<Connection.Colour> colour;
    private final ComboBox<Optional<ApiVersion>> api;
    private final CheckBox keychain = new CheckBox();
    private final TextField user = new TextField();
    private final PasswordField password = new PasswordField();
    private final KnownPassword knownPassword = new KnownPassword(password);
    private final PathField ca;
    private final PathField certificate;
    private final PathField key;
    private final PasswordField keyPassword = new PasswordField();
    private final TextField serverName = new TextField();
    private final CheckBox skipTlsVerify = new CheckBox();
    private final TextField ssh;
    private final PathField sshKey;
    private final TextField command = new TextField();
    private final TextField metrics = new TextField();
    private final ComboBox<ConnectForm.Location> location;
    private final TextField start = new TextField();
    private final ComboBox<Character> separator;
    private final TextArea mapping = new FormArea();
    private final CheckBox readOnly;
    private final Sections sections;
    private final MenuButton presets;
    private final Label pastedNotes;
    private final Label nameProblem;
    private String offeredTunnel = "";
    private String storedAddresses = "";

    /** Creates the fields. {@code onCommand} receives a command pasted as the address, and {@code onLogin} one pasted as the SSH host. */
    ConnectFields(Texts texts, Consumer<String> onCommand, Consumer<String> onLogin) {
        ui = new Controls(texts, "connect");
        address = AddressField.ofClientUrls(onCommand);
        ssh = AddressField.ofSshHost(onLogin);
        readOnly = ui.id(WriteCaution.READ_ONLY.name(), ui.checkBox("caution.READ_ONLY", false));
        location = ui.choice("location", List.of(ConnectForm.Location.values()));
        presets = ui.named("fill", new MenuButton(), Styles.SMALL);
        presets.getItems().add(Nodes.menuItem(ui.text("fill.clipboard"), () -> onCommand.accept(ClipboardText.read())));
        for (Preset preset : Preset.values()) {
            presets.getItems().add(Nodes.menuItem(preset.title, () -> fill(preset)));
        }

        Controls saved = new Controls(texts, "connection");
        kind = saved.choice("kind", List.of(Connection.Kind.values()));
        colour = saved.choice("colour", List.of(Connection.Colour.values()));
        api = saved.choice(
                "api",
                List.of(Optional.empty(), Optional.of(ApiVersion.V2), Optional.of(ApiVersion.V3)),
                value -> value.map(ApiVersion::toString).orElse(saved.text("api.any")));
        separator = ui.choice(
                "separator",
                TreePath.SEPARATORS.chars().mapToObj(each -> (char) each).toList(),
                String::valueOf);
        ca = file("ca");
        certificate = file("certificate");
        key = file("key");
        sshKey = file("sshKey");
        nameProblem = saved.label("name.problem", "field-problem");
        name.textProperty().subscribe((_, _) -> nameProblem.setText(""));
        address.setPromptText(DEFAULT_ADDRESS);
        pastedNotes = ui.label("pasted", "dialog-sentence");
        start.setPromptText(TreePath.ROOT.toString());
        mapping.setPrefRowCount(4);
        sections = new Sections(ui);
        addSections(saved);
        getChildren().addAll(sections, pastedNotes);
        address.setId("address");
        // The TLS settings decide whether an address without a scheme uses https.
        List.of(address, user, ssh, command, ca.textField(), certificate.textField(), key.textField(), serverName)
                .forEach(input -> input.textProperty()
                        .subscribe((_, _) -> knownPassword.follow(connection().form())));
        skipTlsVerify
                .selectedProperty()
                .subscribe((_, _) -> knownPassword.follow(connection().form()));
    }

    private void addSections(Controls saved) {
        sections.add(
                "general",
                ui.field("url", address),
                row(ui.field("user", user), ui.field("password", password)),
                saved.named("keychain", keychain),
                row(saved.field("name", name), saved.field("group", group), narrow(kind), narrow(colour)),
                nameProblem,
                Nodes.row("connect-row", readOnly, Nodes.spacer(), presets));
        sections.add(
                "tls",
                RequestDialog.field(ui.text("ca"), ca),
                RequestDialog.field(ui.text("certificate"), certificate),
                RequestDialog.field(ui.text("key"), key),
                row(ui.field("key.password", keyPassword), ui.field("server.name", serverName)),
                ui.named("unchecked", skipTlsVerify));
        sections.add(
                "tunnel",
                ui.field("ssh", ssh),
                RequestDialog.field(ui.text("sshKey"), sshKey),
                ui.field("command", command),
                Nodes.shownWhen(location, ssh.textProperty().isNotEmpty()));
        sections.add(
                "advanced",
                row(ui.field("start", start), narrow(separator), narrow(api)),
                ui.field("metrics", metrics),
                ui.field("mapping", mapping));
    }

    /** Adds a submenu to the sources from which the fields can be filled. */
    void offer(Menu source) {
        presets.getItems().addFirst(source);
    }

    /** Opens the setting's section, and focuses its input. */
    void reveal(Setting setting) {
        sections.reveal(input(setting));
    }

    /** Shows the problem below the name until that is edited. */
    void rejectName(String problem) {
        nameProblem.setText(problem);
        // A TabPane does not notice that the content of a tab has grown.
        sections.requestLayout();
        markInvalid(Optional.of(Setting.NAME));
        reveal(Setting.NAME);
    }

    /** Reports the form after any input has changed. */
    void onEdit(Consumer<ConnectForm> edited) {
        sections.onEdit(() -> edited.accept(connection().form()));
    }

    void setAddresses(String urls) {
        address.setText(urls);
        focusAddressEnd();
    }

    void completeAddresses() {
        String completed = BareHosts.withPort(PastedAddresses.read(address.getText()), storedAddresses);
        if (!completed.equals(address.getText())) {
            address.setText(completed);
            address.end();
        }
    }

    void markInvalid(Optional<Setting> setting) {
        sections.markInvalid(setting.map(this::input));
    }

    private TextInputControl input(Setting setting) {
        return switch (setting) {
            case ADDRESS -> address;
            case USER -> user;
            case PASSWORD -> password;
            case NAME -> name;
            case CA -> ca.textField();
            case CERTIFICATE -> certificate.textField();
            case SERVER_NAME -> serverName;
            case TUNNEL -> command.getText().isBlank() ? ssh : command;
            case SSH_KEY -> sshKey.textField();
            case START -> start;
            case METRICS -> metrics;
            case MAPPING -> mapping;
        };
    }

    /** Focuses the first field that still needs input. */
    void focus() {
        if (address.getText().isBlank()) {
            reveal(Setting.ADDRESS);
        } else {
            reveal(user.getText().isBlank() ? Setting.USER : Setting.PASSWORD);
        }
    }

    void focusAddressEnd() {
        reveal(Setting.ADDRESS);
        address.end();
    }

    /** Clears the password fields, so that a closed dialog does not retain passwords. */
    void clearPasswords() {
        knownPassword.forget();
        password.clear();
        keyPassword.clear();
    }

    /** Replaces the member address mapping and focuses its field. */
    void setMapping(String lines) {
        mapping.setText(lines);
        reveal(Setting.MAPPING);
    }

    private void fill(Preset preset) {
        fill(preset.options());
        showNotes(List.of());
        // Omit the metrics URL if there is a tunnel command. The command might not forward the metrics port, and the
        // URL could then reach an unrelated etcd.
        metrics.setText(command.getText().isBlank() ? Preset.METRICS_URL : "");
        useRemoteFiles();
    }

    /** Fills the fields from a pasted command, and says where that command runs. */
    void fill(PastedConnection pasted) {
        fill(pasted.options());
        if (pasted.hasRoute()) {
            fillTunnel(pasted);
        } else if (command.getText().equals(offeredTunnel)
                && pasted.options().containsKey(ConnectionOption.ENDPOINTS)) {
            command.clear();
        }
        offeredTunnel = pasted.tunnel();
        if (!pasted.ssh().isEmpty()) {
            useRemoteFiles();
        }
        showNotes(pasted.notes());
        address.setPromptText(pasted.hasRoute() ? "" : DEFAULT_ADDRESS);
    }

    void fillTunnel(PastedConnection pasted) {
        ssh.setText(pasted.ssh());
        sshKey.textField().setText(pasted.sshKey());
        command.setText(pasted.tunnel());
    }

    /** Stops an empty address from meaning this machine's etcd, because a pasted command may mean another one. */
    void requireAddress() {
        address.setPromptText("");
        showNotes(List.of());
    }

    boolean lacksAddress() {
        return address.getText().isBlank() && address.getPromptText().isEmpty();
    }

    private void showNotes(List<PastedConnection.Note> notes) {
        pastedNotes.setText(ui.texts()
                .join(notes.stream().map(note -> ui.text("pasted." + note.name(), note.subject(), note.address()))));
    }

    private void useRemoteFiles() {
        if (location.getValue() == ConnectForm.Location.LOCAL) {
            location.setValue(ConnectForm.Location.SSH);
        }
    }

    /**
     * Fills the fields from etcdctl options. If the options include endpoints, the old credentials and TLS files are
     * cleared first, so that they are not sent to the wrong cluster.
     */
    private void fill(Map<ConnectionOption, String> options) {
        Map<ConnectionOption, TextField> inputs = Map.of(
                ConnectionOption.ENDPOINTS,
                address,
                ConnectionOption.CACERT,
                ca.textField(),
                ConnectionOption.CERT,
                certificate.textField(),
                ConnectionOption.KEY,
                key.textField(),
                ConnectionOption.SERVER_NAME,
                serverName,
                ConnectionOption.USER,
                user,
                ConnectionOption.PASSWORD,
                password);
        if (options.containsKey(ConnectionOption.ENDPOINTS) || PastedScript.isCommand(address.getText())) {
            knownPassword.forget();
            inputs.values().forEach(TextField::clear);
            List.of(keyPassword, metrics).forEach(TextField::clear);
            skipTlsVerify.setSelected(false);
            api.setValue(Optional.empty());
        }
        inputs.forEach((option, input) -> input.setText(options.getOrDefault(option, input.getText())));
        Optional.ofNullable(options.get(ConnectionOption.SKIP_VERIFY))
                .ifPresent(value ->
                        skipTlsVerify.setSelected(GoFormat.parseBoolean(value).orElse(false)));
        Optional.ofNullable(options.get(ConnectionOption.API))
                .ifPresent(value -> api.setValue(Optional.of(value.equals("2") ? ApiVersion.V2 : ApiVersion.V3)));
    }

    void show(Connection connection) {
        ConnectForm form = connection.form();
        showNotes(List.of());
        knownPassword.forget();
        name.setText(connection.name());
        group.setText(connection.group());
        kind.setValue(connection.kind());
        colour.setValue(connection.colour());
        api.setValue(connection.api());
        keychain.setSelected(connection.secrets() == Connection.Secrets.KEYCHAIN);
        storedAddresses = connection.name().isEmpty() ? "" : form.addresses();
        for (FormText field : FormText.values()) {
            input(field).setText(form.text(field));
        }
        location.setValue(form.location());
        keyPassword.setText(form.passwords().key());
        skipTlsVerify.setSelected(form.check() == TlsFiles.Check.OFF);
        separator.setValue(form.separator());
        readOnly.setSelected(form.cautions().contains(WriteCaution.READ_ONLY));
        knownPassword.show(form);
    }

    /** Builds a connection from the current input. */
    Connection connection() {
        Map<FormText, String> texts = FormText.collect(field -> input(field).getText());
        if (address.getText().isBlank()) {
            texts.put(FormText.ADDRESSES, address.getPromptText());
        }
        return new Connection(
                name.getText(),
                group.getText(),
                kind.getValue(),
                colour.getValue(),
                api.getValue(),
                keychain.isSelected() ? Connection.Secrets.KEYCHAIN : Connection.Secrets.ASKED,
                new ConnectForm(
                        texts,
                        new ConnectForm.Passwords(password.getText(), keyPassword.getText()),
                        skipTlsVerify.isSelected() ? TlsFiles.Check.OFF : TlsFiles.Check.ON,
                        location.getValue(),
                        Connection.cautions(kind.getValue(), readOnly.isSelected()),
                        separator.getValue()));
    }

    private TextInputControl input(FormText field) {
        return switch (field) {
            case ADDRESSES -> address;
            case SSH -> ssh;
            case SSH_KEY -> sshKey.textField();
            case COMMAND -> command;
            case METRICS -> metrics;
            case USER -> user;
            case CA -> ca.textField();
            case CERTIFICATE -> certificate.textField();
            case KEY -> key.textField();
            case SERVER_NAME -> serverName;
            case MAPPING -> mapping;
            case START -> start;
        };
    }

    private static HBox row(Node... fields) {
        List.of(fields).forEach(Nodes::grow);
        return Nodes.row("connect-row", fields);
    }

    private static VBox narrow(ComboBox<?> choice) {
        choice.setMaxWidth(Double.MAX_VALUE);
        return Nodes.unshrinkable(RequestDialog.field(choice.getAccessibleText(), choice));
    }

    private PathField file(String text) {
        PathField path = new PathField("connect-" + text, ui.texts());
        path.textField().setPromptText(ui.text(text + ".prompt"));
        path.addChooser("connect.choose", () -> path.openFile(getScene().getWindow()))
                .setAccessibleText(ui.text("choose.accessible", ui.text(text)));
        return path;
    }
}
