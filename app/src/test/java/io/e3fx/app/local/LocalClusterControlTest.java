package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.ResourceBundle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalClusterControlTest {

    @Test
    void reportsLocalizedErrorWhenClusterCannotBeOpened(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("clusters"));
        Texts chinese = new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.SIMPLIFIED_CHINESE));
        LocalClusterControl control = new LocalClusterControl(file.resolve("default"), new ClusterTexts(chinese));
        assertThat(control.start(ClusterSpec.ANY, _ -> {}, _ -> {}, _ -> {}))
                .isInstanceOfSatisfying(
                        ClusterControl.Outcome.Failed.class,
                        failed -> assertThat(failed.message()).startsWith("无法使用文件夹"));
    }
}
