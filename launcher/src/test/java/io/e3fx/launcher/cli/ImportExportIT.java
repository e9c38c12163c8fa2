package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.TemporaryCluster;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("extended")
class ImportExportIT {

    @TempDir
    private Path folder;

    private String url = "";

    @Test
    @Needs(ETCD)
    void importsAndExportsWithRealEtcd() throws Exception {
        try (RealEtcdCluster etcd = RealEtcdCluster.start(folder.resolve("etcd"), 1)) {
            url = etcd.endpoints().getFirst().toString();
            confirmsReplacements();
            exportsAllOrNothing();
            reportsChangedNames();
            copiesThroughAPipe();

            String pod = file(
                    "pod.env", "/registry/p='{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"uid\":\"1\"}}'");
            expect(0, "Created 1 key", "import", pod);
            expect(1, "Kubernetes", "import", file("x.env", "x=1"), "--yes");
            expect(0, "Created 1 key", "import", file("x.env", "x=1"), "--allow-kubernetes");
            respectsPermissions();
        }
    }

    private void reportsChangedNames() throws IOException {
        expect(0, "Created 2 keys", "import", file("n.env", "/n/a=1\n/n/a/b=2"));
        expect(1, "renamed", "export", folder.resolve("n").toString(), "--prefix=/n", "--format=folder");
        expect(0, "2 keys", "export", folder.resolve("n.yaml").toString(), "--prefix=/n");
        expect(0, "2 unchanged", "import", folder.resolve("n.yaml").toString(), "--prefix=/n");
        expect(0, "whole keys", "export", folder.resolve("n.json").toString(), "--prefix=/n/a");
    }

    private void copiesThroughAPipe() throws IOException {
        String binary = "{\"kvs\": [{\"key\": \"L3Av/wA=\", \"value\": \"AP8=\"}], \"count\": 1}";
        expectPiped(0, "Created 1 key", binary);
        CommandRun export = CommandRun.of(folder, "export", "-", "--prefix=/p", "--endpoints", url);
        assertThat(export.out()).isEqualToIgnoringWhitespace(binary);
        assertThat(export.err()).startsWith("Exported 1 key").doesNotContain("--prefix");
        CommandRun csv = CommandRun.of(folder, "export", "-", "--format=csv", "--prefix=/app", "--endpoints", url);
        assertThat(csv.err()).contains("import with --prefix /app");
        expectPiped(0, "no changes; 2 unchanged", csv.out(), "--format=csv", "--prefix=/app");
        CommandRun full = CommandRun.of(
                folder, "export", "-", "--format=yaml", "--prefix=/app", "--full-names", "--endpoints", url);
        assertThat(full.err()).doesNotContain("--prefix");
        expectPiped(0, "no changes; 2 unchanged", full.out(), "--format=yaml");
        expect(2, "needs JSON, YAML or CSV", "export", "-", "--format=env", "--full-names");
        expectPiped(0, "1 unchanged", export.out());
        expectPiped(1, "is empty", "");
        expectPiped(1, "--format", "piped: 1");
        expectPiped(2, "ETCDCTL_PASSWORD", binary, "--user=u");
        expectPiped(0, "Created 1 key", "piped: 1", "--format=yaml");
        expect(1, "pass --format", "import", file("config.txt", "piped=1"));
        expect(0, "1 unchanged", "import", file("config.txt", "piped=1"), "--format=properties");
    }

    private void expectPiped(int status, String message, String input, String... options) {
        CommandRun run = CommandRun.piped(
                folder,
                input,
                Stream.concat(Stream.of("import", "-", "--endpoints", url), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(run.err()).contains(message);
        assertThat(run.out()).isEmpty();
        assertThat(run.status()).isEqualTo(status);
    }

    private void respectsPermissions() throws IOException {
        for (String line : List.of(
                "user add root:r",
                "user grant-role root root",
                "user add u:p",
                "role add r",
                "role grant-permission r read /app/ --prefix",
                "user grant-role u r",
                "auth enable")) {
            expect(0, "", ("etcdctl --dial-timeout=30s --command-timeout=30s " + line).split(" "));
        }
        String part = folder.resolve("part.csv").toString();
        expect(1, "no permission", "export", part, "--user=u:p");
        expect(0, "Exported 2 keys", "export", part, "--user=u:p", "--prefix=/app");
        expect(1, "may not read or write 1", "import", file("x.env", "/app/x=1"), "--user=u:p");
    }

    private void confirmsReplacements() throws IOException {
        expect(0, "has no keys", "import", file("a.env", ""));
        expect(0, "Quotes are kept", "import", file("a.properties", "a='1'"), "--dry-run");
        expect(1, "Line 2", "import", file("a.env", "/app/a=1\nb"));
        expect(0, "create /app/a", "import", file("a.env", "a=1"), "--prefix=/app", "--dry-run");
        expect(0, "Created 1 key", "import", file("a.env", "a=1"), "--prefix=/app");
        String changed = file("a.yaml", "/app: {a: 2, b: !!binary /w==}");
        expect(1, "--yes", "import", changed);
        expect(0, "Created 1 key, updated 1 key", "import", changed, "--yes");
    }

    private void exportsAllOrNothing() {
        for (String name : List.of("all.json", "all.yaml", "all.csv")) {
            String all = folder.resolve(name).toString();
            expect(0, "Exported 2 keys", "export", all);
            expect(1, "--yes", "export", all);
            expect(0, "no changes; 2 unchanged", "import", all);
        }
        Path text = folder.resolve("app.env");
        expect(1, "binary data", "export", text.toString(), "--prefix=/app");
        assertThat(text).doesNotExist();
        expect(0, "binary data", "export", text.toString(), "--prefix=/app", "--partial");
        assertThat(text).hasContent("a=2");
    }

    @Test
    @Tag("long")
    void seedsANewClusterBeforeItIsReady() throws Exception {
        String seed = file("seed.env", "a=1");
        try (TemporaryCluster cluster = new TemporaryCluster()) {
            cluster.start(seeded(seed), NodeRuntime.find());
            assertThat(CommandRun.of(cluster.home().root(), "import", seed).out())
                    .contains("no changes; 1 unchanged");
            assertThat(cluster.home().folder("default").resolve("seeding")).doesNotExist();
        }
    }

    @Test
    @Tag("long")
    void upFailsIfEarlierSeedImportDidNotFinish() throws Exception {
        Path cluster = new ClusterHome(folder).folder("default");
        LocalCluster.open(cluster, seeded(file("seed.env", "a=1")), NodeRuntime.find(), _ -> {})
                .close();

        assertThat(CommandRun.of(folder, "up", "--fresh", "--yes", "--seed", file("bad.env", "a"))
                        .err())
                .contains("--seed: Line 1");
        assertThat(CommandRun.of(folder, "up").err()).contains("seed was not imported completely");
    }

    private static ClusterSpec seeded(String file) throws InvalidFileException {
        return new ClusterSpec(OptionalInt.of(1), OptionalInt.of(9_379))
                .withSeed(Optional.of(new SpooledFile(Path.of(file), "", '/', ReadOptions.DEFAULT)));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private void expect(int status, String text, String... arguments) {
        CommandRun run = CommandRun.of(
                folder,
                Stream.concat(Stream.of(arguments), Stream.of("--endpoints", url))
                        .toArray(String[]::new));
        assertThat(run.out() + run.err()).contains(text);
        assertThat(run.status()).isEqualTo(status);
    }
}
