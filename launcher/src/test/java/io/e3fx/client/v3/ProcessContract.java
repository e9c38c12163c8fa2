package io.e3fx.client.v3;

import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.Needs;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client contract, plus the tests that need real processes. */
abstract class ProcessContract extends ClientContract {

    @Test
    @Order(1) // Runs first, while the database is still small.
    @Needs(ETCDCTL)
    void etcdctlRestoresASnapshot(@TempDir Path folder) throws Exception {
        try (V3Client client = connect(options().withWriteRule(() -> false))) {
            Endpoint member = servers().endpoints().getFirst();
            Maintenance maintenance = client.maintenance();
            Path file = folder.resolve("snapshot.db");
            try (OutputStream out = Files.newOutputStream(file)) {
                maintenance.snapshot(member, (part, _) -> {
                    out.write(part);
                    return true;
                });
            }
            assertThat(etcdctl("snapshot", "status", file.toString())).contains("kB");
            assertThat(etcdctl(
                            "snapshot",
                            "restore",
                            file.toString(),
                            "--data-dir",
                            folder.resolve("restored").toString()))
                    .doesNotContain("Error");
        }
    }

    private static String etcdctl(String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(ETCDCTL.path());
        builder.command().addAll(List.of(arguments));
        builder.environment().put("ETCDCTL_API", "3");
        Process process = builder.redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        return printed;
    }
}
