package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Frames;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.StallMeter;
import io.e3fx.app.Stalls;
import io.e3fx.app.format.DiffTexts;
import io.e3fx.app.format.ValueChange;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.settings.Theme;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.Difference;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.kubernetes.Disclosure;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Scene;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/**
 * Measures opening, navigating, editing and searching a 1 MiB value. The keys are in memory, so that only the editor is
 * measured.
 */
@ExtendWith(FxExtension.class)
class ValueBenchmark {

    /**
     * The number of frames to wait for the editor to settle (half a second). This covers the highlighting and
     * validation that run after a pause in typing.
     */
    private static final int SETTLE_FRAMES = 30;

    private static final int SIZE = 1 << 20;
    private static final int LONG_STALL_MILLIS = 100;

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @AutoClose
    private final TestKit kit = new TestKit();

    private final ExecutorService executor = Scheduler.SYSTEM.executor("test");
    private final Background background = new Background(executor, FxMailbox.onPulse());
    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final EditorViewModel model =
            new EditorViewModel(new LiveReads(keys, background), InstantSource.system(), _ -> Optional.empty());
    private EditorView view;

    @Start
    void start(Stage stage) {
        view = new EditorView(
                model,
                new NoActions(),
                new ValueContext(Texts.load(), background, new ValueChoices()),
                Object::toString,
                new FakeOwnChanges());
        Scene scene = new Scene(view, 900, 800);
        new Theme(Settings.Appearance.LIGHT).applyTo(scene);
        stage.setScene(scene);
        stage.show();
    }

    @BeforeEach
    void warmUp(FxRobot robot) throws Exception {
        StallMeter.settle();
        keys.put("/little", lines().substring(0, 4_000));
        open(robot, "/little");
        type(robot, 30);
        robot.interact(model::revert);
        robot.interact(() -> view.value().finder().find());
        robot.write("e").push(KeyCode.ESCAPE);
        keys.put("/other", lines().replace("\n", "").substring(0, 9_000));
        for (int round = 0; round < 3; round++) {
            open(robot, "/other");
            open(robot, "/little");
        }
        WaitForAsyncUtils.waitForFxEvents();
    }

    @AfterEach
    void end(FxRobot robot) {
        robot.interact(view::close);
        executor.shutdownNow();
    }

    @Test
    void measuresMultilineJson(FxRobot robot) throws Exception {
        measure(robot, "JSON on many lines", lines());
    }

    @Test
    void measuresSingleLineJson(FxRobot robot) throws Exception {
        measure(robot, "JSON on one line", lines().replace("\n", ""));
    }

    @Test
    void opensAndComparesOneLineJson(FxRobot robot) throws Exception {
        String before = lines().replace("\n", "").replace(" ", "");
        before = before.replace(
                "\"last\":null", "\"more\":[" + "\"a\\/b\",".repeat((SIZE - before.length()) / 7) + "null]");
        Bytes old = Bytes.of(before);
        Bytes now = Bytes.of(before.replace("name7\"", "other\"").replace("null]", "1]"));
        keys.put("/large", before);
        long[] opening = new long[9];
        long[] comparing = new long[opening.length];
        for (int round = 0; round < opening.length; round++) {
            open(robot, "/little");
            long startedAt = System.nanoTime();
            robot.interact(() -> model.select(Optional.of(TreePath.of("/large"))));
            awaitText(robot);
            Frames.await(1);
            opening[round] = (System.nanoTime() - startedAt) / 1_000_000;
            Frames.await(SETTLE_FRAMES);
            startedAt = System.nanoTime();
            DiffTexts texts = DiffTexts.of(old, now, Disclosure.NONE);
            assertThat(Difference.between(texts.before(), texts.after()).addedCount())
                    .isEqualTo(2);
            assertThat(ValueChange.between(Key.EMPTY, old, now)).isInstanceOf(ValueChange.Fields.class);
            comparing[round] = (System.nanoTime() - startedAt) / 1_000_000;
        }
        System.out.printf(
                "1 MiB of one-line JSON, in ms: opened formatted %s, compared %s%n",
                Arrays.toString(opening), Arrays.toString(comparing));
        goals.addMillis(Goal.JSON_OPENING, GoalChecks.median(opening));
        goals.addMillis(Goal.JSON_COMPARISON, GoalChecks.median(comparing));
    }

