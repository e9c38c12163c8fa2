package io.e3fx.launcher.cluster;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.e3fx.files.Folders;
import io.e3fx.launcher.bench.Training;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A build step that prepares the directory from which integration tests start members: the packaged jars, JVM options
 * for short-lived processes, and an AOT cache.
 */
public final class MakeTestRuntime {
    /** JVM options that reduce JIT compilation, which otherwise takes half the CPU time of a short-lived member. */
    private static final String SHORT_LIFE = """

            # Only in tests: compile less, and later.
            -XX:TieredStopAtLevel=1
            -XX:-AOTReplayTraining
            """;

    /**
     * The training run for the AOT cache. It is short because tests need only the cached classes, not the method
     * profiles.
     */
    private static final Training TRAINING = new Training(Duration.ofMillis(50));

    private MakeTestRuntime() {}

    /**
     * Copies the packaged node from the directory {@code args[0]} to the directory named by the system property
     * {@code e3fx.node.lib}. Then builds the AOT cache, unless it is up to date.
     */
    public static void main(String[] args) throws Exception {
        Path packaged = Path.of(args[0]);
        Path lib = Files.createDirectories(Path.of(System.getProperty("e3fx.node.lib")));
        copyJars(packaged, lib);
        writeOptions(packaged.resolve(NodeCacheFile.JVM_OPTIONS), lib.resolve(NodeCacheFile.JVM_OPTIONS));

        NodeRuntime runtime = NodeRuntime.find();
        // The default tests start too few members to repay the training.
        boolean runsOnlyDefaultTests =
                System.getProperty("e3fx.test.excludedGroups", "").contains("extended");
        if (!runsOnlyDefaultTests && runtime.cache().isEmpty()) {
            Path scratch = Files.createTempDirectory("e3fx-training");
            try {
                NodeCache.make(runtime, scratch, TRAINING::run, System.out::println);
            } catch (ClusterException e) {
                System.err.println("Members will start more slowly: " + e.getMessage());
            } finally {
                Folders.delete(scratch);
            }
        }
        System.exit(0);
    }

    /** Keeps unchanged jars, because the AOT cache's name depends on their modification times. */
    private static void copyJars(Path from, Path to) throws IOException {
        try (DirectoryStream<Path> old = Files.newDirectoryStream(to, "*.jar");
                DirectoryStream<Path> jars = Files.newDirectoryStream(from, "*.jar")) {
            for (Path jar : old) {
                Path packaged = from.resolve(jar.getFileName());
                if (Files.notExists(packaged) || Files.mismatch(jar, packaged) >= 0) {
                    Files.delete(jar);
                }
            }
            for (Path jar : jars) {
                Path copy = to.resolve(jar.getFileName());
                if (Files.notExists(copy)) {
                    Files.copy(jar, copy, COPY_ATTRIBUTES);
                }
            }
        }
    }

    /**
     * Writes the JVM options file only if its content has changed. The AOT cache's name depends on this file's
     * modification time, so a needless write would cause the cache to be rebuilt.
     */
    private static void writeOptions(Path from, Path to) throws IOException {
        String options = Files.readString(from) + SHORT_LIFE;
        if (Files.notExists(to) || !Files.readString(to).equals(options)) {
            Files.writeString(to, options);
        }
    }
}
