package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.ApiVersion;
import java.io.IOException;
import java.nio.file.Path;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** On the real etcd. */
@Tag("long")
class RealEtcdOneTabScenariosIT extends OneTabScenarios {

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcd(folder);
    }

    @Test
    void aTabThatWasLeftOnV2OpensOnV3WithoutASwitchOnceV2IsDisabled() throws Exception {
        member.close();
        member = OneMember.ofEtcdWithoutV2(folder.resolve("upgraded")).awaitServing();
        put("/k", "3");
        openPage(ApiVersion.V2);

        driver.requireLive(ApiVersion.V3);
        driver.await("the key", () -> driver.isInTree("/k"));
        assertThat(driver.count("#api-v2")).isZero();
        assertThat(menuItems()).doesNotContain("Copy to the other API\u2026");
    }
}
