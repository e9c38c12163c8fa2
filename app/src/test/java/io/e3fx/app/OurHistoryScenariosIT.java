package io.e3fx.app;

import java.io.IOException;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.testfx.framework.junit5.Start;

class OurHistoryScenariosIT extends HistoryScenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofOurs(folder);
    }
}
