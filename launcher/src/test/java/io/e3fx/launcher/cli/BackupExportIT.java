package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Needs(ETCD)
@Tag("extended")
class BackupExportIT {
    @TempDir
    private Path folder;

    @Test
    void exportsBackupLikeTheLiveCluster() throws Exception {
        Path backup = Files.createDirectory(folder.resolve("nightly"));
        Path snapshot = backup.resolve("snapshot.db");
        try (RealEtcdCluster etcd = RealEtcdCluster.start(folder.resolve("etcd"), 1);
                V3Client client = new V3Client(etcd.endpoints(), ClientOptions.defaults())) {
            String live = "--endpoints=" + etcd.endpoints().getFirst();
            for (String line : List.of(
                    "put /app/a 1", "put /app/a 2", "put /app/d/b 3", "put /b 4", "put /app/x 5", "del /app/x")) {
                assertThat(CommandRun.of(folder, ("etcdctl " + live + " " + line).split(" "))
                                .status())
                        .isZero();
            }
            try (OutputStream out = Files.newOutputStream(snapshot)) {
                client.maintenance().snapshot(etcd.endpoints().getFirst(), (part, _) -> {
                    out.write(part);
                    return true;
                });
            }
            for (FileFormat format : EnumSet.complementOf(EnumSet.of(FileFormat.KUBERNETES))) {
                for (String prefix : List.of("", "/app")) {
                    assertThat(export("--file=" + backup, format, prefix))
                            .isNotEmpty()
                            .isEqualTo(export(live, format, prefix));
                }
            }
            assertThat(CommandRun.of(folder, "export", "a.json", live, "--file=" + backup)
                            .status())
                    .isEqualTo(2);
        }
        CommandRun overwrite =
                CommandRun.of(folder, "export", snapshot.toString(), "--format=csv", "--yes", "--file=" + backup);
        assertThat(overwrite.status()).isOne();
        assertThat(overwrite.err()).contains("is the backup");
    }

    /** Returns the content of each exported file. */
    private Map<Path, String> export(String source, FileFormat format, String prefix) throws IOException {
        Path output = Files.createTempDirectory(folder, "export").resolve("out");
        CommandRun run = CommandRun.of(
                folder,
                "export",
                output.toString(),
                source,
                "--partial",
                "--prefix=" + prefix,
                "--format=" + format.name().replace('_', '-'));
        assertThat(run.status()).as(run.err()).isZero();
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(output)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(output.relativize(file), Files.readString(file));
            }
        }
        return contents;
    }
}
