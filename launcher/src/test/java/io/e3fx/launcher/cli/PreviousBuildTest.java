package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.NodeCacheFile;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreviousBuildTest {
    private static final FileTime EARLIER = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));
    private static final List<String> FILES = List.of(
            "node/node-1.jar",
            "node/jvm.options",
            "app/app-1.jar",
            "app/launcher-1.jar",
            "app/command.options",
            "app/window.options",
            "javafx/javafx-base.jar");

    @TempDir
    private Path previous;

    @TempDir
    private Path current;

    @BeforeEach
    void createBuilds() throws IOException {
        for (String file : FILES) {
            Files.setLastModifiedTime(write(previous.resolve(file), "old"), EARLIER);
            write(current.resolve(file), "old");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "app/manual/index.html, LINUX, node command window",
        "app/app-1.jar, LINUX, node command",
        "app/app-1.jar, WINDOWS, node",
        "app/launcher-1.jar, LINUX, node",
        "app/added-1.jar, LINUX, node",
        "app/command.options, LINUX, node window",
        "app/window.options, LINUX, node command",
        "javafx/javafx-base.jar, LINUX, node command",
        "node/node-1.jar, LINUX, command window",
        "node/jvm.options, LINUX, command window"
    })
    void changeOfSameSizeInvalidatesOnlyCachesThatDependOnFile(String file, OperatingSystem os, String kept)
            throws IOException {
        write(current.resolve(file), "new");

        assertThat(String.join(" ", unchanged(os))).isEqualTo(kept);
        assertThat(Files.getLastModifiedTime(current.resolve(file))).isNotEqualTo(EARLIER);
    }

    @Test
    void removedJarInvalidatesCaches() throws IOException {
        Files.delete(current.resolve("app/launcher-1.jar"));

        assertThat(unchanged(OperatingSystem.LINUX)).containsExactly("node");
    }

    @Test
    void membersFindCopiedCache() throws IOException {
        Path javaHome = Path.of(System.getProperty("java.home"));
        Path original = write(NodeCacheFile.of(previous.resolve("node"), javaHome), "cache");

        assertThat(unchanged(OperatingSystem.LINUX)).contains("node");
        Path cache = NodeCacheFile.of(current.resolve("node"), javaHome);
        new PreviousBuild(previous, current).copy(cache, current);

        assertThat(cache).hasSameBinaryContentAs(original);
    }

    private List<String> unchanged(OperatingSystem os) throws IOException {
        List<String> programs = new ArrayList<>();
        for (String program : List.of("node", "command", "window")) {
            if (new PreviousBuild(previous, current)
                    .adoptTimesIfUnchanged(lib -> MakeCaches.inputs(lib, program, os))) {
                programs.add(program);
            }
        }
        return programs;
    }

    private static Path write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }
}
