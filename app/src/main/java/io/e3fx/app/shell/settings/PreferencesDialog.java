package io.e3fx.app.shell.settings;

import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Edits the preferences. Each change is saved at once. */
public final class PreferencesDialog {

    private PreferencesDialog() {}

    public static void show(Window owner, Theme theme, SettingsStore settingsStore, Texts texts) {
        Controls ui = new Controls(texts, "preferences");
        List<Settings.Appearance> appearances = List.of(Settings.Appearance.values());
        List<Settings.Language> languages = List.of(Settings.Language.values());
        Texts languageNames = Languages.hasChineseFont() ? texts : texts.variant("noFont");
        List<Character> separators =
                TreePath.SEPARATORS.chars().mapToObj(each -> (char) each).toList();
        ComboBox<Integer> zoom = ui.choice("zoom", Theme.ZOOMS, value -> ui.text("percent", value));
        CheckBox keepRunning = ui.id("keep-running", ui.checkBox("keepRunning", false));
        keepRunning.selectedProperty().bindBidirectional(settingsStore.keepsClustersRunningProperty());
        Dialogs.show(
                owner,
                Icon.SETTINGS,
                ui.text("title"),
                field(
                        ui.choice("appearance", appearances, value -> texts.get("appearance." + value)),
                        theme.appearanceProperty()),
                field(zoom, theme.zoomPercentProperty()),
                field(
                        ui.choice("language", languages, value -> languageNames.get("language." + value)),
                        settingsStore.languageProperty(),
                        Nodes.label(ui.text("language.remark"), "remark")),
                field(
                        ui.choice("separator", separators, String::valueOf),
                        settingsStore.separatorProperty(),
                        Nodes.label(ui.text("separator.remark"), "remark")),
                keepRunning);
        zoom.setOnAction(
                _ -> Optional.ofNullable(zoom.getScene()).map(Scene::getWindow).ifPresent(Window::sizeToScene));
    }

    private static <T> VBox field(ComboBox<T> choice, ObjectProperty<T> setting, Node... remarks) {
        choice.setMaxWidth(Double.MAX_VALUE);
        choice.valueProperty().bindBidirectional(setting);
        VBox field = RequestDialog.field(choice.getAccessibleText(), choice);
        field.getChildren().addAll(remarks);
        return field;
    }
}
