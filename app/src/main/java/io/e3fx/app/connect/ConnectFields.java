package io.e3fx.app.connect;

import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Key;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.io.File;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.FileChooser;

/** The input fields of a connection. The advanced fields are shown on demand. */
final class ConnectFields extends VBox {

    private final Texts texts;
    private final TextField address = new TextField();
    private final TextField name = new TextField();
    private final TextField group = new TextField();
    private final ComboBox<Connection.Kind> kind = new ComboBox<>();
    private final ComboBox<Connection.Colour> colour = new ComboBox<>();
    private final ComboBox<Optional<ApiVersion>> api = new ComboBox<>();
    private final CheckBox keychain = new CheckBox();
    private final TextField user = new TextField();
    private final PasswordField password = new PasswordField();
    private final TextField ca = new TextField();
    private final TextField certificate = new TextField();
    private final TextField key = new TextField();
    private final PasswordField keyPassword = new PasswordField();
    private final CheckBox unchecked = new CheckBox();
    private final TextField ssh = new TextField();
    private final TextField start = new TextField();
    private final ComboBox<Character> separator = new ComboBox<>();
    private final TextArea mapping = new FormArea();
    private final Map<WriteCaution, CheckBox> cautions = new EnumMap<>(WriteCaution.class);
    private final ToggleButton more = new ToggleButton();

    ConnectFields(Texts texts) {
        this.texts = texts;
        getStyleClass().add("connect-details");
        setIds();
        address.setPromptText("http://127.0.0.1:2379");
        name.setPromptText(texts.get("connection.name.prompt"));
        choices(kind, value -> texts.get("connection.kind." + value), Connection.Kind.values());
        choices(colour, value -> texts.get("connection.colour." + value), Connection.Colour.values());
        api.getItems().add(Optional.empty());
        for (ApiVersion each : ApiVersion.values()) {
            api.getItems().add(Optional.of(each));
        }
        api.setConverter(Controls.converter(
                value -> value.map(ApiVersion::toString).orElseGet(() -> texts.get("connection.api.any"))));
        api.setValue(Optional.empty());
        start.setPromptText(Key.ROOT.toString());
        Key.SEPARATORS.chars().forEach(each -> separator.getItems().add((char) each));
        separator.setValue(Key.SLASH);
        separator.setTooltip(new Tooltip(texts.get("connect.separator.tooltip")));
        separator.setAccessibleHelp(texts.get("connect.separator.tooltip"));
        keychain.setText(texts.get("connection.keychain"));
        unchecked.setText(texts.get("connect.unchecked"));
        ssh.setPromptText(texts.get("connect.ssh.prompt"));
        ssh.setTooltip(new Tooltip(texts.get("connect.ssh.tooltip")));
        ssh.setAccessibleHelp(texts.get("connect.ssh.tooltip"));
        mapping.setPrefRowCount(2);
        mapping.setPromptText(texts.get("connect.mapping.prompt"));
        VBox details = details();
        Nodes.shownWhen(details, more.selectedProperty());
        more.setText(texts.get("connect.more"));
        more.getStyleClass().addAll("flat", "connect-more");
        more.selectedProperty()
                .subscribe(isOpen -> more.setGraphic(new IconView(isOpen ? Icon.CHEVRON_DOWN : Icon.CHEVRON_RIGHT)));
        getChildren()
                .addAll(
                        row(field("connect.address", address), field("connect.ssh", ssh)),
                        note("connect.hint"),
                        row(
                                field("connection.name", name),
                                field("connection.group", group),
                                narrow("connection.kind", kind),
                                narrow("connection.colour", colour)),
                        cautions(),
                        more,
                        details);
    }

    private void setIds() {
        Map.ofEntries(
                        Map.entry("address", address),
                        Map.entry("connection-name", name),
                        Map.entry("connection-group", group),
                        Map.entry("connection-kind", kind),
                        Map.entry("connection-colour", colour),
                        Map.entry("connection-api", api),
                        Map.entry("connection-keychain", keychain),
                        Map.entry("connect-user", user),
                        Map.entry("connect-ssh", ssh),
                        Map.entry("connect-password", password),
                        Map.entry("connect-start", start),
                        Map.entry("connect-separator", separator),
                        Map.entry("connect-ca", ca),
                        Map.entry("connect-certificate", certificate),
                        Map.entry("connect-key", key),
                        Map.entry("connect-key-password", keyPassword),
                        Map.entry("connect-unchecked", unchecked),
                        Map.entry("connect-mapping", mapping),
                        Map.entry("connect-more", more))
                .forEach((id, node) -> node.setId(id));
    }

    private VBox details() {
        VBox details = new VBox(
                row(
                        field("connect.user", user),
                        field("connect.password", password),
                        field("connect.start", start),
                        narrow("connect.separator", separator),
                        narrow("connection.api", api)),
                keychain,
                note("connect.user.remark"),
                file("connect.ca", ca),
                file("connect.certificate", certificate),
                file("connect.key", key),
                field("connect.key.password", keyPassword),
                unchecked,
                field("connect.mapping", mapping),
                note("connect.mapping.remark"));
        details.getStyleClass().add("connect-details");
        return details;
    }

    /** Whether the advanced fields are shown. */
    boolean isExpanded() {
        return more.isSelected();
    }

    void setExpanded(boolean isExpanded) {
        more.setSelected(isExpanded);
    }

    /** Runs the action when the advanced fields are expanded or collapsed. */
    void onResize(Runnable action) {
        more.selectedProperty().subscribe(_ -> action.run());
    }

