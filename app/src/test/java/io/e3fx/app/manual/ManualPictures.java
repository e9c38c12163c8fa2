package io.e3fx.app.manual;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Screenshots;
import io.e3fx.app.V3Curl;
import io.e3fx.app.Wiring;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.json.JsonObject;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.MenuItem;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/** Takes the manual's pictures of the app with a real etcd. Needs a display; see docs/CONTRIBUTING.md. */
@ExtendWith(FxExtension.class)
@Needs({ETCD, CURL})
class ManualPictures {
    private static final long QUOTA_BYTES = 32 << 20;

    /** The pictures show this folder, so its name is the same in every run. */
    static final class DemoFolder implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createDirectory(Path.of(System.getProperty("java.io.tmpdir"), "e3fx-demo"));
        }
    }

    @TempDir(factory = DemoFolder.class)
    Path folder;

    private Wiring wiring;
    private ProcessDriver driver;
    private Screenshots screenshots;

    @Start
    void start(Stage stage) {
        wiring = Screenshots.showApp(stage, folder);
    }

    @BeforeEach
    void drive(FxRobot robot) {
        driver = new ProcessDriver(robot, wiring);
        screenshots = new Screenshots(robot, wiring);
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
        assertThat(screenshots.problems()).isEmpty();
    }

    @Test
    void capturesConnectImportAndHealth() throws Exception {
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(folder, "--quota-backend-bytes=" + QUOTA_BYTES)
                .awaitReady()) {
            String url = etcd.url();
            V3Curl curl = new V3Curl(url, List.of());
            curl.put("/app/greeting", "Hello");
            curl.put("/app/db/host", "localhost");
            fillMostOfQuota(curl);
            enterConnection(url);
            screenshots.take("connection");
            connect();
            previewImport();
            screenshots.take("import-preview");
            driver.robot().interact(() -> Screenshots.windows().getLast().hide());

            driver.open("overview");
            driver.await(
                    "the finding",
                    ProcessDriver.START,
                    () -> driver.shows(Texts.load().get("health.level.DEGRADED")));
            screenshots.take("health");
        }
    }

    private static void fillMostOfQuota(V3Curl curl) throws IOException {
        while (Long.parseLong(
                        JsonObject.parse(curl.call("maintenance/status", "{}")).text("dbSize"))
                < 0.85 * QUOTA_BYTES) {
            curl.put("/reports/latest", "x".repeat(90_000));
        }
    }

    private void enterConnection(String url) {
        driver.choose(AppCommand.CONNECT);
        enter(".dialog-pane #address", url);
        enter("#connection-name", "Staging");
    }

    private void connect() {
        fire("#dialog-action");
        driver.await("the keys", ProcessDriver.START, () -> driver.hasWorkspace() && driver.isInTree("/app"));
    }

    /** Uses the example file of docs/files.md. */
    private void previewImport() throws Exception {
        String example = Files.readString(Path.of("../docs/files.md")).split("```(yaml)?\n", 3)[1];
        Path file = Files.writeString(folder.resolve("keys.yaml"), example);
        driver.choose(AppCommand.IMPORT);
        enter("#differences-directory", "");
        enter("#import-file", file.toString());
        fire("#dialog-action");
        driver.await("the preview", () -> driver.showsPartly("db.example.com"));
    }

    @Test
    void capturesMyChanges() throws Exception {
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(folder).awaitReady()) {
            V3Curl curl = new V3Curl(etcd.url(), List.of());
            curl.put("/app/db/host", "localhost");
            curl.put("/jobs/report-1", "done");
            enterConnection(etcd.url());
            connect();
            for (String command : List.of("role add deployer", "del /jobs/report-1", "put /app/limit 20")) {
                driver.choose(RequestsTool.RUN);
                enter("#run-line", command);
                fire("#dialog-action");
                driver.await("the response", () -> driver.isUsable("#run-response"));
                fire("#dialog-cancel");
            }
            previewImport();
            fire("#dialog-action");
            driver.reveal("/app");
            driver.open("changes");
            driver.await("the diff", () -> driver.isUsable("#changes-copy") && driver.showsPartly("Value changed"));
            screenshots.take("changes");
        }
    }

    @Test
    void capturesRecoveryReport() throws Exception {
        Path data = folder.resolve("data");
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(folder).awaitReady()) {
            V3Curl curl = new V3Curl(etcd.url(), List.of());
            for (int i = 1; i <= 12; i++) {
                curl.put("/services/worker-" + i, "ready");
                curl.put("/jobs/report-" + i, "done");
            }
        }
        try (RandomAccessFile database =
                new RandomAccessFile(data.resolve("member/snap/db").toFile(), "rw")) {
            database.setLength(8192);
        }
        driver.robot().interact(() -> wiring.window().openSnapshot(data));
        driver.await("the recovery", ProcessDriver.START, () -> driver.isUsable("#recovered-report"));
        driver.reveal("/services");
        fire("#recovered-report");
        driver.await("the report", () -> Screenshots.windows().size() > 1);
        screenshots.take("recovery-report");
    }

    @Test
    void capturesTableAndHistory() throws Exception {
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(folder).awaitReady()) {
            V3Curl curl = new V3Curl(etcd.url(), List.of());
            for (int seconds : List.of(3, 5, 6, 30)) {
                curl.put("/gateway/routes/orders", """
                        {"name":"orders","uri":"/api/orders/*","methods":["GET","POST"],"upstream":{"type":"roundrobin",\
                        "nodes":["orders-1:8080","orders-2:8080"],"timeout":{"connect":6,"read":%d}}}""".formatted(seconds));
            }
            curl.put("/app/greeting", "Hello");
            putTenants(curl);
            enterConnection(etcd.url());
            connect();

            driver.reveal("/tenants");
            driver.await("the values", () -> driver.showsPartly("Lisbon"));
            List.of("seats", "plan", "city").forEach(this::addColumn);
            driver.click(".child-names .child-field");
            driver.await("the ascending order", () -> driver.showsPartly("seats ↑"));
            driver.click(".child-names .child-field");
            driver.await("the descending order", () -> driver.showsPartly("seats ↓"));
            driver.robot().moveTo(Screenshots.WIDTH + 1, Screenshots.HEIGHT + 1);
            screenshots.take("table");

            driver.reveal("/gateway/routes/orders");
            driver.await("the route", () -> driver.value().contains("upstream"));
            driver.choose(AppCommand.HISTORY);
            driver.await("the diff", () -> driver.isUsable("#difference"));
            screenshots.take("history");
        }
    }

    private static void putTenants(V3Curl curl) {
        List<String> plans = List.of("team", "pro", "enterprise");
        List<String> cities = List.of("Lisbon", "Sydney", "Oslo", "Toronto", "Nairobi");
        Random random = new Random(1);
        for (int i = 10; i < 70; i++) {
            curl.put(
                    "/tenants/tenant-" + i,
                    "{\"seats\":%d,\"plan\":\"%s\",\"city\":\"%s\"}"
                            .formatted(
                                    random.nextInt(5, 900),
                                    plans.get(i % plans.size()),
                                    cities.get(i % cities.size())));
        }
    }

    private void addColumn(String field) {
        fire("#directory-columns");
        driver.await(field, () -> openMenuItem(field).isPresent());
        driver.robot().interact(() -> {
            MenuItem item = openMenuItem(field).orElseThrow();
            item.getParentPopup().hide();
            item.fire();
        });
    }

    private static Optional<MenuItem> openMenuItem(String text) {
        return Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .flatMap(menu -> ((ContextMenu) menu).getItems().stream())
                .filter(item -> text.equals(item.getText()))
                .findFirst();
    }

    @Test
    void capturesSnapshotAndStorage() throws Exception {
        Path file = folder.resolve("backup.db");
        try (InputStream in = new GZIPInputStream(
                getClass().getResourceAsStream("/io/e3fx/app/format/kubernetes/kubernetes.db.gz"))) {
            Files.copy(in, file);
        }
        driver.robot().interact(() -> wiring.window().openSnapshot(file));
        driver.await("the keys", ProcessDriver.START, () -> driver.hasWorkspace() && driver.isInTree("/registry"));
        driver.reveal("/registry/pods/shop/web-5969dfc859-hbg2v");
        driver.await("the Pod", () -> driver.showsPartly("Pod (v1)"));
        screenshots.take("snapshot");

        driver.open("storage");
        driver.await("the scan", () -> driver.showsPartly("clusterroles/"));
        screenshots.take("storage");
    }

    private void fire(String query) {
        driver.await(query, () -> driver.isUsable(query));
        driver.robot()
                .interact(() ->
                        driver.robot().lookup(query).queryAs(ButtonBase.class).fire());
    }

    private void enter(String query, String text) {
        driver.await(query, () -> driver.isUsable(query));
        driver.robot()
                .interact(() ->
                        driver.robot().lookup(query).queryTextInputControl().setText(text));
    }
}
