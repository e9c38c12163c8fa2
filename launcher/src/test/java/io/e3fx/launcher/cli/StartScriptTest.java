package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.PS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.os.OperatingSystem;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code ./e3fx} script on an existing build, with a fake {@code java} that prints its arguments. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Timeout(60)
@Tag("extended")
class StartScriptTest {
    private static final String BUILD = "20260101000000-1";
    private static final String CACHE_OPTION = "-De3fx.cache=";

    @TempDir(factory = AwkwardFolder.class)
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();
    private Path script;
    private Path lib;

    @BeforeEach
    void createBuild() throws IOException {
        Path root = Files.createDirectories(folder.resolve("sources"));
        script = Files.copy(Path.of("../e3fx"), root.resolve("e3fx"));
        executable(script);
        Path packaging = Files.createDirectories(root.resolve("packaging"));
        copyStartScript(packaging);
        Path runs = root.resolve("packaging/target/run");
        lib = runs.resolve(BUILD).resolve("lib");
        for (String part : List.of("node", "app", "javafx")) {
            Files.createDirectories(lib.resolve(part));
        }
        Files.createFile(lib.resolve("node/node-1.jar"));
        Files.createFile(lib.resolve("app/a.jar"));
        Path pom = Files.createFile(root.resolve("pom.xml"));
        Files.setLastModifiedTime(pom, FileTime.from(Instant.EPOCH));
        Files.writeString(runs.resolve("current"), BUILD);
        Path jdk = Files.createDirectories(folder.resolve("jdk/bin")).getParent();
        installJdk("25.0.1");
        executable(Files.createFile(jdk.resolve("bin/javac")));
        executable(Files.writeString(
                jdk.resolve("bin/java"), "#!/bin/sh\nprintf '%s\\n' \"locale: ${LC_ALL:-}\" \"$@\"\n"));
        environment.put("JAVA_HOME", jdk.toString());
        environment.put("LC_ALL", "C.UTF-8");
    }

    @Test
    void passesArgumentsToLauncherUnchanged() throws Exception {
        CommandRun run = run(script, "up", "my cluster", "--json", "it's");

        assertThat(run.status()).isZero();
        assertThat(run.err()).isEmpty();
        assertThat(run.out().lines())
                .contains(
                        lib.toRealPath() + "/app/a.jar",
                        "-De3fx.node.lib=" + lib.toRealPath() + "/node",
                        "-De3fx.build=" + lib.toRealPath().getParent())
                .endsWith("io.e3fx.launcher.cli.Main", "up", "my cluster", "--json", "it's");
    }

    @Test
    void findsItsDirectoryThroughSymlinks() throws Exception {
        Path elsewhere = Files.createDirectories(folder.resolve("bin"));
        Path absolute = Files.createSymbolicLink(elsewhere.resolve("absolute"), script);
        Path relative = Files.createSymbolicLink(elsewhere.resolve("e3fx"), absolute.getFileName());

        assertThat(run(relative, "ls").out().lines())
                .contains(lib.toRealPath() + "/app/a.jar")
                .endsWith("ls");
    }

    @Test
    void installedScriptUsesBundledJava() throws Exception {
        Path installed = Files.createDirectories(folder.resolve("opt/e3fx/bin")).getParent();
        Path java = Files.createDirectories(installed.resolve("lib/runtime/bin"));
        Files.move(folder.resolve("jdk/bin/java"), java.resolve("java"));
        Path command = Files.copy(Path.of("../packaging/linux/e3fx"), installed.resolve("bin/e3fx"));
        copyStartScript(installed.resolve("lib"));
        Files.move(lib.resolve("app"), installed.resolve("lib/app"));
        Path link = Files.createSymbolicLink(folder.resolve("e3fx"), command);

        assertThat(run(link, "up", "my cluster").out().lines())
                .contains(
                        installed.toRealPath() + "/lib/app/a.jar",
                        "-De3fx.node.lib=" + installed.toRealPath() + "/lib/node")
                .endsWith("io.e3fx.launcher.cli.Main", "up", "my cluster");
    }

