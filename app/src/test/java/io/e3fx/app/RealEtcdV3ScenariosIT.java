package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.FxExtension;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.input.KeyCode;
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
    void aRestoredClusterIsReloadedAndOldRevisionsOverwriteNothing() throws Exception {
        Path snapshot = folder.resolve("snapshot.db");
        etcdctl("put", "/k", "in the snapshot");
        etcdctl("user", "add", "root:r");
        etcdctl("user", "grant-role", "root", "root");
        etcdctl("auth", "enable");
        etcdctl("snapshot", "save", snapshot.toString());
        open(ClusterAccess.of(Endpoint.parseList(member.url()))
                .with(ApiVersion.V3)
                .as(new Credentials("root", "r"), Accounts.UNKNOWN));
        driver.reveal("/k");
        type("lost");
        driver.click("#save");
        type("draft");
        etcdctl("put", "/later", "lost");
        driver.await("revision 4", () -> driver.isInTree("/later"));

        member.restore(snapshot);

        driver.await("the notice", ProcessDriver.START, () -> driver.showsPartly("rolled back from revision 4 to 2"));
        driver.await("reloaded", ProcessDriver.START, () -> driver.shows("Live") && driver.isInTree("/k"));
        assertThat(driver.isInTree("/later")).isFalse();
        // It gets revision 3, as the save before the restore did.
        etcdctl("put", "/k", "theirs");
        assertThat(FxExtension.onFx(() -> driver.workspace()
                        .cluster()
                        .changes()
                        .journalProperty()
                        .get()
                        .nextUndo()))
                .isEmpty();
        driver.reveal("/k");
        driver.await("the draft", () -> driver.isUsable("#save") && driver.showsPartly("Your draft is unchanged"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.SAVE));
        driver.await("the conflict", () -> driver.showsPartly("Not saved"));
        assertThat(etcdctl("get", "/k")).contains("theirs");
    }

    private void type(String text) {
        driver.await("it can be edited", () -> driver.isUsable("#edit"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.EDIT));
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(text);
    }

    private String etcdctl(String... words) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("--endpoints=" + member.url(), "--user=root:r"));
        arguments.addAll(List.of(words));
        return Etcdctl.run(arguments);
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
