package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.ui.Texts;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeededRequestTest {
    @Test
    void givesEachAttemptItsOwnSeed(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("seed.env"), "a=1");
        ClusterRequest request = new SeededRequest(
                ClusterRequest.ANY,
                new SpooledFile(file, "", '/', ReadOptions.DEFAULT),
                () -> new SpooledFile(file, "", '/', ReadOptions.DEFAULT),
                Texts.load());

        for (int attempt = 0; attempt < 3; attempt++) {
            try (SpooledFile seed = request.spec().seed().orElseThrow()) {
                assertThat(seed.entries(Instant.EPOCH)).hasSize(1);
            }
        }
        Files.writeString(file, "a");
        assertThatThrownBy(request::spec).isInstanceOf(ClusterException.class).hasMessageContaining("Line 1");
    }
}
