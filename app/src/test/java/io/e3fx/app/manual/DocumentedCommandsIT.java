package io.e3fx.app.manual;

import static io.e3fx.testkit.ExternalProgram.BASH;
import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static io.e3fx.testkit.ExternalProgram.IP;
import static io.e3fx.testkit.ExternalProgram.UNSHARE;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.app.Driver;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.manual.ManualPage.Example;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.testkit.DefaultPorts;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

/**
 * Runs the examples of both READMEs and the tutorial in bash, verbatim and in order. An untagged block directly after an
 * {@code sh} block is its expected output, in which {@code …} matches text that varies between runs.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "a network namespace has the default ports free")
@ExtendWith({FxExtension.class, DefaultPorts.class})
@Tag("long")
@Needs({BASH, CURL})
class DocumentedCommandsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(120);

    /** A check starts a process, and would otherwise take the CPU from the program that it waits for. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Maps each program that runs until Ctrl+C to a shell command that checks whether the program is ready. */
    private static final Map<String, String> LONG_RUNNING = Map.of(
            "./e3fx", "jcmd $! GC.class_histogram | grep -q shell.WelcomePage",
            "./e3fx up", "grep -q 'Ctrl+C stops all members' shown");

    @TempDir
    private Path folder;

    @Test
    @Timeout(300)
    @Needs({ETCDCTL, IP, UNSHARE})
    void documentedCommandsProduceDocumentedOutput() throws IOException, InterruptedException {
        assumeThat(Terminal.isPossible())
                .as("unprivileged network namespaces are available")
                .isTrue();
        prepareBuild();
        try (Terminal terminal = Terminal.isolated(folder)) {
            List<Example> english = ManualPage.examples(Path.of("../README.md"));
            english.forEach(example -> play(terminal, example));
            // The Chinese README has more curl commands, which expect a cluster without v2 keys.
            assertThat(terminal.type("ETCDCTL_API=2 ./e3fx ctl rm /foo && ETCDCTL_API=2 ./e3fx ctl rm -r /foo2")
                            .status())
                    .isZero();
            ManualPage.examples(Path.of("../docs/README.zh-Hans.md")).stream()
                    .filter(not(english::contains))
                    .forEach(example -> play(terminal, example));

            assertThat(terminal.type("kill -INT '%./e3fx up' && wait '%./e3fx up'")
                            .status())
                    .as("how the members exit on Ctrl+C")
                    .isZero();
        }
    }

    /** The app runs in this process, so that the test can use its window. Every bold label of the page is checked. */
    @Test
    @Timeout(300)
    void tutorialWorksAsWritten(FxRobot robot) throws IOException, InterruptedException {
        prepareBuild();
        ProcessDriver driver = new ProcessDriver(robot, FxExtension.onFx(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            Wiring wiring = new Wiring(stage, Optional.of(folder.resolve("home")), Settings.defaults());
            wiring.window().show();
            return wiring;
        }));
        try (Terminal terminal = Terminal.open(folder)) {
            follow(new ManualPage(Path.of("../docs/tutorial.md"), driver), driver, terminal);
        } finally {
            driver.close();
        }
    }

    private static void follow(ManualPage page, ProcessDriver driver, Terminal terminal) {
        assertThat(page.block().commands()).containsExactly("./e3fx");
        page.click("Start");
        page.see("default (local)", "Your cluster is running", "Live", "3 of 3 up", "Leader");

        page.choose("File > New key…");
        page.enter("Path", "/app/greeting");
        page.enter("Value", "Hello");
        page.click("Create key");

        page.click("Edit");
        driver.press(KeyCode.SHORTCUT, KeyCode.A);
        driver.type(page.input("Hello, etcd"));
        page.click("Save");
        page.click("Details");
        page.see("Recent history");
        driver.await("both versions", () -> driver.showsPartly("Version 1,") && driver.showsPartly("Version 2,"));

        play(terminal, page.block());
        play(terminal, page.block());

        String leader = leader(driver).orElseThrow();
        page.runInPalette("kill etcd3", leader, "Kill");
        driver.await(
                "a new leader", () -> leader(driver).filter(not(leader::equals)).isPresent());
        page.see("2 of 3 up", "Leader");

        page.choose("Edit > Undo key change");
        driver.await("the old value", () -> driver.value().equals("Hello"));
        play(terminal, page.block());

        page.runInPalette("start etcd3", leader, "Start");
        page.see("3 of 3 up");
        page.choose("Go > Timeline");
        driver.await("the election", () -> driver.showsPartly("elected leader"));
        page.choose("Cluster > Stop local cluster");
        driver.await("the stop", () -> driver.showsPartly("local cluster is stopped"));
        page.requireEnd();
    }

    private static ObservedCluster cluster(Driver driver) {
        return FxExtension.onFx(
                () -> driver.workspace().members().clusterProperty().get());
    }

    private static Optional<String> leader(Driver driver) {
        return cluster(driver).leader().map(ObservedMember::name);
    }

    /** JUnit would warn of each link that leaves the temporary folder. */
    @AfterEach
    void deleteLinks() throws IOException {
        for (String link : List.of("node", "app", "javafx")) {
            Files.deleteIfExists(folder.resolve("packaging/target/run/1/lib").resolve(link));
        }
    }

    /** Sets up {@code ./e3fx} with this build's jars, so that the script has nothing to build. */
    private void prepareBuild() throws IOException {
        Files.copy(Path.of("../e3fx"), folder.resolve("e3fx"));
        Path runs = folder.resolve("packaging/target/run");
        Path lib = Files.createDirectories(runs.resolve("1/lib"));
        Files.copy(Path.of("../packaging/start.sh"), folder.resolve("packaging/start.sh"));
        Files.writeString(runs.resolve("current"), "1");
        Files.createSymbolicLink(
                lib.resolve("node"),
                Path.of(System.getProperty("e3fx.node.lib")).toRealPath());
        Files.createSymbolicLink(lib.resolve("app"), Path.of("target/lib").toRealPath());
        Files.createSymbolicLink(lib.resolve("javafx"), Path.of("target/javafx").toRealPath());
    }

    private static void play(Terminal terminal, Example example) {
        StringJoiner output = new StringJoiner("\n");
        for (String line : example.commands()) {
            if (LONG_RUNNING.containsKey(line)) {
                begin(terminal, line);
            } else {
                Terminal.Result result = terminal.type(line);
                assertThat(result.status()).as("%s: %s", line, result).isZero();
                if (!result.output().isEmpty()) {
                    output.add(result.output());
                }
            }
        }
        example.output().ifPresent(expected -> assertThat(output.toString()).matches(pattern(expected)));
    }

    private static void begin(Terminal terminal, String line) {
        terminal.type(line + " > shown 2>&1 &");
        Instant end = Instant.now().plus(DEADLINE);
        while (terminal.type(LONG_RUNNING.get(line)).status() != 0) {
            assertThat(terminal.type("kill -0 $! || cat shown"))
                    .as("%s continues", line)
                    .extracting(Terminal.Result::output)
                    .isEqualTo("");
            assertThat(Instant.now()).as("%s appears in time", line).isBefore(end);
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private static Pattern pattern(String output) {
        return Pattern.compile(
                Stream.of(output.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }
}
