package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** On the real etcd, of which only the v3 API is on. */
@Tag("long")
class RealEtcdV3ScenariosIT extends V3Scenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder);
    }

    @Test
    void theDatabaseIsSavedInAFileThatEtcdctlTakes() throws Exception {
        Path file = home.resolve("snapshot.db");
        saveSnapshot(file, "Saved: ");
        ProcessBuilder etcdctl = new ProcessBuilder("etcdctl", "snapshot", "status", file.toString());
        etcdctl.environment().put("ETCDCTL_API", "3");
        assertThat(etcdctl.start().waitFor()).isZero();
    }
}
