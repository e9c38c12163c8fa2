package io.e3fx.app;

import io.e3fx.launcher.client.ApiVersion;
import java.io.IOException;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** On a member of ours. */
class OurV3LeaseScenariosIT extends V3LeaseScenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofOurs(folder);
    }

    @Test
    void whatEndsSoonInTheV2ApiIsExtendedOrKept() {
        String keys = member.url() + "/v2/keys/session/";
        ProcessDriver.curl("-XPUT", keys + "900", "-d", "value=1", "-d", "ttl=900");
        ProcessDriver.curl("-XPUT", keys + "300", "-d", "value=1", "-d", "ttl=300");
        openPage(ApiVersion.V2);
        extendAndKeepWhatEnds(() -> {});
    }
}