    @Test
    void startsCommandLineWithAotCacheIfPresent() throws Exception {
        assertThat(run(script, "ls").out()).doesNotContain("AOTCache");

        Path cache = Files.createFile(lib.resolve("app/command.aot")).toRealPath();

        assertThat(run(script, "ls").out().lines())
                .containsSubsequence("-XX:AOTCache=" + cache, "io.e3fx.launcher.cli.Main", "ls");
    }

    @Test
    void startsMemberWithAotCacheIfPresent() throws Exception {
        assertThat(run(script, "node", "--name", "a").out())
                .contains("\n-jar\n" + lib.toRealPath() + "/node/node-1.jar\n--name\na\n")
                .doesNotContain("AOTCache");

        Path cache = Files.createFile(lib.resolve("node/node-1.aot")).toRealPath();

        assertThat(run(script, "node", "--name", "a").out())
                .contains("\n-XX:AOTCache=" + cache + "\n")
                .contains("\n--name\na\n");
    }

    /**
     * The order of the class path matters, because the JVM accepts an AOT cache only with the exact class path for
     * which the cache was created.
     */
    @Test
    @EnabledOnOs(OS.LINUX)
    void startsAppWithAotCacheAndOrderedClassPath() throws Exception {
        supplyDesktop();
        Path app = lib.resolve("app").toRealPath();
        for (String jar : List.of("b.jar", "B.jar")) {
            Files.createFile(app.resolve(jar));
        }
        String jars = "\n-cp\n%1$s/B.jar:%1$s/a.jar:%1$s/b.jar\n".formatted(app);

        assertThat(run(script).out()).contains(jars).doesNotContain("AOTCache").endsWith("\nio.e3fx.app.Main\n");

        Path cache = Files.createFile(app.resolve("window.aot"));

        assertThat(run(script, "app").out())
                .contains(jars)
                .endsWith("\n-XX:AOTCache=" + cache + "\nio.e3fx.app.Main\n");
    }

    /**
     * The script must replace the C locale. Java encodes file names according to the locale, so it could otherwise
     * handle only ASCII names.
     */
    @Test
    void replacesAsciiLocaleWithUtf8() throws Exception {
        environment.put("LC_ALL", "C");
        assertThat(run(script, "ls").out()).startsWith("locale: C.UTF-8\n");

        environment.put("LC_ALL", "POSIX");
        assertThat(run(script, "ls").out()).startsWith("locale: C.UTF-8\n");
    }

