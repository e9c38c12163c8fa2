package io.e3fx.app.manual;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Etcdctl;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Screenshots;
import io.e3fx.app.V3Curl;
import io.e3fx.app.Wiring;
import io.e3fx.app.console.RequestsTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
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
@Needs({ETCD, ETCDCTL, CURL})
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
    void capturesProblem() throws Exception {
        DemoEtcd.requireFreePorts();
        enterConnection(DemoEtcd.url(1));
        fire("#connect-test");
        driver.await(
                "the failed check",
                ProcessDriver.START,
                () -> driver.showsPartly(Screenshots.fixedText("check.refused")));
        picture("problem");
    }

    @Test
    void capturesConnectAndImport() throws Exception {
        try (DemoEtcd etcd = DemoEtcd.start(folder)) {
            etcd.curl().put("/app/greeting", "Hello");
            etcd.curl().put("/app/db/host", "localhost");
            enterConnection(DemoEtcd.urls());
            picture("connection");
            connect();
            previewImport();
            picture("import-preview");
        }
    }

    @Test
    void capturesHealth() throws Exception {
        try (DemoEtcd etcd = DemoEtcd.start(folder, "--quota-backend-bytes=" + QUOTA_BYTES)) {
            putServices(etcd.curl());
            fillMostOfQuota(etcd.curl());
            enterConnection(DemoEtcd.urls());
            connect();
            driver.open("overview");
            driver.await(
                    "the finding",
                    ProcessDriver.START,
                    () -> driver.shows(Texts.load().get("health.level.DEGRADED")));
            picture("health");
        }
    }

    @Test
    void capturesMergeMoveAndReplace() throws Exception {
        try (DemoEtcd etcd = DemoEtcd.start(folder)) {
            putServices(etcd.curl());
            enterConnection(DemoEtcd.urls());
            connect();
            merge(etcd.curl());
            picture("merge");
            fire("#cancel-merge");
            driver.robot().interact(() -> driver.workspace().editor().revert());

            driver.reveal("/app/orders");
            driver.await("the directory", () -> driver.isUsable("#directory-columns"));
            driver.choose(AppCommand.RENAME);
            enter("#transfer-place", "/app/checkout");
            fire("#dialog-action");
            driver.await("the preview", () -> driver.showsPartly("/app/checkout/replicas"));
            picture("move");
            fire("#dialog-cancel");

            driver.reveal("/app");
            previewReplacement("db-1.internal", "db-2.internal");
            picture("replace");
        }
    }

    private static void putServices(V3Curl curl) {
        for (String service : List.of("billing", "catalog", "orders")) {
            curl.put("/app/" + service + "/database", database(service));
            curl.put("/app/" + service + "/log-level", "info");
            curl.put("/app/" + service + "/replicas", "3");
            curl.put("/app/" + service + "/timeout", "30s");
        }
        curl.put("/app/reports/database-url", "postgres://db-1.internal:5432/reports");
    }

    private static String database(String name) {
        return """
                {
                  "host": "db-1.internal",
                  "port": 5432,
                  "name": "%s",
                  "pool": {
                    "min": 4,
                    "max": 32
                  },
                  "tls": false
                }
                """.formatted(name);
    }

    /** Both sides change the size of the pool, and each changes one other field. */
    private void merge(V3Curl curl) {
        String key = "/app/orders/database";
        String base = database("orders");
        driver.reveal(key);
        driver.await(
                "the value", () -> driver.isUsable("#value") && driver.value().contains("orders"));
        driver.choose(AppCommand.EDIT);
        String mine = base.replace(": 32", ": 48").replace("false", "true");
        driver.robot().interact(() -> driver.workspace().editor().type(Bytes.of(mine)));
        curl.put(key, base.replace(": 32", ": 64").replace("5432", "6432"));
        driver.await("the notification", () -> driver.shows(Texts.load().get("banner.changed.title")));
        driver.choose(AppCommand.SAVE);
        driver.await("the conflict", () -> driver.showsPartly(Screenshots.fixedText("banner.conflict.title.v3")));
        fire("#merge");
        driver.await("the merge", () -> driver.isUsable("#merge-result"));
    }

    private void previewReplacement(String old, String replacement) {
        driver.choose(SearchTool.OPEN);
        enter("#search-words", old);
        fire("#search-values");
        driver.await("the results", () -> driver.count("#search-results .list-cell:filled") > 0);
        fire("#search-replace");
        enter("#replaceFound-by", replacement);
        fire("#dialog-action");
        driver.await("the preview", () -> driver.showsPartly("Replace in 4 values"));
    }

    @Test
    void capturesLeasesAndAccess() throws Exception {
        try (DemoEtcd etcd = DemoEtcd.start(folder)) {
            V3Curl curl = etcd.curl();
            putServices(curl);
            putLeased(curl, 600, "/services/orders/10.0.4.17:8080", "/locks/nightly-report", "/election/scheduler");
            putLeased(curl, 600, "/services/orders/10.0.4.18:8080");
            putLeased(curl, 900, "/services/billing/10.0.5.21:8080");
            putLeased(curl, 3600, "/sessions/7c21", "/sessions/9f04");
            putLeased(curl, 86_400, "/app/maintenance-banner");
            enterConnection(DemoEtcd.urls());
            connect();
            driver.reveal("/locks/nightly-report");
            driver.openTtl();
            fire("#lease");
            driver.await("its keys", () -> driver.isUsable("#leases-revoke"));
            picture("leases");

            addAccounts();
            driver.open("access");
            driver.await("the user", () -> driver.shows("deploy-bot"));
            driver.click("deploy-bot");
            driver.await("its permissions", () -> driver.showsPartly("/services/"));
            picture("access");
        }
    }

    private static void putLeased(V3Curl curl, int ttlSeconds, String... keys) throws IOException {
        String lease = JsonObject.parse(curl.call("lease/grant", "{\"TTL\":%d}".formatted(ttlSeconds)))
                .text("ID");
        for (String key : keys) {
            curl.call(
                    "kv/put",
                    "{\"key\":\"%s\",\"value\":\"%s\",\"lease\":\"%s\"}"
                            .formatted(V3Curl.base64(key), V3Curl.base64("active"), lease));
        }
    }

    private void addAccounts() throws Exception {
        ClusterAccounts accounts =
                driver.workspace().cluster().session().accounts().orElseThrow();
        for (String user : List.of("root", "alice", "deploy-bot", "grafana")) {
            accounts.apply(new AccountChange.AddUser(new Credentials(user, "secret")));
        }
        for (AccountChange change : List.of(
                new AccountChange.AddRole("root"),
                new AccountChange.AddRole("deployer"),
                new AccountChange.AddRole("viewer"),
                grant("deployer", "/app/", Permission.Access.READ_WRITE),
                grant("deployer", "/locks/", Permission.Access.READ_WRITE),
                grant("viewer", "/services/", Permission.Access.READ),
                new AccountChange.GrantRole("root", "root"),
                new AccountChange.GrantRole("alice", "deployer"),
                new AccountChange.GrantRole("deploy-bot", "deployer"),
                new AccountChange.GrantRole("deploy-bot", "viewer"),
                new AccountChange.GrantRole("grafana", "viewer"))) {
            accounts.apply(change);
        }
    }

    private static AccountChange grant(String role, String prefix, Permission.Access access) {
        return new AccountChange.GrantPermission(
                role, new Permission(new Permission.Keys.Prefix(Bytes.of(prefix)), access));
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
        try (DemoEtcd etcd = DemoEtcd.start(folder)) {
            V3Curl curl = etcd.curl();
            curl.put("/app/db/host", "localhost");
            curl.put("/jobs/report-1", "done");
            enterConnection(DemoEtcd.urls());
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
            picture("changes");
        }
    }

    @Test
    void capturesRecoveryReport() throws Exception {
        Path data = folder.resolve("data");
        // Only the recovery of a cluster's single member is exact.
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
        picture("recovery-report");
    }

    @Test
    void capturesTableAndHistory() throws Exception {
        try (DemoEtcd etcd = DemoEtcd.start(folder)) {
            V3Curl curl = etcd.curl();
            for (int seconds : List.of(3, 5, 6, 30)) {
                curl.put("/gateway/routes/orders", """
                        {"name":"orders","uri":"/api/orders/*","methods":["GET","POST"],"upstream":{"type":"roundrobin",\
                        "nodes":["orders-1:8080","orders-2:8080"],"timeout":{"connect":6,"read":%d}}}""".formatted(seconds));
            }
            curl.put("/app/greeting", "Hello");
            putTenants(curl);
            enterConnection(DemoEtcd.urls());
            connect();

            driver.reveal("/tenants");
            driver.await("the values", () -> driver.showsPartly("Lisbon"));
            List.of("seats", "plan", "city").forEach(this::addColumn);
            driver.click(".child-names .child-field");
            driver.await("the ascending order", () -> driver.showsPartly("seats ↑"));
            driver.click(".child-names .child-field");
            driver.await("the descending order", () -> driver.showsPartly("seats ↓"));
            picture("table");

            driver.reveal("/gateway/routes/orders");
            driver.await("the route", () -> driver.value().contains("upstream"));
            driver.choose(AppCommand.HISTORY);
            driver.await("the diff", () -> driver.isUsable("#difference"));
            picture("history");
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
    void capturesSnapshot() throws Exception {
        Path file = folder.resolve("backup.db");
        try (DemoEtcd etcd = DemoEtcd.start(folder)) {
            putServices(etcd.curl());
            var _ = Etcdctl.run(List.of("--endpoints=" + DemoEtcd.url(1), "snapshot", "save", file.toString()));
            enterConnection(DemoEtcd.urls());
            connect();
            Workspace live = driver.workspace();
            driver.robot().interact(() -> wiring.window().openSnapshot(file));
            driver.await(
                    "the backup",
                    ProcessDriver.START,
                    () -> driver.hasWorkspace() && !driver.workspace().equals(live) && driver.isInTree("/app"));
            driver.reveal("/app/orders/database");
            driver.await(
                    "the value",
                    () -> driver.isUsable("#value") && driver.value().contains("orders"));
            picture("snapshot");
        }
    }

    @Test
    void capturesKubernetesAndStorage() throws Exception {
        Path file = folder.resolve("backup.db");
        try (InputStream in = new GZIPInputStream(
                getClass().getResourceAsStream("/io/e3fx/app/format/kubernetes/kubernetes.db.gz"))) {
            Files.copy(in, file);
        }
        driver.robot().interact(() -> wiring.window().openSnapshot(file));
        driver.await("the keys", ProcessDriver.START, () -> driver.hasWorkspace() && driver.isInTree("/registry"));
        driver.reveal("/registry/pods/shop/web-5969dfc859-hbg2v");
        driver.await("the Pod", () -> driver.showsPartly("Pod (v1)"));
        picture("kubernetes");

        driver.open("storage");
        driver.await("the scan", () -> driver.showsPartly("clusterroles/"));
        picture("storage");
    }

    private void picture(String name) throws Exception {
        screenshots.takeUncovered(name);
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
