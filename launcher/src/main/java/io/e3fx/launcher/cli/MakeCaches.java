package io.e3fx.launcher.cli;

import io.e3fx.files.Folders;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.AotOutput;
import io.e3fx.launcher.cluster.NodeCacheFile;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.UserCaches;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.os.LowPriority;
import io.e3fx.os.OperatingSystem;
import io.e3fx.os.Processes;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A standalone program that creates three AOT caches: for members, for the command line and for the app. It stores them
 * beside the jars or in the {@link UserCaches#configuredFolder}. If the system property {@code e3fx.previous.build}
 * names the directory of an earlier source build, the caches whose inputs are unchanged are copied from there instead.
 */
public final class MakeCaches {
    private static final String NODE = "node";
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
     * {@link MakeNodeCache}, unless the training runs in the background.
     */
    public static void main(String[] args) throws IOException, InterruptedException, ClusterException {
        Runtime.getRuntime().addShutdownHook(new Thread(MakeCaches::killDescendants));
        Optional<UserCaches> caches = UserCaches.current();
        MakeCaches maker = new MakeCaches(NodeRuntime.find(), UserCaches.configuredFolder());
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
            Set<String> reused = reuseCaches();
            List<String> node = java(COMMAND);
            node.add("-Djava.io.tmpdir=" + scratch);
            // The child JVM sends the training requests to the members. Enable its C2 compiler only if --long was
            // given, because the default training ends before C2 pays off.
            node.addAll(List.of(
                    "-XX:TieredStopAtLevel=" + (nodeArguments.isEmpty() ? 1 : 4), MakeNodeCache.class.getName()));
            node.addAll(nodeArguments);
            boolean hasNode = reused.contains(NODE) || run(NODE, node);
            boolean hasCommand = reused.contains(COMMAND) || make(COMMAND, List.of(CommandTrainingRun.class.getName()));
            boolean hasApp = reused.contains(APP) || makeAppCache();
            return hasApp && hasCommand && hasNode;
        } finally {
            Folders.delete(scratch);
        }
    }

    /**
     * Returns the programs whose caches were copied from the previous build. Must precede all training, because it
     * changes the modification times of jars.
     */
    private Set<String> reuseCaches() throws InterruptedException {
        String folder = System.getProperty("e3fx.previous.build", "");
        Set<String> reused = new HashSet<>();
        if (folder.isEmpty()) {
            return reused;
        }
        PreviousBuild previous =
                new PreviousBuild(Path.of(folder, "lib"), jars.resolve("..").normalize());
        for (String program : List.of(NODE, COMMAND, APP)) {
            try {
                if (reuse(previous, program)) {
                    reused.add(program);
                    Console.ofProcess().out().println("Reused the " + program + " cache");
                }
            } catch (IOException e) {
                Console.ofProcess().err().println("e3fx: cannot reuse the " + program + " cache: " + e);
            }
        }
        return reused;
    }

    private boolean reuse(PreviousBuild previous, String program) throws IOException, InterruptedException {
        if (!previous.adoptTimesIfUnchanged(lib -> inputs(lib, program, OperatingSystem.current()))) {
            return false;
        }
        boolean isNode = program.equals(NODE);
        Path cache = isNode
                ? NodeCacheFile.of(runtime.nodeLib(), runtime.javaHome())
                : destination.resolve(program + ".aot");
        Optional<Path> candidate = previous.find(cache);
        // The name of the members' cache already identifies the runtime.
        boolean isUsable = candidate.isPresent() && (isNode || isAccepted(program, candidate.get()));
        if (isUsable) {
            previous.copy(cache, scratch);
        }
        return isUsable;
    }

    /** Asks the JVM whether it can use a cache, which may be from another module path. */
    private boolean isAccepted(String program, Path cache) throws IOException, InterruptedException {
        List<String> command = java(program);
        command.addAll(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache, "--version"));
        return succeeds(command);
    }

    private boolean makeAppCache() throws IOException, InterruptedException {
        boolean includesJavaFx = ModuleFinder.ofSystem().find("javafx.graphics").isPresent();
        if (includesJavaFx && ownJavaFx().isPresent()) {
            // The app then runs with --limit-modules (own-javafx.options), which disables AOT caches.
            Console.ofProcess().out().println("Skipped the window cache, because this JDK includes its own JavaFX");
            return true;
        }
        String home = Files.createDirectory(scratch.resolve("home")).toString();
        // The app replays no profiles, so its training needs neither them nor the C2 compiler.
        return make(
                APP,
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-Dglass.platform=Headless",
                        "-Dprism.order=sw",
                        "io.e3fx.app.AotTrainingRun",
                        home));
    }

    private boolean make(String program, List<String> arguments) throws IOException, InterruptedException {
        String name = program + ".aot";
        Path output = scratch.resolve(name);
        AotOutput aot = new AotOutput(output);
        for (List<String> step : List.of(aot.recordOptions(), aot.createOptions())) {
            List<String> command = java(program);
            command.addAll(step);
            command.addAll(arguments);
            if (!run(program, command)) {
                return false;
            }
        }
        if (Files.notExists(output)) {
            return false;
        }
        Files.move(output, destination.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    private List<String> java(String program) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                runtime.java().toString(),
                "@" + jars.resolve(program + ".options"),
                "-cp",
                classPath(jars, program, OperatingSystem.current()),
                "-De3fx.node.lib=" + runtime.nodeLib(),
                "-De3fx.cache=" + System.getProperty("e3fx.cache", "")));
        if (program.equals(APP)) {
            ownJavaFx().ifPresent(javafx -> command.add("--module-path=" + javafx));
        }
        return command;
    }

    /** Returns the directory of our JavaFX jars; empty if they are linked into the runtime. */
    private Optional<String> ownJavaFx() {
        String javafx =
                System.getProperty("e3fx.javafx", jars.resolveSibling("javafx").toString());
        return !javafx.isEmpty() && Files.isDirectory(Path.of(javafx)) ? Optional.of(javafx) : Optional.empty();
    }

    /** Returns the files of a source build on which a program's cache depends. */
    static List<Path> inputs(Path lib, String program, OperatingSystem os) throws IOException {
        if (program.equals(NODE)) {
            return NodeCacheFile.inputs(lib.resolve("node"));
        }
        List<Path> inputs = new ArrayList<>(jarsOf(lib.resolve("app"), program, os));
        inputs.add(lib.resolve("app", program + ".options"));
        if (program.equals(APP)) {
            inputs.addAll(jarsOf(lib.resolve("javafx"), program, os));
        }
        return inputs;
    }

    /**
     * Returns the class path that the start script uses on this operating system. The JVM ignores an AOT cache that was
     * created with a different class path.
     */
    static String classPath(Path jars, String program, OperatingSystem os) throws IOException {
        if (os.isWindows()) {
            return jars + "\\*";
        }
        return jarsOf(jars, program, os).stream().map(Path::toString).collect(Collectors.joining(":"));
    }

    private static List<Path> jarsOf(Path folder, String program, OperatingSystem os) throws IOException {
        boolean usesAll = program.equals(APP) || os.isWindows();
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".jar"))
                    .filter(name -> usesAll || !APP_ONLY.matcher(name).matches())
                    .sorted()
                    .map(folder::resolve)
                    .toList();
        }
    }

    private static boolean run(String program, List<String> command) throws IOException, InterruptedException {
        if (succeeds(command)) {
            return true;
        }
        Console.ofProcess().err().println("e3fx: the training for the " + program + " cache failed or timed out");
        return false;
    }

    private static boolean succeeds(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).inheritIO().start();
        if (process.waitFor(TIMEOUT) && process.exitValue() == 0) {
            return true;
        }
        killDescendants();
        return false;
    }

    private static void killDescendants() {
        Processes.kill(ProcessHandle.current().descendants().toList());
    }
}
