package io.e3fx.app.shell.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.transport.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsStoreTest {

    private final BlockingQueue<Runnable> pulses = new LinkedBlockingQueue<>();
    private final List<String> warnings = new ArrayList<>();

    @Test
    void warnsAgainAboutFailedSaveOnlyIfConnectionsChanged(@TempDir Path folder)
            throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("settings.json"), "{\"version\":99}");
        SettingsStore store = new SettingsStore(
                new SettingsFile(folder),
                Settings.defaults(),
                new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, pulses::add)),
                warnings::add);

        store.rememberZoom(110);
        pulses.take().run();
        store.rememberZoom(125);
        pulses.take().run();
        assertThat(warnings).containsExactly(file + " was written by a newer version of e3fx");

        store.connectionsProperty().set(List.of(Connection.of(ConnectForm.of("localhost:2379", '/'))));
        pulses.take().run();
        assertThat(warnings).hasSize(2);
        assertThat(file).hasContent("{\"version\":99}");
    }
}
