package io.e3fx.app;

import io.e3fx.launcher.client.ApiVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** On a member of ours. */
@Tag("long")
class OurSecuredScenariosIT extends SecuredScenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder, Optional<Certificates> certificates) throws IOException {
        return certificates.isPresent() ? OneMember.ofOurs(folder, certificates.get()) : OneMember.ofOurs(folder);
    }

    @Test
    void aRoleOfTheV2ApiLimitsItsUserToo() throws Exception {
        start(Optional.empty());
        Driver.curl("-XPUT", url() + "/v2/keys/team/greeting", "-d", "value=hello");
        Driver.curl("-XPUT", url() + "/v2/keys/other/secret", "-d", "value=hidden");
        limitAUserOf(ApiVersion.V2);
    }
}
