package io.e3fx.app;

import io.e3fx.app.shell.settings.Languages;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.Texts;
import javafx.application.Application;
import javafx.scene.control.Alert;
import javafx.scene.layout.Region;
import javafx.stage.Stage;

/** Says why the app does not start, because a launch from the desktop has no terminal. Does not touch the settings. */
public final class AlreadyRunning extends Application {

    /** Called by JavaFX. */
    public AlreadyRunning() {}

    @Override
    public void start(Stage stage) {
        var _ = Languages.apply(Settings.Language.SYSTEM, Languages::hasChineseFont);
        Texts texts = Texts.load();
        Alert alert = new Alert(Alert.AlertType.ERROR, texts.get("app.alreadyRunning"));
        alert.setTitle(texts.get("app.name"));
        alert.setHeaderText(null);
        alert.setResizable(true);
        alert.getDialogPane().setMinHeight(Region.USE_PREF_SIZE);
        alert.show();
    }
}
