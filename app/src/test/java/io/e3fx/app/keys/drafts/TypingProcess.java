package io.e3fx.app.keys.drafts;

import io.e3fx.app.Wiring;
import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.client.Bytes;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.Platform;
import javafx.stage.Stage;
import javafx.util.Duration;

/**
 * Runs the app in a separate process until it is killed. {@code TypingProcess URL HOME KEY [TEXT]} types the text into
 * the key's editor or, without a text, prints the key's draft.
 */
public final class TypingProcess {

    private final String key;
    private final Optional<String> text;
    private final Wiring wiring;
    private boolean isDone;

    private TypingProcess(String url, Path home, String key, Optional<String> text) {
        this.key = key;
        this.text = text;
        wiring = new Wiring(new Stage(), Optional.of(home), Settings.defaults());
        wiring.window().show();
        wiring.window().openRemote(List.of(Endpoint.parse(url)));
        Timeline clock = new Timeline(new KeyFrame(Duration.millis(50), _ -> poll()));
        clock.setCycleCount(Timeline.INDEFINITE);
        clock.play();
    }

    public static void main(String[] arguments) {
        Platform.startup(() -> new TypingProcess(
                arguments[0],
                Path.of(arguments[1]),
                arguments[2],
                arguments.length > 3 ? Optional.of(arguments[3]) : Optional.empty()));
    }

    private void poll() {
        Workspace page = wiring.window().workspace().orElseThrow();
        page.keys().reveal(TreePath.of(key));
        EditState state = page.editor().stateProperty().get();
        if (!isDone && text.isPresent() && state instanceof EditState.Viewing) {
            isDone = true;
            page.editor().edit();
            page.editor().type(Bytes.of(text.get()));
        } else if (!isDone && text.isEmpty() && state.typed().isPresent()) {
            isDone = true;
            System.out.println("typed: " + state.typed().get());
        }
    }
}
