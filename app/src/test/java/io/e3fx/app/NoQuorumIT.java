package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.ConnectionCheck;
import io.e3fx.app.session.ConnectionFinding;
import io.e3fx.app.session.KeyAccess;
import io.e3fx.app.session.Problem;
import io.e3fx.app.session.ReadResult;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** The window on the only running member of a real etcd cluster of two. */
class NoQuorumIT extends V3Window {

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder);
    }

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Test
    void showsTheMembersDataReadOnlyUntilTheQuorumIsBack() throws Exception {
        put("/app/who", "old");
        String peer = "http://127.0.0.1:" + FreePorts.next();
        String added =
                Etcdctl.run(List.of("--endpoints=" + member.url(), "member", "add", "two", "--peer-urls=" + peer));
        ClusterAccess access =
                ClusterAccess.of(Endpoint.parseList(member.url())).with(ApiVersion.V3);

        driver.robot().interact(() -> wiring.window().openRemote(access));
        KeyAccess keys = driver.workspace().cluster().access();
        CompletableFuture<ReadResult> forPlans =
                CompletableFuture.supplyAsync(() -> keys.read(Key.of("/app/who")), Thread::startVirtualThread);
        assertThat(new ConnectionCheck(access, InstantSource.system(), _ -> {})
                        .run()
                        .failure())
                .contains(new ConnectionFinding.NoQuorum());

        driver.await("the mark", ProcessDriver.START, () -> driver.showsPartly("at revision 2, and may be stale"));
        driver.reveal("/app/who");
        driver.await("the value", () -> driver.value().equals("old"));
        driver.robot().interact(() -> driver.workspace().run(AppCommand.DELETE));
        driver.await("the denial", () -> driver.showsToast("own data is read-only"));
        assertThat(forPlans.get())
                .isInstanceOfSatisfying(
                        ReadResult.Failed.class,
                        failed -> assertThat(failed.problem()).isInstanceOf(Problem.NoQuorum.class));

        Process second = startSecond(peer, added);
        try {
            driver.await("live", ProcessDriver.START, () -> driver.shows("Live"));
            put("/app/who", "new");
            put("/other/key", "1");
            driver.await("the change", () -> driver.value().equals("new"));
            driver.reveal("/other/key");
            driver.await("a read after that revision", () -> driver.value().equals("1"));
            assertThat(driver.showsPartly("may be stale")).isFalse();
        } finally {
            second.destroyForcibly().waitFor();
        }
    }

    private Process startSecond(String peer, String added) throws IOException {
        String url = "http://127.0.0.1:" + FreePorts.next();
        return new ProcessBuilder(
                        "etcd",
                        "--name=two",
                        "--data-dir=" + folder.resolve("two"),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster-state=existing",
                        "--initial-cluster=" + added.replaceAll("(?s).*_CLUSTER=\"([^\"]+)\".*", "$1"))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("two.log").toFile())
                .start();
    }
}
