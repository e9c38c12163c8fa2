package io.e3fx.app.shell;

import io.e3fx.app.fx.Dialogs;
import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.RequestDialog;
import io.e3fx.app.fx.Texts;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.control.Alert;
import javafx.scene.control.ButtonType;
import javafx.scene.control.ChoiceBox;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import javafx.util.StringConverter;

/** Asks for colours, size and language. What is chosen holds at once, the language from the next start on. */
final class PreferencesDialog {

    private PreferencesDialog() {}

    static void show(Window owner, Theme theme, SettingsStore memory, Texts texts) {
        Alert dialog = new Alert(Alert.AlertType.NONE);
        dialog.initOwner(owner);
        dialog.setTitle(texts.get("preferences.title"));
        dialog.getButtonTypes().setAll(ButtonType.CLOSE);
        ChoiceBox<Settings.Appearance> appearance =
                choice("appearance", List.of(Settings.Appearance.values()), value -> texts.get("appearance." + value));
        appearance.valueProperty().bindBidirectional(theme.appearanceProperty());
        ChoiceBox<Integer> zoom = choice("zoom", Theme.ZOOMS, value -> texts.get("preferences.percent", value));
        zoom.valueProperty().bindBidirectional(theme.zoomPercentProperty());
        zoom.setOnAction(_ -> dialog.getDialogPane().getScene().getWindow().sizeToScene());
        ChoiceBox<Settings.Language> language =
                choice("language", List.of(Settings.Language.values()), value -> texts.get("language." + value));
        language.setValue(memory.settings().preferences().language());
        language.valueProperty().subscribe((Consumer<Settings.Language>) memory::remember);
        VBox content = new VBox(
                Nodes.label(texts.get("preferences.title"), "dialog-title"),
                RequestDialog.field(texts.get("preferences.appearance"), appearance),
                RequestDialog.field(texts.get("preferences.zoom"), zoom),
                RequestDialog.field(texts.get("preferences.language"), language),
                Nodes.label(texts.get("preferences.language.remark"), "remark"));
        content.getStyleClass().add("dialog-content");
        dialog.getDialogPane().getStyleClass().add("request-dialog");
        dialog.getDialogPane().setContent(Dialogs.scrolling(content));
        dialog.show();
    }

    private static <T> ChoiceBox<T> choice(String name, List<T> values, Function<T, String> text) {
        ChoiceBox<T> choice = new ChoiceBox<>();
        choice.setId("preferences-" + name);
        choice.getItems().setAll(values);
        choice.setMaxWidth(Double.MAX_VALUE);
        choice.setConverter(new StringConverter<>() {
            @Override
            public String toString(T value) {
                return value == null ? "" : text.apply(value);
            }

            @Override
            public T fromString(String typed) {
                throw new UnsupportedOperationException("nothing is typed");
            }
        });
        return choice;
    }
}
