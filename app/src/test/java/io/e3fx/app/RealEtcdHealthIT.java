package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.fx.Texts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.WriteCaution;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.TextField;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testfx.framework.junit5.Start;

/** A real etcd that runs out of space. */
@Tag("long")
class RealEtcdHealthIT extends V3Window {

    private static final String VALUE = "x".repeat(2_100);
    private static final String ALARM = "NOSPACE alarm: writes are rejected";

    @Start
    void start(Stage stage) throws IOException {
        open(stage);
    }

    @Override
    OneMember member(Path folder) throws IOException {
        return OneMember.ofEtcdWithoutV2(folder, "--quota-backend-bytes=140000", "--backend-batch-limit=1");
    }

    @Test
    void reclaimingSpaceClearsNospaceOnceTheKeysFit() throws Exception {
        put("/kept", "yes");
        connect();
        driver.open("overview");
        driver.await("the quota is read", ProcessDriver.START, () -> driver.shows("Healthy"));
        driver.open("keys");
        fill();
        driver.await("the status line", () -> driver.shows("Live \u00b7 " + ALARM));
        assertThat(driver.count("#health-banners .banner")).isEqualTo(1);

        reclaim();
        driver.await("it stops", ProcessDriver.START, () -> driver.showsPartly("Still over quota"));
        assertThat(etcdctl("alarm", "list")).contains("NOSPACE");

        etcdctl("del", "--prefix", "/big/");
        long deleted = revision();
        driver.await(
                "the delete is polled",
                () -> driver.workspace()
                                .members()
                                .clusterProperty()
                                .get()
                                .etcdIndex()
                                .orElse(0)
                        >= deleted);
        driver.robot().interact(() -> driver.workspace().run(AppCommand.PRODUCTION));
        reclaim();
        driver.await("the production safeguard", () -> driver.isUsable("#production-word"));
        assertThat(etcdctl("alarm", "list")).contains("NOSPACE");
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#production-word")
                        .queryAs(TextField.class)
                        .setText("production"));
        driver.click("#dialog-action");

        driver.await("it is disarmed", ProcessDriver.START, () -> driver.showsPartly("NOSPACE is disarmed."));
        driver.await("the banner goes", () -> driver.shows("Live") && !driver.shows(ALARM));
        assertThat(etcdctl("alarm", "list")).isBlank();
        etcdctl("put", "/new", "accepted");
        assertThat(etcdctl("get", "/kept", "--print-value-only")).isEqualToIgnoringNewLines("yes");
    }

    @Test
    void aReadOnlyConnectionShowsTheAlarmAndChangesNothing() throws Exception {
        open(ClusterAccess.of(Endpoint.parseList(member.url()))
                .with(ApiVersion.V3)
                .with(WriteCaution.READ_ONLY));
        fill();

        driver.click("#reclaim-space");

        driver.await("the reason", () -> driver.showsToast(Texts.load().get("problem.readOnly")));
        assertThat(driver.count("#dialog-action")).isZero();
        assertThat(etcdctl("alarm", "list")).contains("NOSPACE");
    }

    /** Two such values overflow a page, so the transaction passes the quota check and exceeds the quota even when defragmented. */
    private void fill() {
        String puts = IntStream.range(0, 40)
                .mapToObj(i -> "{\"request_put\":{\"key\":\"%s\",\"value\":\"%s\"}}"
                        .formatted(
                                Bytes.of("/big/" + i).base64(), Bytes.of(VALUE).base64()))
                .collect(Collectors.joining(","));
        assertThat(ProcessDriver.curl(member.url() + "/v3/kv/txn", "-d", "{\"success\":[" + puts + "]}"))
                .contains("succeeded");
        assertThat(ProcessDriver.curl(member.url() + "/v3/kv/put", "-d", "{\"key\":\"YQ==\"}"))
                .contains("space exceeded");
        driver.await("the banner", () -> driver.shows(ALARM));
    }

    private void reclaim() {
        driver.click("#reclaim-space");
        driver.await("what is lost", () -> driver.showsPartly("all deleted keys are lost permanently"));
        driver.click("#dialog-action");
    }

    private long revision() throws Exception {
        return Long.parseLong(etcdctl("get", "/kept", "-w", "json").replaceAll("(?s).*?\"revision\":(\\d+).*", "$1"));
    }

    private String etcdctl(String... arguments) throws Exception {
        return Etcdctl.run(Stream.concat(Stream.of("--endpoints=" + member.url()), Stream.of(arguments))
                .toList());
    }
}