    /** SSH forwards such variables from the client, and Java then ignores the whole locale. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void replacesLocaleThatIsPartlyMissing() throws Exception {
        environment.putAll(Map.of("LC_ALL", "", "LANG", "C.UTF-8", "LC_TIME", "xx_XX.UTF-8"));

        assertThat(run(script, "ls").out()).startsWith("locale: C.UTF-8\n");
    }

    @Test
    void preservesUtf8Locale() throws Exception {
        environment.put("LC_ALL", "");
        environment.put("LANG", "C.UTF-8");

        assertThat(run(script, "ls").out()).startsWith("locale: \n");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void reportsMissingDisplayAndSuggestsAlternatives() throws Exception {
        environment.put("DISPLAY", "");
        environment.put("WAYLAND_DISPLAY", "");

        CommandRun run = run(script);

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .startsWith("e3fx: there is no display for the app")
                .endsWith(" " + script + " up\n");
    }

    @ParameterizedTest
    @CsvSource({"libgtk-3.test.0, GTK 3, libgtk-3-0", "libXtst.test.6, XTest, libxtst6"})
    @EnabledOnOs(OS.LINUX)
    void namesMissingLibraryUnlessItIsOnLibraryPath(String file, String name, String debianPackage) throws Exception {
        supplyDesktop();
        assertThat(run(script).out()).endsWith("\nio.e3fx.app.Main\n");
        Files.delete(folder.resolve(file));

        CommandRun run = run(script);

        assertThat(run.status()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("e3fx: the app needs the " + name + " library")
                .contains(debianPackage);
    }

    @Test
    void offersPreviousBuildToTrainingUnlessAotIsOff() throws Exception {
        Path previous = lib.toRealPath().getParent();
        changeSources();

        assertThat(rebuild()).endsWith("-De3fx.previous.build=" + previous, MakeCaches.class.getName());

        environment.put("E3FX_AOT", "off");

        assertThat(rebuild()).isEmpty();
    }

    @Test
    void trainsOnceForEachJdkAtSamePath() throws Exception {
        finishBuild();
        String first = cacheOption(run(script, "ls"));

        installJdk("25.0.2");
        CommandRun updated = run(script, "ls");

        assertThat(updated.err()).startsWith("Creating AOT caches").doesNotContain("Building");
        assertThat(cacheOption(updated)).isNotEqualTo(first);
        assertThat(Files.readAllLines(script.resolveSibling("packaging/target/run/build.log")))
                .containsOnlyOnce(first, cacheOption(updated))
                .endsWith("-De3fx.javafx=" + currentJavaFx(), "-De3fx.previous.build=", MakeCaches.class.getName());
        assertThat(run(script, "ls").err()).isEmpty();

        installJdk("25.0.1");
        CommandRun back = run(script, "ls");

        assertThat(back.err()).isEmpty();
        assertThat(cacheOption(back)).isEqualTo(first);
    }

    @Test
    void givesMemberNoCacheOfAnotherJdk() throws Exception {
        finishBuild();
        String caches = cacheOption(run(script, "ls")).substring(CACHE_OPTION.length());
        Path cache = Files.createFile(Path.of(caches, "node-1.aot"));
        assertThat(run(script, "node").out()).contains("-XX:AOTCache=" + cache);

        installJdk("25.0.2");
        environment.put("E3FX_AOT", "off");
        CommandRun run = run(script, "node");

        assertThat(run.err()).isEmpty();
        assertThat(run.out()).contains("-jar").doesNotContain("AOTCache");
    }

    @Test
    void doesNotRepeatFailedTraining() throws Exception {
        finishBuild();
        installJdk("25.0.2");
        Files.writeString(folder.resolve("jdk/bin/java"), "exit 1\n", StandardOpenOption.APPEND);

        assertThat(run(script, "ls").err()).contains("will start more slowly");
        assertThat(run(script, "ls").err()).isEmpty();
    }

    @Test
    void takesOverLockWhosePidWasReused() throws Exception {
        changeSources();
        Path lock = Files.createDirectory(script.resolveSibling("packaging/target/run/lock"));
        Process unrelated = new ProcessBuilder("cat").start();
        try {
            Files.writeString(lock.resolve("pid"), unrelated.pid() + "\n");
            Files.writeString(lock.resolve("command"), "/bin/sh ./e3fx up");

            CommandRun run = run(script, "ls");

            assertThat(run.status()).isZero();
            assertThat(run.err()).doesNotContain("Waiting");
        } finally {
            unrelated.destroy();
        }
    }

    @Test
    void waitsForRunningBuild() throws Exception {
        changeSources();
        // Maven runs the script again, which ends where it would sleep.
        executable(Files.writeString(folder.resolve("maven/sleep"), "#!/bin/sh\nkill $PPID\n"));
        Files.writeString(
                folder.resolve("maven/mvn"),
                "[ -n \"$NESTED\" ] || NESTED=1 \"$SCRIPT\" ls\nexit 0\n",
                StandardOpenOption.APPEND);
        environment.put("SCRIPT", script.toString());

        assertThat(rebuild()).contains("Waiting for another build of e3fx…");
    }

    @Test
    void trainsWithSameModulePathUntilJavaFxChanges() throws Exception {
        changeSources();
        environment.put("JAVAFX", "old");
        rebuild();
        Path first = currentJavaFx();

        assertThat(rebuild()).contains("-De3fx.javafx=" + first);

        environment.put("JAVAFX", "new");
        rebuild();

        assertThat(currentJavaFx().resolve("base.jar")).hasContent("new");
        assertThat(first.resolve("base.jar")).hasContent("old");
    }

    @Test
    @Needs(PS)
    void deletesOldBuildsUnlessEjectedClusterUsesThem() throws Exception {
        Path runs = script.resolveSibling("packaging/target/run");
        Path ejected = Files.createDirectories(runs.resolve("20250101000000-2"));
        Files.createFile(ejected.resolve("ejected"));
        changeSources();

        CommandRun run = run(script, "ls");

        assertThat(run.status()).as(run.err()).isZero();
        assertThat(Files.readString(runs.resolve("current"))).doesNotContain(BUILD);
        assertThat(runs.resolve(BUILD)).doesNotExist();
        assertThat(ejected).exists();
    }

    /**
     * macOS has a stub at {@code /usr/bin/java} even if no JDK is installed, so the script must not derive
     * {@code JAVA_HOME} from that path.
     */
    @Test
    void doesNotMistakeJavaStubForJdk() throws Exception {
        Path stubs = Files.createDirectories(folder.resolve("usr/bin"));
        for (String name : List.of("java", "javac")) {
            executable(Files.writeString(stubs.resolve(name), """
                    #!/bin/sh
                    printf '    java.home = %s\\nopenjdk version "25.0.1"\\n' "$JDK" >&2
                    """));
        }
        executable(Files.writeString(stubs.resolve("mvn"), "#!/bin/sh\nprintf %s \"$JAVA_HOME\" >\"$SEEN\"\nexit 1\n"));
        Path seen = folder.resolve("seen");
        environment.put("SEEN", seen.toString());
        environment.put("JDK", folder.resolve("jdk").toString());
        environment.put("JAVA_HOME", "");
        environment.put("PATH", stubs + ":" + System.getenv("PATH"));
        Files.delete(script.resolveSibling("packaging/target/run/current"));

        assertThat(run(script, "ls").err()).contains("the build failed");

        assertThat(Path.of(Files.readString(seen)).resolve("release")).exists();
    }

