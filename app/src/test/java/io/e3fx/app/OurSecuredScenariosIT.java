package io.e3fx.app;

import io.e3fx.app.session.ClusterAccess;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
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
        ProcessDriver.curl("-XPUT", url() + "/v2/keys/team/greeting", "-d", "value=hello");
        ProcessDriver.curl("-XPUT", url() + "/v2/keys/other/secret", "-d", "value=hidden");
        limitAUserOf(ApiVersion.V2);
    }

    @Test
    void aWrongPasswordOfTheV2ApiIsAskedFor() throws Exception {
        start(Optional.empty());
        ProcessDriver.curl("-XPUT", url() + "/v2/auth/users/root", "-d", "{\"user\":\"root\",\"password\":\"s3cret\"}");
        ProcessDriver.curl("-XPUT", url() + "/v2/auth/enable");
        signInWhenPrompted(
                ClusterAccess.of(Endpoint.parseList(url())).as(new Credentials("root", "wrong"), Accounts.UNKNOWN),
                "Permission denied. Live updates are paused.");
    }
}
