package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.launcher.bench.Training;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the AOT cache is created, used, and ignored when it is stale. */
@Tag("long")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class NodeCacheIT {
    @TempDir
    private Path folder;

    @Test
    void usesAotCacheUnlessJarsChanged() throws Exception {
        NodeRuntime runtime = copyOfTheJars();
        Path scratch = Files.createDirectory(folder.resolve("scratch"));
        Path outdated = Files.createFile(runtime.nodeLib().resolve("node-0123456789abcdef.aot"));

        AtomicBoolean isBusy = new AtomicBoolean(true);
        NodeCache.Traffic timesOutOnce = (member, leader) -> {
            if (isBusy.getAndSet(false)) {
                throw new IOException("timed out");
            }
            new Training(Duration.ofMillis(50)).run(member, leader);
        };
        List<String> skipped = new ArrayList<>();
        List<ProcessHandle> earlier = ProcessHandle.current().children().toList();

        NodeRuntime cached = NodeCache.make(runtime, scratch, timesOutOnce, skipped::add);

        assertThat(ProcessHandle.current().children())
                .as("members that still have files in the scratch folder")
                .isSubsetOf(earlier);
        assertThat(skipped).isEmpty();
        Path file = cached.cache().orElseThrow();
        assertThat(file)
                .isEqualTo(NodeCacheFile.of(runtime.nodeLib(), runtime.javaHome()))
                .exists();
        assertThat(runtime.nodeLib()).isDirectoryNotContaining("glob:**.config");
        assertThat(outdated).doesNotExist();
        assertThat(versions(cached, "-XX:AOTMode=on", "-Xlog:class+load"))
                .contains("etcd Version:")
                .containsPattern("io\\.e3fx\\.node\\.Main source: shared objects file");
        assertThat(versions(cached, "-XX:AOTMode=on", "-XX:ArchiveRelocationMode=0", "-Xlog:class+load"))
                .as("a member that listens only on loopback")
                .containsPattern("io\\.e3fx\\.node\\.Main source: shared objects file");

        Files.setLastModifiedTime(runtime.nodeJar(), FileTime.from(Instant.EPOCH));
        assertThat(NodeCacheFile.of(runtime.nodeLib(), runtime.javaHome())).doesNotExist();

        Files.writeString(file, "this is no cache");
        assertThat(versions(cached)).contains("etcd Version:");
    }

    @Test
    void createsNoCacheFromBrokenJars() throws Exception {
        Path jar = Files.createFile(folder.resolve("node-1.jar"));
        Files.createFile(folder.resolve(NodeCacheFile.JVM_OPTIONS));
        NodeRuntime broken = new NodeRuntime(NodeRuntime.find().javaHome(), jar, Optional.empty());
        Path scratch = Files.createDirectory(folder.resolve("scratch"));

        assertThatThrownBy(() -> NodeCache.make(broken, scratch, (_, _) -> {}, _ -> {}))
                .isInstanceOf(ClusterException.class)
                .hasMessageStartingWith("cannot create the AOT cache for members: ");
        assertThat(folder).isDirectoryNotContaining("glob:**.aot");
    }

    private NodeRuntime copyOfTheJars() throws Exception {
        NodeRuntime original = NodeRuntime.find();
        Path lib = Files.createDirectory(folder.resolve("lib with spaces"));
        try (Stream<Path> jars = Files.list(original.nodeLib())) {
            for (Path jar :
                    jars.filter(file -> !file.toString().endsWith(".aot")).toList()) {
                Files.copy(jar, lib.resolve(jar.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return new NodeRuntime(
                original.javaHome(), lib.resolve(original.nodeJar().getFileName()), Optional.empty());
    }

    /** Returns the node's version output, and any JVM logging that the flags enable. */
    private static String versions(NodeRuntime runtime, String... flags) throws Exception {
        List<String> command = runtime.command(List.of(flags), List.of("--version"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
        return printed;
    }
}
