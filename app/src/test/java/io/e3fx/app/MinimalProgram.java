package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import atlantafx.base.theme.PrimerLight;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import javafx.animation.AnimationTimer;
import javafx.application.Application;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextArea;
import javafx.scene.control.TreeItem;
import javafx.scene.control.TreeView;
import javafx.stage.Stage;

/**
 * The reference for the app's times: a standard tree and text area, which show the next key in each frame. It runs in its
 * own JVM with fixed options, so that neither it nor the app warms up the other.
 *
 * <p>No benchmark writes the app's tables in docs/performance.md. For those, a Java agent reads the FX thread's CPU
 * time before an action and once the window is idle. Selecting is averaged over 25 keys, and typing over five
 * characters. A comparable program with only standard controls took 94 ms to open a tab, 7 ms to select a key, and 187
 * MiB.
 */
final class MinimalProgram extends AnimationTimer {

    private static final int STEPS = 300;

    private static double stepMillis;

    private final TreeView<String> tree = new TreeView<>(new TreeItem<>("/routes"));
    private final TextArea text = new TextArea();
    private final long[] stepNanos = new long[STEPS];
    private long previousCpuNanos;
    private int step;

    /** Returns the FX thread's CPU time for one key. The first call runs the program, which takes seconds. */
    static synchronized double stepMillis() {
        if (stepMillis == 0) {
            stepMillis = run();
        }
        return stepMillis;
    }

    private static double run() {
        try {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-Dglass.platform=Headless",
                            "-Dprism.order=sw",
                            "-Dquantum.norenderjobs=true",
                            "@src/main/jvm/own-javafx.options",
                            "-cp",
                            System.getProperty("java.class.path"),
                            MinimalProgram.class.getName())
                    .redirectErrorStream(true)
                    .start();
            List<String> output = process.inputReader().readAllLines();
            assertThat(process.onExit().join().exitValue()).as("%s", output).isZero();
            return Double.parseDouble(output.getLast());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        Platform.startup(() -> new MinimalProgram().show());
    }

    private void show() {
        Application.setUserAgentStylesheet(new PrimerLight().getUserAgentStylesheet());
        for (int number = 0; number < STEPS; number++) {
            tree.getRoot().getChildren().add(new TreeItem<>("route" + number));
        }
        tree.getRoot().setExpanded(true);
        Stage stage = new Stage();
        stage.setScene(new Scene(new SplitPane(tree, text), 900, 800));
        stage.show();
        start();
    }

    @Override
    public void handle(long nowNanos) {
        long cpuNanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        stepNanos[step++] = cpuNanos - previousCpuNanos;
        previousCpuNanos = cpuNanos;
        if (step == STEPS) {
            // A low percentile excludes the warm-up and most interference from other programs.
            Arrays.sort(stepNanos);
            System.out.println(stepNanos[STEPS / 10] / 1e6);
            stop();
            Platform.exit();
            return;
        }
        tree.getSelectionModel().select(step);
        tree.scrollTo(step);
        text.setText(("  \"limit\": " + step + ",\n").repeat(30));
    }
}