    @Test
    void measuresPlainText(FxRobot robot) throws Exception {
        measure(
                robot,
                "plain text",
                "A sentence that says something in so many words. "
                        .repeat(2)
                        .concat("\n")
                        .repeat(SIZE / 99));
    }

    @Test
    void measuresBase64(FxRobot robot) throws Exception {
        byte[] bytes = new byte[SIZE * 3 / 4];
        new Random(1).nextBytes(bytes);
        measure(robot, "base64", Base64.getEncoder().encodeToString(bytes));
    }

    private void measure(FxRobot robot, String what, String value) throws Exception {
        keys.put("/large", value);
        long before = StallMeter.usedBytes();
        StallMeter meter = StallMeter.start();
        long startedAt = System.nanoTime();
        open(robot, "/large");
        double seconds = (System.nanoTime() - startedAt) / 1e9;
        Frames.await(SETTLE_FRAMES);
        Stalls opening = note("1 MiB of %s, opened in %.2f s".formatted(what, seconds), meter.stop());
        System.out.printf("  memory of it: %.1f MiB%n", (StallMeter.usedBytes() - before) / 1048576.0);

        meter = StallMeter.start();
        robot.interact(view::focus);
        robot.push(KeyCode.SHORTCUT, KeyCode.END).push(KeyCode.SHORTCUT, KeyCode.HOME);
        for (int pages = 0; pages < 20; pages++) {
            robot.push(KeyCode.PAGE_DOWN);
        }
        for (int rows = 0; rows < 40; rows++) {
            robot.push(KeyCode.DOWN);
        }
        Stalls moving = note("  moving in it: End, Home, pages, lines", meter.stop());

        meter = StallMeter.start();
        type(robot, 40);
        Frames.await(SETTLE_FRAMES);
        Stalls typing = note("  typing 40 letters in the middle", meter.stop());

        meter = StallMeter.start();
        robot.interact(() -> view.value().finder().find());
        robot.write("e");
        for (int times = 0; times < 5; times++) {
            robot.push(KeyCode.ENTER);
        }
        Stalls finding = note("  finding in it", meter.stop());
        goals.addStalls(Goal.VALUE_OPENING_STALL, opening);
        goals.addStalls(Goal.VALUE_STALL, moving, typing, finding);
    }

    private void open(FxRobot robot, String key) throws Exception {
        robot.interact(() -> model.select(Optional.of(TreePath.of(key))));
        awaitText(robot);
        StallMeter.settle();
    }

    /** Large JSON appears only after it was formatted in the background. */
    private void awaitText(FxRobot robot) throws Exception {
        await(() -> model.stateProperty().get() instanceof EditState.Viewing);
        TextView text = FxExtension.onFx(
                () -> robot.from(view.value()).lookup((TextView _) -> true).queryAs(TextView.class));
        await(() -> FxExtension.onFx(() -> !"".equals(text.queryAccessibleAttribute(AccessibleAttribute.TEXT))));
    }

    private void type(FxRobot robot, int letters) throws Exception {
        robot.interact(() -> {
            model.edit();
            view.focus();
        });
        for (int letter = 0; letter < letters; letter++) {
            robot.push(KeyCode.A);
        }
        await(() -> model.stateProperty().get().typed().isPresent());
    }

    private static Stalls note(String what, Stalls stalls) {
        System.out.printf("%s: %s%n", what, stalls.text());
        if (stalls.longest().toMillis() > LONG_STALL_MILLIS) {
            System.out.println(stalls.cause());
        }
        return stalls;
    }

    private static void await(BooleanSupplier condition) throws Exception {
        WaitForAsyncUtils.waitFor(30, TimeUnit.SECONDS, condition::getAsBoolean);
    }

    private static String lines() {
        StringBuilder json = new StringBuilder(SIZE + 100).append("{\n");
        for (int number = 0; json.length() < SIZE - 60; number++) {
            json.append("  \"name").append(number).append("\": { \"value\": ");
            json.append(number * 7919L).append(", \"isOn\": true },\n");
        }
        return json.append("  \"last\": null\n}\n").toString();
    }
}
