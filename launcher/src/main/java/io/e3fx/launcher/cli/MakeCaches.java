package io.e3fx.launcher.cli;

import io.e3fx.files.Folders;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.UserCaches;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.os.LowPriority;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A standalone program that creates three AOT caches: for members, for the command line and for the app. It stores them
 * beside the jars or in the {@link UserCaches}.
 */
public final class MakeCaches {
    private static final String COMMAND = "command";
    private static final String APP = "window";
    private static final Pattern APP_ONLY = Pattern.compile("(app|atlantafx|controlsfx|dbus|jna)-.*");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /**
     * How long to wait before creating the caches in the background, so that the training does not slow down the
     * program that the user has just started.
     */
    private static final Duration BACKGROUND_DELAY = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final Path jars;
    private final Path destination;
    private final Path scratch;

    private MakeCaches(NodeRuntime runtime, Optional<Path> userFolder) {
        this.runtime = runtime;
        jars = runtime.nodeLib().resolveSibling("app");
        destination = userFolder.orElse(jars);
        scratch = destination.resolve("training");
    }

    /**
     * Creates the caches, and exits with status 1 unless all were created. The arguments are passed on to
     * {@link MakeNodeCache}, but only if the caches are stored beside the jars.
     */
    public static void main(String[] args) throws IOException, InterruptedException, ClusterException {
        Runtime.getRuntime().addShutdownHook(new Thread(MakeCaches::killDescendants));
        Optional<UserCaches> caches = UserCaches.current();
        MakeCaches maker = new MakeCaches(NodeRuntime.find(), caches.map(UserCaches::folder));
        boolean isComplete = caches.isPresent() ? maker.fill(caches.get()) : maker.makeAll(List.of(args));
        System.exit(isComplete ? ExitCode.OK : ExitCode.FAILED);
    }

    private boolean fill(UserCaches caches) throws IOException, InterruptedException {
        LowPriority.enterOnWindows();
        Thread.sleep(BACKGROUND_DELAY);
        // Let only one e3fx installation create caches at a time, because concurrent training runs would pick the same
        // ports.
        try (FileChannel lock = FileChannel.open(
                        destination.resolveSibling("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = lock.lock()) {
            caches.deleteOutdated();
            boolean isComplete = makeAll(List.of());
            if (isComplete) {
                caches.markComplete();
            }
            return isComplete;
        }
    }

    private boolean makeAll(List<String> nodeArguments) throws IOException, InterruptedException {
        Folders.delete(scratch);
        Files.createDirectory(scratch);
        try {
            List<String> node = java(COMMAND);
            node.add("-Djava.io.tmpdir=" + scratch);
            // The child JVM sends the training requests to the members. Enable its C2 compiler only if --long was
            // given, because the default training ends before C2 pays off.
            node.addAll(List.of(
                    "-XX:TieredStopAtLevel=" + (nodeArguments.isEmpty() ? 1 : 4), MakeNodeCache.class.getName()));
            node.addAll(nodeArguments);
            boolean hasNode = run("node", node);
            boolean hasCommand = make(COMMAND, List.of(CommandTrainingRun.class.getName()));
            return makeAppCache() && hasCommand && hasNode;
        } finally {
            Folders.delete(scratch);
        }
    }

    private boolean makeAppCache() throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("-Dglass.platform=Headless", "-Dprism.order=sw"));
        String javafx =
                System.getProperty("e3fx.javafx", jars.resolveSibling("javafx").toString());
        if (!javafx.isEmpty() && Files.isDirectory(Path.of(javafx))) {
            arguments.add("--module-path=" + javafx);
        }
        arguments.add("io.e3fx.app.AotTrainingRun");
        arguments.add(Files.createDirectory(scratch.resolve("home")).toString());
        return make(APP, arguments);
    }

    private boolean make(String program, List<String> arguments) throws IOException, InterruptedException {
        String name = program + ".aot";
        Path output = scratch.resolve(name);
        List<String> command = java(program);
        command.add("-XX:AOTCacheOutput=" + output);
        command.addAll(arguments);
        if (!run(program, command) || Files.notExists(output)) {
            return false;
        }
        // Make the cache writable. The JVM creates it read-only, and Windows refuses to replace or delete such a file.
        var _ = output.toFile().setWritable(true);
        Files.move(output, destination.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    private List<String> java(String program) throws IOException {
        return new ArrayList<>(List.of(
                runtime.java().toString(),
                "@" + jars.resolve(program + ".options"),
                "-cp",
                classPath(jars, program, OperatingSystem.current()),
                "-De3fx.node.lib=" + runtime.nodeLib(),
                "-De3fx.cache=" + System.getProperty("e3fx.cache", "")));
    }

    /**
     * Returns the class path that the start script uses on this operating system. The JVM ignores an AOT cache that was
     * created with a different class path.
     */
    static String classPath(Path jars, String program, OperatingSystem os) throws IOException {
        if (os.isWindows()) {
            return jars + "\\*";
        }
        try (Stream<Path> files = Files.list(jars)) {
            return files.filter(file -> program.equals(APP)
                            || !APP_ONLY.matcher(file.getFileName().toString()).matches())
                    .map(Path::toString)
                    .filter(file -> file.endsWith(".jar"))
                    .sorted()
                    .collect(Collectors.joining(":"));
        }
    }

    private static boolean run(String program, List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        if (process.waitFor(TIMEOUT) && process.exitValue() == 0) {
            return true;
        }
        killDescendants();
        Console.ofProcess().err().println("e3fx: the training for the " + program + " cache failed or timed out");
        return false;
    }

    private static void killDescendants() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
}
