package io.e3fx.app.shell.settings;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Dialog;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Edits the preferences. Each change is saved at once. */
public final class PreferencesDialog {

    private PreferencesDialog() {}

    public static void show(Window owner, Theme theme, SettingsStore settingsStore, Texts texts) {
        Dialog<ButtonType> dialog = Dialogs.create(owner);
        dialog.setTitle(texts.get("preferences.title"));
        dialog.getDialogPane().getButtonTypes().setAll(ButtonType.CLOSE);
        // A button with a uniform size would not grow with the zoom.
        ButtonBar.setButtonUniformSize(dialog.getDialogPane().lookupButton(ButtonType.CLOSE), false);
        ChoiceBox<Settings.Appearance> appearance =
                choice("appearance", List.of(Settings.Appearance.values()), value -> texts.get("appearance." + value));
        appearance.valueProperty().bindBidirectional(theme.appearanceProperty());
        ChoiceBox<Integer> zoom = choice("zoom", Theme.ZOOMS, value -> texts.get("preferences.percent", value));
        zoom.valueProperty().bindBidirectional(theme.zoomPercentProperty());
        zoom.setOnAction(_ -> dialog.getDialogPane().getScene().getWindow().sizeToScene());
        ChoiceBox<Settings.Language> language =
                choice("language", List.of(Settings.Language.values()), value -> texts.get("language." + value));
        language.setValue(settingsStore.settings().preferences().language());
        language.valueProperty().subscribe((Consumer<Settings.Language>) settingsStore::remember);
        ChoiceBox<Character> separator = choice(
                "separator",
                Key.SEPARATORS.chars().mapToObj(each -> (char) each).toList(),
                String::valueOf);
        separator.setValue(settingsStore.separator());
        separator.valueProperty().subscribe((_, now) -> settingsStore.rememberSeparator(now));
        CheckBox keepRunning = new CheckBox(texts.get("preferences.keepRunning"));
        keepRunning.setId("preferences-keep-running");
        keepRunning.selectedProperty().bindBidirectional(settingsStore.keepsClustersRunningProperty());
        VBox content = new VBox(
                Dialogs.head(Icon.SETTINGS, texts.get("preferences.title")),
                RequestDialog.field(texts.get("preferences.appearance"), appearance),
                RequestDialog.field(texts.get("preferences.zoom"), zoom),
                field("preferences.language", language, texts),
                field("preferences.separator", separator, texts),
                keepRunning);
        content.getStyleClass().add("dialog-content");
        dialog.getDialogPane().getStyleClass().add("request-dialog");
        dialog.getDialogPane().setContent(Dialogs.scrolling(content));
        dialog.show();
    }

    private static VBox field(String name, Node input, Texts texts) {
        VBox field = RequestDialog.field(texts.get(name), input);
        field.getChildren().add(Nodes.label(texts.get(name + ".remark"), "remark"));
        return field;
    }

    private static <T> ChoiceBox<T> choice(String name, List<T> values, Function<T, String> text) {
        ChoiceBox<T> choice = new ChoiceBox<>();
        choice.setId("preferences-" + name);
        choice.getItems().setAll(values);
        choice.setMaxWidth(Double.MAX_VALUE);
        choice.setConverter(Controls.converter(text));
        return choice;
    }
}