    /** Homebrew has one prefix on Apple silicon and another on Intel, and does not register its JDK with macOS. */
    @ParameterizedTest
    @ValueSource(strings = {"opt/homebrew", "usr/local"})
    void findsJavaOfHomebrew(String prefix) throws Exception {
        Path portable = portableOnMac();
        Path contents =
                Files.createDirectories(folder.resolve(prefix + "/opt/openjdk@25/libexec/openjdk.jdk/Contents"));
        Files.move(folder.resolve("jdk"), contents.resolve("Home"));
        // The search must not reach this machine's own Java.
        executable(Files.writeString(folder.resolve("tools/java"), "#!/bin/sh\nexit 1\n"));
        Path start = lib.resolve("start.sh");
        Files.writeString(
                start, Files.readString(start).replaceAll("(?<=[ (])/(?=usr/|opt/|Library/)", "\"\\$HOME\"/"));

        CommandRun run = run(portable, "ls");

        assertThat(run.status()).as(run.err()).isZero();
        assertThat(run.out()).endsWith("\nls\n");
    }

    @Test
    void usesClassPathThatAotCacheWasCreatedWith() throws Exception {
        Path app = lib.resolve("app").toRealPath();
        for (String name : List.of("app", "atlantafx", "B", "controlsfx", "dbus", "jna", "launcher")) {
            Files.createFile(app.resolve(name + "-1.jar"));
        }

        assertThat(run(script, "ls").out().lines())
                .containsSequence("-cp", MakeCaches.classPath(app, "command", OperatingSystem.LINUX));
    }

    @Test
    void portableScriptSelectsJavaFxForArchitectureOfJre() throws Exception {
        Path portable = portableOnMac();
        Path javafx = Files.createDirectory(lib.resolve("javafx/mac-aarch64")).toRealPath();

        assertThat(run(portable).out().lines())
                .contains("--module-path=" + javafx)
                .anyMatch(word -> word.startsWith("-Xdock:icon="));
    }

    @ParameterizedTest
    @CsvSource({"release, MODULES=\"java.base javafx.base\"", "lib/javafx.properties, javafx.version=25"})
    void usesOwnJavaFxIfJdkIncludesAnother(String file, String line) throws Exception {
        Path portable = portableOnMac();
        Path javafx = Files.createDirectory(lib.resolve("javafx/mac-aarch64")).toRealPath();
        Files.createDirectories(folder.resolve("jdk/lib"));
        Files.writeString(folder.resolve("jdk", file), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);

        assertThat(run(portable).out())
                .contains("/own-javafx.options\n", "/tuning.options\n", javafx + "/*:")
                .doesNotContain("--module-path");
        assertThat(run(portable, "ls").out()).contains("/command.options\n");
    }

