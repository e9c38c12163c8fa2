package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "uses POSIX paths")
class ClusterHomeTest {

    private static final Path USER = Path.of("/home/u");

    @Test
    void linuxKeepsDataBelowTheUsersHome() {
        assertThat(ClusterHome.of(Map.of(), OperatingSystem.LINUX, USER).folder("default"))
                .isEqualTo(Path.of("/home/u/.local/share/e3fx/clusters/default"));
    }

    @Test
    void linuxUsesXdgDataHomeOnlyIfItIsAbsolute() {
        assertThat(ClusterHome.of(Map.of("XDG_DATA_HOME", "/data"), OperatingSystem.LINUX, USER)
                        .root())
                .isEqualTo(Path.of("/data/e3fx"));
        assertThat(ClusterHome.of(Map.of("XDG_DATA_HOME", "data"), OperatingSystem.LINUX, USER)
                        .root())
                .isEqualTo(Path.of("/home/u/.local/share/e3fx"));
    }

    @Test
    void macosKeepsDataInApplicationSupport() {
        assertThat(ClusterHome.of(Map.of("XDG_DATA_HOME", "/data"), OperatingSystem.MAC, USER)
                        .root())
                .isEqualTo(Path.of("/home/u/Library/Application Support/e3fx"));
    }

    @Test
    void windowsKeepsDataInLocalAppData() {
        assertThat(ClusterHome.of(Map.of("LOCALAPPDATA", "/local"), OperatingSystem.WINDOWS, USER)
                        .root())
                .isEqualTo(Path.of("/local/e3fx"));
        assertThat(ClusterHome.of(Map.of(), OperatingSystem.WINDOWS, USER).root())
                .isEqualTo(Path.of("/home/u/AppData/Local/e3fx"));
    }

    @Test
    void windowsUsesRoamingAppDataIfClustersExistOnlyThere(@TempDir Path user) throws IOException {
        Path roaming = Files.createDirectories(user.resolve("AppData/Roaming/e3fx"));
        Path local = Files.createDirectories(user.resolve("AppData/Local/e3fx"));
        assertThat(ClusterHome.of(Map.of(), OperatingSystem.WINDOWS, user).root())
                .isEqualTo(local);

        Files.createDirectory(roaming.resolve("clusters"));
        assertThat(ClusterHome.of(Map.of(), OperatingSystem.WINDOWS, user).root())
                .isEqualTo(roaming);

        Files.createDirectory(local.resolve("clusters"));
        assertThat(ClusterHome.of(Map.of(), OperatingSystem.WINDOWS, user).root())
                .isEqualTo(local);
    }

    @Test
    void e3fxHomeTakesPrecedence() {
        Map<String, String> environment = Map.of("E3FX_HOME", "/mine/../ours", "XDG_DATA_HOME", "/data");

        assertThat(ClusterHome.of(environment, OperatingSystem.LINUX, USER).root())
                .isEqualTo(Path.of("/ours"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "..", "a/b", "../a", ".hidden", "a b", "-x"})
    void rejectsNamesThatAreNotPlainDirectoryNames(String name) {
        ClusterHome home = new ClusterHome(USER);

        assertThatThrownBy(() -> home.folder(name)).isInstanceOf(IllegalArgumentException.class);
    }
}
