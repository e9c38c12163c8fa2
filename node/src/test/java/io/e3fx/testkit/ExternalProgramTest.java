package io.e3fx.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ExternalProgramTest {

    @TempDir
    private Path folder;

    @Test
    void unsupportedEtcdCountsAsMissing() throws IOException {
        Path supported = script("a/etcd", "echo etcd Version: 3.5.30");
        Path newer = script("b/etcd", "echo etcd Version: 3.6.4");

        assertThat(ExternalProgram.ETCD.findOn(folder + ":" + supported.getParent()))
                .contains(supported);
        assertThat(ExternalProgram.ETCD.findOn(newer.getParent() + ":" + supported.getParent()))
                .isEmpty();
        assertThat(ExternalProgram.ETCD.findOn(folder.toString())).isEmpty();
    }

    @Test
    void findsThePythonThatHasTheModule() throws IOException {
        Path without = script("a/python3", "exit 1");
        Path with = script("b/python3", "exit 0");

        assertThat(ExternalProgram.PYTEST.findOn(without.getParent() + ":" + with.getParent()))
                .contains(with);
    }

    @Test
    void findsSshdWithAnOrdinaryUsersPath() throws IOException {
        Path sshd = script("sbin/sshd", "exit 0");

        assertThat(ExternalProgram.SSHD.findOn(folder + "/bin")).contains(sshd);
    }

    private Path script(String name, String line) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + line + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
