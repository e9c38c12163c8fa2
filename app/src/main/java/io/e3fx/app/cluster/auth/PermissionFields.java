package io.e3fx.app.cluster.auth;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Permission.Keys;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.StringConverter;

/** Input fields for a permission: its keys and its access type. */
final class PermissionFields extends VBox {

    private enum Kind {
        KEY,
        PREFIX,
        RANGE
    }

    private final Texts texts;
    private final ChoiceBox<Kind> kind;
    private final ChoiceBox<Access> access;
    private final TextField first = new TextField();
    private final TextField end = new TextField();

    /**
     * Creates the fields.
     *
     * @param start the initial key prefix
     */
    PermissionFields(Texts texts, boolean hasRanges, String start) {
        this.texts = texts;
        getStyleClass().add("dialog-body");
        kind = choice("accounts.keys.", hasRanges ? List.of(Kind.values()) : List.of(Kind.KEY, Kind.PREFIX));
        kind.setId("accounts-kind");
        kind.setValue(Kind.PREFIX);
        kind.setAccessibleText(texts.get("accounts.keys"));
        access = choice("accounts.may.", List.of(Access.values()));
        access.setId("accounts-access");
        access.setValue(Access.READ_WRITE);
        access.setAccessibleText(texts.get("accounts.may"));
        first.setId("accounts-first");
        first.setText(start);
        first.setAccessibleText(texts.get("accounts.keys.first"));
        end.setId("accounts-end");
        end.setPromptText(texts.get("accounts.keys.end"));
        end.setAccessibleText(texts.get("accounts.keys.end"));
        kind.valueProperty().subscribe(now -> Nodes.show(end, now == Kind.RANGE));
        List.of(first, end).forEach(field -> HBox.setHgrow(field, Priority.ALWAYS));
        HBox keys = new HBox(kind, first, end);
        keys.getStyleClass().add("connect-row");
        getChildren()
                .addAll(
                        RequestDialog.field(texts.get("accounts.keys"), keys),
                        RequestDialog.field(texts.get("accounts.may"), access));
    }

    Node firstField() {
        return first;
    }

    Permission permission() {
        return new Permission(
                switch (kind.getValue()) {
                    case KEY -> new Keys.Key(Bytes.parse(first.getText()));
                    case PREFIX -> new Keys.Prefix(Bytes.parse(first.getText()));
                    case RANGE -> new Keys.Range(Bytes.parse(first.getText()), Bytes.parse(end.getText()));
                },
                access.getValue());
    }

    private <T extends Enum<T>> ChoiceBox<T> choice(String name, List<T> values) {
        ChoiceBox<T> choice = new ChoiceBox<>();
        choice.getItems().setAll(values);
        choice.setMinWidth(USE_PREF_SIZE);
        choice.setConverter(new StringConverter<>() {
            @Override
            public String toString(T value) {
                return value == null ? "" : texts.get(name + value);
            }

            @Override
            public T fromString(String text) {
                throw new UnsupportedOperationException("not editable");
            }
        });
        return choice;
    }
}
