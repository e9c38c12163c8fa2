package io.e3fx.app.local;

import static io.e3fx.app.ProcessDriver.START;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Wiring;
import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.Main;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.testfx.api.FxRobot;

/**
 * Crosses the ways of starting a cluster with its actions. After each step, Home, the tab and {@code ps} must agree.
 *
 * <p>It combines them pairwise; {@code -De3fx.owners.all=true} runs every combination.
 */
@ExtendWith(FxExtension.class)
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP to pause a process")
class LocalOwnersIT {

    enum Way {
        APP,
        DETACHED_BEFORE_APP,
        DETACHED_AFTER_APP,
        FOREGROUND,
        EARLIER_APP
    }

    enum Actor {
        APP,
        COMMAND
    }

    /** An action as a command and as clicks, and what Home and {@code ps} say afterwards. */
    private record Step(String command, String clicks, String home, String members) {}

    private static final String ALL = "3 of 3 running";
    private static final String TWO = "2 of 3 running";
    private static final List<Step> STEPS = List.of(
            new Step("add", "#add-member,#dialog-action", "4 of 4 running", "up up up up"),
            new Step("stop etcd3", "#stop-etcd3", "3 of 4 running", "up up stopped up"),
            new Step("start etcd3", "#start-etcd3", "4 of 4 running", "up up up up"),
            new Step("remove etcd1 --yes", "#menu-etcd1,Remove\u2026,#dialog-action", ALL, "up up up"),
            new Step("pause etcd4", "#menu-etcd4,Pause", TWO + ", 1 paused", "up up paused"),
            new Step("resume etcd4", "#menu-etcd4,Resume", ALL, "up up up"),
            new Step("kill etcd2", "#kill-etcd2", TWO, "died up up"),
            new Step("start etcd2", "#start-etcd2", ALL, "up up up"),
            new Step("down", "#stop-all", "Stopped", "stopped stopped stopped"),
            new Step("up --detach", "Start cluster", ALL, "up up up"));

    @TempDir
    Path home;

    private final List<Process> processes = new ArrayList<>();
    private FxRobot robot;
    private ProcessDriver driver;

    /** Covers each pair of way, actor and step, or with {@code -De3fx.owners.all=true} each triple. */
    static Stream<Object[]> cases() {
        List<Actor> actors = List.of(Actor.values());
        if (Boolean.getBoolean("e3fx.owners.all")) {
            return Stream.of(Way.values())
                    .flatMap(way -> actors.stream().map(actor -> new Object[] {way, List.of(actor)}));
        }
        return Stream.of(Way.values()).map(way ->
                new Object[] {way, way.ordinal() % 2 == 0 ? actors : actors.reversed()});
    }

    @BeforeEach
    void createCluster(FxRobot given) throws Exception {
        robot = given;
        LocalClusterControl.create(
                new ClusterHome(home).folder(ClusterName.DEFAULT), ClusterSpec.of(3, FreePorts.next()));
    }

    @AfterEach
    void stopEverything() throws Exception {
        try {
            if (driver != null) {
                driver.close();
            }
        } finally {
            output("down");
            for (Process process : processes) {
                process.destroyForcibly().waitFor();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("cases")
    void homeTabAndPsAgreeAfterEveryAction(Way way, List<Actor> actors) throws Exception {
        start(way);
        driver.requireLive(ApiVersion.V3);
        driver.open("overview");
        requireAgreement("the start", ALL, "up up up");

        for (int i = 0; i < STEPS.size(); i++) {
            Step step = STEPS.get(i);
            // The actors take turns of two steps.
            switch (actors.get(i / 2 % actors.size())) {
                case APP -> List.of(step.clicks().split(",", -1)).forEach(driver::click);
                case COMMAND -> run(step.command());
            }
            requireAgreement(step.command(), step.home(), step.members());
        }

        driver.await("the cluster is healthy", START, () -> driver.shows("Healthy"));
    }

    private void start(Way way) throws Exception {
        switch (way) {
            case APP -> {
                openApp();
                driver.click("#start-local");
            }
            case DETACHED_BEFORE_APP -> {
                run("up --detach");
                openApp();
                driver.requireLive(ApiVersion.V3);
                run("up --detach");
            }
            case DETACHED_AFTER_APP -> {
                openApp();
                run("up --detach");
                showCluster();
            }
            case FOREGROUND -> {
                openApp();
                spawn("up");
                showCluster();
            }
            case EARLIER_APP -> {
                openApp();
                driver.click("#menu-local");
                driver.click("#keep-local");
                driver.await(
                        "the option is stored",
                        () -> robot.lookup("#menu-local").queryAs(MenuButton.class).getItems().stream()
                                .anyMatch(item -> item instanceof CheckMenuItem keep && keep.isSelected()));
                driver.click("#start-local");
                driver.awaitRestart();
                driver.close();
                openApp();
            }
        }
    }

    private void openApp() {
        driver = new ProcessDriver(robot, FxExtension.onFx(() -> {
            Stage stage = new Stage();
            stage.setX(0);
            stage.setY(0);
            Wiring wiring = new Wiring(stage, Optional.of(home), Settings.defaults());
            wiring.window().show();
            return wiring;
        }));
    }

    private void showCluster() {
        driver.await("Home has found the members", START, () -> homeText().startsWith(ALL));
        driver.click("#show-local");
    }

    private void requireAgreement(String step, String homeText, String members) throws Exception {
        driver.await("the tab after " + step, START, () -> {
            MemberActions actions = driver.workspace().members().actions();
            return !actions.isBusy() && !actions.isStarting() && tabStates().equals(members);
        });
        driver.await("Home after " + step, () -> homeText().startsWith(homeText));
        driver.awaitCluster("ps after " + step, () -> psStates().equals(members));
        assertThat(driver.texts()).as(step).noneMatch(text -> text.contains("unexpectedly") || text.startsWith("Wipe"));
    }

    private String homeText() {
        return robot.lookup(".cluster-state").queryLabeled().getText();
    }

    private String tabStates() {
        return driver.workspace().members().cardsProperty().get().stream()
                .map(card -> switch (card.process().orElse(null)) {
                    case null -> "unknown";
                    case ProcessState.Running _
                    when card.member().observedState().isConnected() -> "up";
                    case ProcessState.Up _ -> "unready";
                    case ProcessState.Paused _ -> "paused";
                    case ProcessState.Stopped _ -> "stopped";
                    case ProcessState.Failed failed -> failed.isKilled() ? "died" : "crashed";
                })
                .collect(Collectors.joining(" "));
    }

    private String psStates() throws IOException {
        return JsonObject.parse("{\"members\":" + output("ps", "--json") + "}")
                .list("members", JsonObject.class)
                .stream()
                .map(member -> member.text("state"))
                .collect(Collectors.joining(" "));
    }

    /** Runs a command in this process, which is quicker. */
    private String output(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Main.run(
                new Console(InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), System.err),
                Map.of("E3FX_HOME", home.toString()),
                words);
        return out.toString(UTF_8);
    }

    private void run(String command) throws Exception {
        Process process = spawn(command);
        assertThat(process.waitFor(START)).as(command).isTrue();
        assertThat(process.exitValue())
                .as("%s: %s", command, Files.readString(home.resolve("output")))
                .isZero();
    }

    private Process spawn(String command) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                NodeRuntime.find().java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-De3fx.node.lib=" + NodeRuntime.find().nodeLib(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        words.addAll(List.of(command.split(" ", -1)));
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(home.resolve("output").toFile()));
        builder.environment().put("E3FX_HOME", home.toString());
        processes.add(builder.start());
        return processes.getLast();
    }
}
