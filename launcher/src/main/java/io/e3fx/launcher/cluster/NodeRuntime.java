package io.e3fx.launcher.cluster;

import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.os.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Java runtime and the jars that run a member. Immutable.
 *
 * @param nodeJar the node's jar, whose manifest lists its dependencies in the same directory
 * @param cache the AOT cache, which speeds up startup; see {@link NodeCache}
 */
public record NodeRuntime(Path javaHome, Path nodeJar, Optional<Path> cache) {

    private static final String JARS = "node-*.jar";

    /**
     * Returns this process's Java runtime with the node's jars. The jars are in the directory given by the system
     * property {@code e3fx.node.lib}, or else in {@code ../node} relative to the launcher's jar.
     *
     * @throws ClusterException if the jars are not found
     */
    public static NodeRuntime find() throws ClusterException {
        Path lib = Optional.ofNullable(System.getProperty("e3fx.node.lib"))
                .map(Path::of)
                .or(NodeRuntime::besideLauncher)
                .orElseThrow(() -> new ClusterException("cannot find the member jars: set -De3fx.node.lib=DIRECTORY"));
        Path absolute = lib.toAbsolutePath().normalize();
        Path jar = nodeJar(absolute)
                .orElseThrow(() -> isLauncherGone()
                        ? upgraded()
                        : new ClusterException(
                                "the member jars are not in " + absolute + ": rebuild or reinstall e3fx"));
        Path javaHome = Path.of(System.getProperty("java.home"));
        return new NodeRuntime(javaHome, jar, cache(absolute, javaHome));
    }

    /**
     * Checks that no other release has replaced the jars, whose names contain the version.
     *
     * @throws ClusterException if a member would not start, or would be of another release than this process
     */
    void requireNotUpgraded() throws ClusterException {
        boolean isNodeReplaced = Files.notExists(nodeJar) && nodeJar(nodeLib()).isPresent();
        if (isNodeReplaced || isLauncherGone()) {
            throw upgraded();
        }
    }

    private static boolean isLauncherGone() {
        return launcherJar().filter(Files::notExists).isPresent();
    }

    private static ClusterException upgraded() {
        return new ClusterException(ClusterRejection.of(ClusterRejection.Reason.UPGRADED));
    }

    private static Optional<Path> cache(Path nodeLib, Path javaHome) {
        try {
            return Optional.of(NodeCacheFile.of(nodeLib, javaHome)).filter(Files::isReadable);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The folder of the node's jars. */
    public Path nodeLib() {
        return Optional.ofNullable(nodeJar.getParent()).orElse(nodeJar);
    }

    NodeRuntime withCache(Path file) {
        return new NodeRuntime(javaHome, nodeJar, Optional.of(file));
    }

    /** Returns a copy without the AOT cache, for use with a different JVM. Members then start more slowly. */
    public NodeRuntime withoutCache() {
        return new NodeRuntime(javaHome, nodeJar, Optional.empty());
    }

    public Path java() {
        return javaHome.resolve("bin").resolve(OperatingSystem.current().executable("java"));
    }

    /** Returns the command that runs the node with additional JVM options, which override the defaults. */
    public List<String> command(List<String> jvmOptions, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(java().toString());
        command.add("@" + nodeLib().resolve(NodeCacheFile.JVM_OPTIONS));
        cache.ifPresent(file -> command.add("-XX:AOTCache=" + file));
        command.addAll(jvmOptions);
        command.add("-jar");
        command.add(nodeJar.toString());
        command.addAll(arguments);
        return command;
    }

    /** Returns a builder for a process that runs another main class of the node, without a member's JVM options. */
    public ProcessBuilder tool(String mainClass, List<String> jvmOptions) {
        List<String> command = new ArrayList<>(List.of(java().toString()));
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", nodeJar.toString(), mainClass));
        return ChildJvm.processBuilder(command);
    }

    private static Optional<Path> besideLauncher() {
        return launcherJar().map(Path::getParent).map(folder -> folder.resolveSibling("node"));
    }

    /** Reads the class path, because the code source of a class from an AOT cache is where the cache was trained. */
    private static Optional<Path> launcherJar() {
        return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                .filter(entry -> new File(entry).getName().matches("launcher-.*[.]jar"))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .findFirst();
    }

    private static Optional<Path> nodeJar(Path folder) {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(folder, JARS)) {
            Iterator<Path> found = jars.iterator();
            return found.hasNext() ? Optional.of(found.next()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
