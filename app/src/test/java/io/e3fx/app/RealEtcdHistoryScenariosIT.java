package io.e3fx.app;

import java.io.IOException;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.testfx.framework.junit5.Start;

@Tag("long")
class RealEtcdHistoryScenariosIT extends HistoryScenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder);
    }

    /** Debian's etcd 3.4 needs minutes of CPU time to send the previous values of 50,000 deleted keys. */
    @Override
    int largeDeletionKeys() {
        return 12_500;
    }
}
