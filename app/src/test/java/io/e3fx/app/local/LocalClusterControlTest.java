package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.NotRunningException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Queue;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterControlTest {

    @Test
    void stoppingAStoppedClusterSucceeds(@TempDir Path folder) throws Exception {
        LocalClusterControl.create(folder.resolve("default"), ClusterSpec.ANY);
        var control = new LocalClusterControl(folder.resolve("default"), new ClusterTexts(Texts.load()));

        assertThatCode(() -> control.execute(new ClusterCommand.Down())).doesNotThrowAnyException();
        assertThatThrownBy(() -> control.execute(new ClusterCommand.Kill("etcd1")))
                .isInstanceOf(NotRunningException.class);
    }

    @Test
    void reportsLocalizedErrorWhenClusterCannotBeOpened(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("clusters"));
        Texts chinese = new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.SIMPLIFIED_CHINESE));
        LocalClusterControl control = new LocalClusterControl(file.resolve("default"), new ClusterTexts(chinese));
        Queue<Runnable> tasks = new ArrayDeque<>();
        LocalViewModel model = new LocalViewModel(
                control,
                new ClusterTexts(chinese),
                new Background(tasks::add, new FxMailbox(Scheduler.SYSTEM, tasks::add)));
        model.start(() -> {});
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }

        assertThat(model.failureProperty().get().orElseThrow()).startsWith("无法使用文件夹");
    }
}
