package io.e3fx.launcher.cli.eject;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.testkit.ExternalProgram;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class SystemdUnitTest {

    @TempDir(factory = AwkwardFolder.class)
    private Path folder;

    /** systemd-analyze checks that the executable exists and that all settings are valid. */
    @Test
    void unitPassesSystemdAnalyze() throws Exception {
        Path jdk = folder.resolve("50% $HOME");
        Path java = Files.createFile(Files.createDirectories(jdk.resolve("bin")).resolve("java"));
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwxr-xr-x"));
        MemberLayout member = new MemberLayout(
                "etcd1",
                new MemberPorts(2379, 2380),
                MemberLayout.Origin.INITIAL,
                folder.resolve("etcd1.etcd"),
                folder.resolve("etcd1.log"),
                new LocalAccess(
                        folder.resolve("etcd1.log").resolveSibling(""),
                        Security.NONE,
                        Optional.empty(),
                        Optional.empty()));
        Ejection ejection = new Ejection(
                new ClusterLayout(folder, List.of(member), ClusterSettings.NONE),
                List.of(member),
                new NodeRuntime(jdk, folder.resolve("node-1.jar"), Optional.empty()),
                Optional.empty());
        Path unit = folder.resolve("etcd1.service");
        Files.writeString(unit, ejection.text(Ejection.Format.SYSTEMD));

        ProcessBuilder builder = new ProcessBuilder(
                        ExternalProgram.SYSTEMD_ANALYZE.path(), "verify", "--user", unit.toString())
                .redirectErrorStream(true);
        builder.environment().put("XDG_RUNTIME_DIR", folder.toString());
        Process verify = builder.start();
        String printed = new String(verify.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(verify.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(printed).isEmpty();
        assertThat(verify.exitValue()).isZero();
    }
}
