package io.e3fx.app.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "tunnels use a loopback port there")
class SocksAddressTest {
    static final List<String> UNUSABLE = List.of("x".repeat(100), "a:b", "100%", "${HOME}");

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @FieldSource("UNUSABLE")
    void skipsFolderWhosePathSshCannotUse(String name) throws IOException {
        Path unusable = Files.createDirectory(temporary.resolve(name));
        Path folder;
        try (SocksAddress socks = SocksAddress.socketOrPort(List.of(unusable, Path.of("/tmp")))) {
            folder = socks.folder().orElseThrow().path();
            assertThat(folder).hasParentRaw(Path.of("/tmp")).isEmptyDirectory();
            assertThat(unusable).isEmptyDirectory();
        }
        assertThat(folder).doesNotExist();
    }

    @Test
    void usesPortIfNoFolderCanHaveASocket() throws IOException {
        try (SocksAddress socks = SocksAddress.socketOrPort(List.of(temporary.resolve("missing")))) {
            assertThat(socks.argument()).startsWith("127.0.0.1:");
        }
    }
}
