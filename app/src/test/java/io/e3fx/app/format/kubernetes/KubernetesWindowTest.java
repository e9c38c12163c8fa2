package io.e3fx.app.format.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.EditorWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotIndex;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reads, exports and restores the objects of a real Kubernetes cluster. */
class KubernetesWindowTest extends EditorWindow {
    private static final Path SAMPLE = Path.of("../launcher/src/test/resources/kubernetes")
            .toAbsolutePath()
            .normalize();
    private static final String SECRET = "/registry/secrets/shop/aescbc-1";
    private static final String PASSWORD = "made-up-30981b06";

    @Test
    void decryptsForViewerSearchAndDiffButKeepsSecretsMasked() throws Exception {
        Map<String, Bytes> objects = putObjects("/registry/secrets/shop/");
        cluster.put(Bytes.of(SECRET), objects.get("/registry/secrets/shop/aescbc-2"), 0);
        cluster.put(Bytes.of(SECRET), objects.get(SECRET), 0);
        connect();
        driver.reveal(SECRET);
        driver.expect("the reason", () -> driver.showsPartly("needs the encryption configuration"));

        loadConfiguration();
        driver.expect(
                "the masked object",
                () -> shownText().contains("password:") && !shownText().contains(PASSWORD));
        driver.openDetails();
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the change", () -> driver.showsPartly("aescbc-2\" \u2192 \"aescbc-1"));
        driver.click(".reveal-secret");
        driver.expect("the password", () -> shownText().contains(PASSWORD));

        driver.choose(SearchTool.OPEN);
        driver.type("name: aesgcm-3");
        driver.click("#search-values");
        driver.expect("the hit", () -> driver.showsPartly("1 match"));
    }

    @Test
    void searchCountsTheValuesThatItCannotDecrypt() throws Exception {
        putObjects("/registry/secrets/shop/");
        connect();
        driver.choose(SearchTool.OPEN);
        driver.type("absent");
        driver.click("#search-values");
        driver.expect("the count", () -> driver.showsPartly("5 encrypted values were not searched"));
    }

    @Test
    void exportsANamespace() throws Exception {
        putObjects("/registry/secrets/");
        connect();
        driver.reveal("/registry");
        run(AppCommand.EXPORT);
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-format")
                        .<FileFormat>queryComboBox()
                        .setValue(FileFormat.KUBERNETES));
        Path file = home.resolve("shop.yaml");
        driver.enter("#export-namespace", "shop");
        driver.enter("#export-place", file.toString());
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the readable objects", () -> driver.showsPartly("2 objects."));
        driver.click("#dialog-action");
        driver.expect("the refusal", () -> driver.showsPartly("The file would be incomplete"));

        loadConfiguration();
        driver.advance(Duration.ofSeconds(1));
        driver.expect("all objects", () -> driver.showsPartly("7 objects."));
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();
        driver.click("#dialog-action");
        driver.expect("the next steps", () -> driver.shows("Next steps"));
        assertThat(file).content().contains("name: secretbox-4").doesNotContain("namespace: blog");
    }

    @Test
    void exportNamesTheRevisionBeforeANamespaceWasDeleted() throws Exception {
        putObjects("/registry/namespaces/");
        callKv("deleterange", "{\"key\":\"AA==\",\"range_end\":\"AA==\"}");
        putObjects("/registry/configmaps/shop/main-state");
        connect();
        driver.reveal("/registry");
        run(AppCommand.EXPORT);
        driver.robot()
                .interact(() -> driver.robot()
                        .lookup("#export-format")
                        .<FileFormat>queryComboBox()
                        .setValue(FileFormat.KUBERNETES));
        driver.enter("#export-namespace", "shop");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the warning", () -> driver.showsPartly("Export without"));
        assertThat(driver.robot()
                        .lookup("#export-unreadable")
                        .queryTextInputControl()
                        .getText())
                .contains("shop has been deleted", "time travel to revision");
    }

    @Test
    void restoreNamesItsHazards() throws Exception {
        putObjects("/registry/persistentvolumes/shop-files");
        putObjects("/registry/configmaps/shop/main-state");
        putObjects(SECRET);
        connect();
        driver.expect("the guard", () -> driver.showsPartly("keys protected"));
        driver.choose(AppCommand.ALLOW_CHANGES);
        driver.click("#dialog-action");
        driver.reveal("/registry");
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.advance(Duration.ofSeconds(1));
        callKv("deleterange", "{\"key\":\"AA==\",\"range_end\":\"AA==\"}");
        driver.advance(Duration.ofSeconds(1));
        driver.click("#revision-restore");
        driver.expect("the warning", () -> driver.showsPartly("can harm the Kubernetes cluster"));
        assertThat(driver.robot()
                        .lookup("#hazards .text-area")
                        .queryTextInputControl()
                        .getText())
                .contains(
                        "PersistentVolume shop-files has the reclaim policy Delete",
                        "ConfigMap shop/main-state is owned by Widget main",
                        "the key aescbckey, which no live value",
                        "1 encrypted object could not be checked");
    }

    @Test
    void exportIsTheMainActionOfABackup() throws Exception {
        driver.robot().interact(() -> wiring.window().openSnapshot(SAMPLE.resolve("snapshot.db.gz")));
        driver.expect("the export", () -> driver.isUsable("#snapshot-export"));
        assertThat(driver.robot().lookup("#snapshot-export").queryButton().getStyleClass())
                .contains("accent");
        assertThat(driver.robot().lookup("#snapshot-restoreKeys").queryButton().getStyleClass())
                .doesNotContain("accent");
        assertThat(driver.showsPartly("No cluster is open")).isFalse();
        assertThat(FxExtension.onFx(LayoutCheck::problemsOfAllWindows)).isEmpty();

        driver.click("#snapshot-export");
        driver.advance(Duration.ofSeconds(1));
        driver.expect("the objects", () -> driver.isUsable("#export-namespace") && driver.showsPartly(" objects."));
    }

    @Test
    void restoreNamesTheObjectsWhoseUidChanges() throws Exception {
        Map<String, Bytes> secrets = putObjects("/registry/secrets/shop/aescbc-");
        putClaim("recreated", "first", "disk-1");
        putClaim("edited", "same", "");
        putClaim("locked", "first", "");
        connect();
        driver.expect("the guard", () -> driver.showsPartly("keys protected"));
        driver.choose(AppCommand.ALLOW_CHANGES);
        driver.click("#dialog-action");
        driver.reveal(SECRET);
        driver.expect("the reason", () -> driver.showsPartly("needs the encryption configuration"));
        loadConfiguration();
        driver.reveal("/registry");
        driver.choose(AppCommand.BROWSE_REVISION);
        driver.advance(Duration.ofSeconds(1));
        putClaim("recreated", "second", "disk-2");
        putClaim("edited", "same", "disk-3");
        put("/registry/persistentvolumeclaims/shop/locked", "k8s:enc:aescbc:v1:unknown:0123456789abcdef");
        cluster.put(Bytes.of(SECRET), secrets.get("/registry/secrets/shop/aescbc-2"), 0);
        driver.advance(Duration.ofSeconds(1));
        driver.click("#revision-restore");
        driver.expect("the warning", () -> driver.showsPartly("can harm the Kubernetes cluster"));
        assertThat(driver.robot()
                        .lookup("#hazards .text-area")
                        .queryTextInputControl()
                        .getText())
                .startsWith("PersistentVolumeClaim shop/recreated exists with another UID")
                .contains(
                        "live volume disk-2",
                        "Secret shop/aescbc-2 exists with another UID",
                        "1 encrypted object could not be checked for UIDs")
                .doesNotContain("shop/edited");
    }

    private void putClaim(String name, String uid, String volume) throws Exception {
        put("/registry/persistentvolumeclaims/shop/" + name, """
                {"apiVersion":"v1","kind":"PersistentVolumeClaim",\
                "metadata":{"name":"%s","namespace":"shop","uid":"%s"},"spec":{"volumeName":"%s"}}""".formatted(name, uid, volume));
    }

    private void loadConfiguration() {
        driver.click(".load-encryption");
        driver.enter(
                "#encryption-file", SAMPLE.resolve("encryption-config.yaml").toString());
        driver.click("Load");
        driver.expect("the prompt is closed", () -> !driver.shows("Load"));
    }

    private Map<String, Bytes> putObjects(String prefix) throws Exception {
        Map<String, Bytes> objects = new TreeMap<>();
        try (SnapshotFile file = SnapshotFile.open(SAMPLE.resolve("snapshot.db.gz"), _ -> {})) {
            SnapshotIndex index = SnapshotIndex.of(file, Long.MAX_VALUE, _ -> {});
            for (SnapshotIndex.Row row : index.range(
                            ByteString.copyFromUtf8(prefix),
                            ByteString.copyFromUtf8(prefix + "~"),
                            file.info().revision())
                    .toList()) {
                objects.put(
                        row.key().toStringUtf8(),
                        Bytes.of(index.read(row).getValue().toByteArray()));
            }
        }
        objects.forEach((key, value) -> cluster.put(Bytes.of(key), value, 0));
        return objects;
    }
}
