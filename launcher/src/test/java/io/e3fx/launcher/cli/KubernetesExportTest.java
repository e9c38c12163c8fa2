package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;

/** Exports objects from the backup of a real Kubernetes cluster. */
class KubernetesExportTest {
    private static final Path SAMPLE = Path.of("src/test/resources/kubernetes").toAbsolutePath();
    private static final Path CONFIG = SAMPLE.resolve("encryption-config.yaml");

    @TempDir
    private Path folder;

    @Test
    void exportsANamespaceThatIsSafeToApply() throws IOException {
        CommandRun run = export("--namespace=shop", "--encryption-config=" + CONFIG);
        Map<String, JsonObject> objects = exported();

        assertThat(run.out())
                .contains(
                        "Exported 42 objects",
                        "Skipped 31 objects",
                        "PersistentVolume shop-files",
                        "kubectl apply --server-side --field-manager=e3fx -f",
                        "missing or empty disk (1): PersistentVolume shop-files",
                        "kubectl patch pv shop-db")
                .doesNotContain("kubectl create", "lacks the volumes");
        assertThat(folder.resolve("out.yaml"))
                .content(StandardCharsets.UTF_8)
                .doesNotContain("last-applied-configuration");
        assertThat(List.copyOf(objects.keySet()))
                .startsWith("CustomResourceDefinition backups.widgets.example.com")
                .containsSubsequence(
                        "Namespace shop", "PersistentVolume shop-files", "PersistentVolumeClaim data-db-0", "Pod bare")
                .noneMatch(name -> name.startsWith("ReplicaSet") || name.contains("blog"));
        assertThat(objects.values())
                .allSatisfy(object -> assertThat(object.object("metadata").fields())
                        .doesNotContainKeys("uid", "ownerReferences", "managedFields"));
        JsonObject volume = objects.get("PersistentVolume shop-files").object("spec");
        assertThat(volume.text("persistentVolumeReclaimPolicy")).isEqualTo("Retain");
        assertThat(volume.object("claimRef").fields()).containsKey("name").doesNotContainKey("uid");
        assertThat(objects.get("Secret app-token").fields()).doesNotContainKey("data");
        for (JsonObject served : served()) {
            JsonObject metadata = served.object("metadata");
            if (served.text("type").equals("Opaque")
                    && metadata.text("namespace").equals("shop")) {
                assertThat(objects.remove("Secret " + metadata.text("name"))
                                .object("data")
                                .fields())
                        .isEqualTo(served.object("data").fields());
            }
        }
        assertThat(objects.keySet())
                .filteredOn(name -> name.startsWith("Secret"))
                .containsExactly("Secret app-token");
    }

    @Test
    void warnsOfARepeatedAndAMissingNamespace() {
        CommandRun run = export("--namespace=shop", "--namespace=shpo");

        assertThat(run.status()).isOne();
        assertThat(run.err())
                .contains(
                        "only the last one counts: shpo",
                        "shpo was not found",
                        "--file DATA_DIR --format kubernetes --namespace shpo");
    }

    @Test
    void claimWithoutItsVolumeGetsThePatchCommand() {
        assertThat(export("--prefix=/registry/persistentvolumeclaims/shop/data-db-0")
                        .out())
                .contains("kubectl patch pv shop-db", "empty volume (1): PersistentVolumeClaim shop/data-db-0");
    }

    @Test
    void prefixMayBeOneObject() throws IOException {
        export("--prefix=/registry/secrets/shop/aesgcm-3", "--encryption-config=" + CONFIG)
                .assertStatus(0);
        assertThat(exported()).containsOnlyKeys("Secret aesgcm-3");
    }

    @Test
    void unreadableObjectsFailTheExportUnlessAccepted() throws IOException {
        String config = Files.readString(CONFIG)
                .replace("name: gcm1", "name: other")
                .replace("grQSx2", "AAAAAA")
                .replace("MgeKEZ", "AAAAAA");
        String wrong = "--encryption-config="
                + Files.writeString(folder.resolve("wrong.yaml"), "\uFEFF" + config.replace("\n", "\r\n"));

        CommandRun failed = export("--namespace=shop", wrong);
        assertThat(failed.status()).isOne();
        assertThat(failed.err())
                .contains(
                        "has no aesgcm key named gcm1",
                        "The secretbox key box1 of the configuration does not decrypt",
                        "aescbckey-2026-01-02T03:04:05Z of the configuration does not decrypt");
        assertThat(folder.resolve("out.yaml")).doesNotExist();

        export("--namespace=shop", wrong, "--partial").assertStatus(0);
        assertThat(exported()).containsKey("Secret aescbc-1").doesNotContainKey("Secret aescbc-2");
    }

    @Test
    void invalidConfigurationIsNotQuoted() throws IOException {
        Path broken = Files.writeString(
                folder.resolve("broken.yaml"), Files.readString(CONFIG).replace("secret: grQ", "secret: \"a\" grQ"));
        assertThat(export("--encryption-config=" + broken).err())
                .contains("line 9")
                .doesNotContain("grQ");
    }

    @Test
    void emptyConfigurationOrSecretIsNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("empty.yaml"), "# nothing\n");
        assertThat(export("--encryption-config=" + file).err()).contains("not of kind EncryptionConfiguration");
        Files.writeString(file, Files.readString(CONFIG).replaceFirst("secret: .*", "secret:"));
        assertThat(export("--encryption-config=" + file).err()).contains("The secret of the key box1");
    }

    private CommandRun export(String... options) {
        return CommandRun.of(
                folder,
                Stream.concat(
                                Stream.of(
                                        "export",
                                        folder.resolve("out.yaml").toString(),
                                        "--format=kubernetes",
                                        "--file=" + SAMPLE.resolve("snapshot.db.gz")),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private Map<String, JsonObject> exported() throws IOException {
        Map<String, JsonObject> objects = new LinkedHashMap<>();
        for (Object document : new Load(LoadSettings.builder().build())
                .loadAllFromString(Files.readString(folder.resolve("out.yaml")))) {
            JsonObject object = JsonObject.parse(new Dump(DumpSettings.builder()
                            .setDefaultFlowStyle(FlowStyle.FLOW)
                            .setDefaultScalarStyle(ScalarStyle.JSON_SCALAR_STYLE)
                            .setSplitLines(false)
                            .build())
                    .dumpToString(document));
            objects.put(object.text("kind") + " " + object.object("metadata").text("name"), object);
        }
        return objects;
    }

    private static List<JsonObject> served() throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(SAMPLE.resolve("objects.json.gz")))) {
            return JsonObject.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                    .objects("items");
        }
    }
}
