package io.e3fx.app;

import java.io.IOException;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.testfx.framework.junit5.Start;

/** On the real etcd, of which only the v3 API is on. */
@Tag("long")
class RealEtcdV3LeaseScenariosIT extends V3LeaseScenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder);
    }
}