    @Test
    void portableScriptRunsCommandsButNotAppIfJavaFxIsMissing() throws Exception {
        Path portable = portableOnMac();

        assertThat(run(portable).err()).startsWith("e3fx: the app is not available for mac on aarch64");
        assertThat(run(portable, "ls").out())
                .contains("\n-De3fx.cache=" + folder + "/Library/Caches/e3fx/" + BUILD + "-")
                .endsWith("\nls\n");
    }

    /** Renames the libraries that the script looks for, so that no test can pass because this machine has them. */
    private static void copyStartScript(Path directory) throws IOException {
        String text = Files.readString(Path.of("../packaging/start.sh"));
        Files.writeString(directory.resolve("start.sh"), text.replaceAll("\\.so\\b", ".test"));
    }

    private void supplyDesktop() throws IOException {
        environment.put("DISPLAY", ":1");
        environment.put("LD_LIBRARY_PATH", lib + ":" + folder);
        Files.createFile(folder.resolve("libgtk-3.test.0"));
        Files.createFile(folder.resolve("libXtst.test.6"));
    }

    /** Makes every following run rebuild, with a fake Maven. */
    private void changeSources() throws IOException {
        Path made = script.resolveSibling("packaging/target/e3fx/lib");
        Path maven = Files.createDirectories(folder.resolve("maven"));
        executable(Files.writeString(maven.resolve("mvn"), """
                #!/bin/sh
                mkdir -p "$MADE"/app "$MADE"/node "$MADE"/javafx
                echo "$JAVAFX" >"$MADE"/javafx/base.jar
                """));
        environment.put("E3FX_AOT", "");
        environment.put("MADE", made.toString());
        environment.put("PATH", maven + ":" + System.getenv("PATH"));
        Files.setLastModifiedTime(
                script.resolveSibling("pom.xml"), FileTime.from(Instant.now().plusSeconds(60)));
    }

    /** Runs the script, and returns the arguments of the training, if any. */
    private List<String> rebuild() throws IOException, InterruptedException {
        CommandRun run = run(script, "ls");
        assertThat(run.status()).as(run.err()).isZero();
        return Files.readAllLines(script.resolveSibling("packaging/target/run/build.log"));
    }

    /** Builds once with the fake Maven, and leaves that build up to date. */
    private void finishBuild() throws IOException, InterruptedException {
        changeSources();
        rebuild();
        Files.setLastModifiedTime(script.resolveSibling("pom.xml"), FileTime.from(Instant.EPOCH));
    }

    private void installJdk(String version) throws IOException {
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"" + version + "\"\n");
    }

    private static String cacheOption(CommandRun run) {
        return run.out()
                .lines()
                .filter(line -> line.startsWith(CACHE_OPTION))
                .findFirst()
                .orElseThrow();
    }

    private Path currentJavaFx() throws IOException {
        Path runs = script.resolveSibling("packaging/target/run");
        return runs.resolve(Files.readString(runs.resolve("current")).strip(), "lib", "javafx")
                .toRealPath();
    }

    private Path portableOnMac() throws IOException {
        copyStartScript(lib);
        Files.writeString(lib.resolve("app/build-id"), BUILD + "\n");
        Files.delete(folder.resolve("jdk/bin/javac"));
        Files.writeString(folder.resolve("jdk/release"), "JAVA_VERSION=\"25\"\nOS_ARCH=\"aarch64\"\n");
        Path tools = Files.createDirectory(folder.resolve("tools"));
        executable(Files.writeString(tools.resolve("uname"), "#!/bin/sh\necho Darwin\n"));
        environment.put("PATH", tools + ":" + System.getenv("PATH"));
        environment.put("HOME", folder.toString());
        return Files.copy(Path.of("../packaging/portable/e3fx"), lib.resolveSibling("e3fx"));
    }

    private CommandRun run(Path program, String... arguments) throws IOException, InterruptedException {
        Path err = folder.resolve("err");
        ProcessBuilder builder = new ProcessBuilder(program.toString())
                .directory(folder.toFile())
                .redirectError(err.toFile());
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeIf(name -> name.startsWith("LC_"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        return new CommandRun(process.exitValue(), out, Files.readString(err));
    }

    private static void executable(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