    /** Focuses the first field that still needs input. */
    void focus() {
        TextField first = address;
        if (more.isSelected() && !address.getText().isBlank()) {
            first = user.getText().isBlank() ? user : password;
        }
        first.requestFocus();
        first.selectAll();
    }

    /** Clears the password fields, so that a closed dialog does not retain passwords. */
    void clearPasswords() {
        password.clear();
        keyPassword.clear();
    }

    /** Replaces the member address mapping and focuses its field. */
    void setMapping(String lines) {
        mapping.setText(lines);
        more.setSelected(true);
        mapping.requestFocus();
    }

    void show(Connection connection) {
        ConnectForm form = connection.form();
        name.setText(connection.name());
        group.setText(connection.group());
        kind.setValue(connection.kind());
        colour.setValue(connection.colour());
        api.setValue(connection.api());
        keychain.setSelected(connection.secrets() == Connection.Secrets.KEYCHAIN);
        address.setText(form.addresses());
        user.setText(form.user());
        ssh.setText(form.ssh());
        password.setText(form.password());
        ca.setText(form.files().ca());
        certificate.setText(form.files().certificate());
        key.setText(form.files().key());
        keyPassword.setText(form.files().password());
        unchecked.setSelected(form.files().check() == TlsFiles.Check.OFF);
        mapping.setText(form.mapping());
        start.setText(form.start());
        separator.setValue(form.separator());
        cautions.forEach((caution, choice) -> choice.setSelected(form.cautions().contains(caution)));
    }

    /** Builds a connection from the current input. */
    Connection connection() {
        String typed = address.getText().isBlank() ? address.getPromptText() : address.getText();
        return new Connection(
                name.getText(),
                group.getText(),
                kind.getValue(),
                colour.getValue(),
                api.getValue(),
                keychain.isSelected() ? Connection.Secrets.KEYCHAIN : Connection.Secrets.ASKED,
                new ConnectForm(
                        typed,
                        user.getText(),
                        password.getText(),
                        new ConnectForm.Files(
                                ca.getText(),
                                certificate.getText(),
                                key.getText(),
                                keyPassword.getText(),
                                unchecked.isSelected() ? TlsFiles.Check.OFF : TlsFiles.Check.ON),
                        mapping.getText(),
                        start.getText(),
                        cautions.entrySet().stream()
                                .filter(choice -> choice.getValue().isSelected())
                                .map(Map.Entry::getKey)
                                .collect(Collectors.toSet()),
                        separator.getValue(),
                        ssh.getText()));
    }

    private HBox cautions() {
        CheckBox production = caution(WriteCaution.PRODUCTION);
        kind.valueProperty().subscribe(now -> production.setSelected(now == Connection.Kind.PRODUCTION));
        production.selectedProperty().subscribe(isSelected -> {
            if (isSelected) {
                kind.setValue(Connection.Kind.PRODUCTION);
            } else if (kind.getValue() == Connection.Kind.PRODUCTION) {
                kind.setValue(Connection.Kind.OTHER);
            }
        });
        HBox row = new HBox(caution(WriteCaution.READ_ONLY), production);
        row.getStyleClass().add("connect-cautions");
        return row;
    }

    private CheckBox caution(WriteCaution caution) {
        CheckBox choice = new CheckBox(texts.get("connect.caution." + caution));
        choice.setId("connect-" + caution);
        choice.setTooltip(new Tooltip(texts.get("connect.caution.tooltip." + caution)));
        choice.setAccessibleHelp(texts.get("connect.caution.tooltip." + caution));
        cautions.put(caution, choice);
        return choice;
    }

    private Label note(String text) {
        return Nodes.paragraph(texts.get(text), "remark");
    }

    private static HBox row(Node... fields) {
        HBox row = new HBox(fields);
        row.getStyleClass().add("connect-row");
        return row;
    }

    private VBox field(String text, Node control) {
        Label label = Nodes.label(texts.get(text), "field-name");
        label.setLabelFor(control);
        control.setAccessibleText(texts.get(text));
        VBox field = new VBox(label, control);
        field.getStyleClass().add("field");
        HBox.setHgrow(field, Priority.ALWAYS);
        return field;
    }

    /** A labelled combo box that never shrinks below its preferred width. */
    private VBox narrow(String text, ComboBox<?> choice) {
        choice.setMaxWidth(Double.MAX_VALUE);
        VBox field = field(text, choice);
        field.setMinWidth(VBox.USE_PREF_SIZE);
        return field;
    }

    private VBox file(String text, TextField path) {
        Button choose =
                Nodes.button(Icon.DIRECTORY_OPEN, texts.get("connect.choose"), () -> choose(texts.get(text), path));
        choose.setAccessibleText(texts.get("connect.choose.accessible", texts.get(text)));
        choose.setMinWidth(Button.USE_PREF_SIZE);
        HBox.setHgrow(path, Priority.ALWAYS);
        VBox field = field(text, row(path, choose));
        path.setAccessibleText(texts.get(text));
        return field;
    }

    private void choose(String title, TextField path) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(title);
        File selected = chooser.showOpenDialog(getScene().getWindow());
        if (selected != null) {
            path.setText(selected.getPath());
        }
    }

    private static <T> void choices(ComboBox<T> box, Function<T, String> word, T[] values) {
        box.getItems().setAll(values);
        box.setConverter(Controls.converter(word));
        box.setValue(values[0]);
    }
}
