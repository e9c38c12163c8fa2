package io.e3fx.app.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotNameTest {
    private static final LocalDateTime TIME = LocalDateTime.of(2026, 3, 4, 15, 6, 7);

    @ParameterizedTest
    @CsvSource({"10.0.0.1:2379, 10.0.0.1-2379-", "[::1]:2379, 1-2379-", "../a\\b <c>?, ..-a-b-c-", "生产, 生产-", "*, ''"})
    void keepsOnlyPortableCharacters(String cluster, String part) {
        assertThat(MaintenanceTool.snapshotName(cluster, TIME)).isEqualTo("etcd-" + part + "2026-03-04-150607.db");
    }

    @Test
    void shortensLongName() {
        String name = MaintenanceTool.snapshotName("\uD840\uDC00".repeat(300), TIME);

        assertThat(name.getBytes(StandardCharsets.UTF_8)).hasSizeLessThan(255);
    }
}
