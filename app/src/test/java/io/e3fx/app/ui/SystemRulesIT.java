package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.sun.javafx.tk.Toolkit;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Repeats the tests of the keyboard and the mouse under the rules of the two other systems. Each system needs its own
 * JVM, because JavaFX and the app choose their rules once.
 *
 * <p>{@code -De3fx.rules.tests=TableWindowTest,Find*} names other window tests, and a star alone selects all. Put a
 * habit that differs between systems into {@code SystemHabitsTest}.
 */
@Tag("extended")
@ExtendWith(FontsCondition.class)
class SystemRulesIT {

    /** Names other window tests than the default ones, separated by commas. {@code *} matches any part of a name. */
    private static final String PROPERTY = "e3fx.rules.tests";

    private static final String DEFAULT_TESTS =
            "SystemHabitsTest,EverydayTasksTest,KeyboardWindowTest,SafeDefaultsWindowTest,"
                    + "ConflictWindowTest,TwoAtOnceTasksTest,LongConfigurationTasksTest,HandInputTest";
    private static final int MAX_MINUTES = System.getProperty(PROPERTY) == null ? 15 : 180;
    private static final int MAX_STACK_FRAMES = 12;

    @TempDir
    Path folder;

    static Stream<OperatingSystem> otherSystems() {
        return Stream.of(OperatingSystem.values()).filter(system -> system != OperatingSystem.current());
    }

    @ParameterizedTest
    @MethodSource("otherSystems")
    void everydayTasksWork(OperatingSystem system) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.add("-javaagent:" + writeAgent() + "=" + system.name());
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("e3fx."))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-ea", "-da:com.sun.javafx...", SystemRulesIT.class.getName(), system.name()));
        Path output = folder.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        // The class path is too long for a command line on Windows.
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));

        Process tests = builder.start();
        try {
            boolean hasExited = tests.waitFor(MAX_MINUTES, TimeUnit.MINUTES);
            String report = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            System.out.println(report);
            assertThat(hasExited).as(report).isTrue();
            assertThat(tests.exitValue()).as(report).isZero();
        } finally {
            tests.destroyForcibly().waitFor();
        }
    }

    /** The jar has only a manifest, because the agent's class is on the class path. */
    private Path writeAgent() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", SystemRulesAgent.class.getName());
        Path jar = folder.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }

    /** Returns the window tests whose simple names match, in any package and with any tag. */
    private static List<Class<?>> windowTests(String wildcard) {
        String pattern = ".*\\." + wildcard.replace("*", "\\w*");
        List<Class<?>> found = ReflectionSupport.findAllClassesInPackage(
                "io.e3fx",
                type -> !Modifier.isAbstract(type.getModifiers()) && hasWindow(type),
                name -> name.matches(pattern) && name.matches(".*(Test|IT)"));
        assertThat(found).as("the window tests named " + wildcard).isNotEmpty();
        return found;
    }

    private static boolean hasWindow(Class<?> type) {
        boolean hasExtension = AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class).stream()
                .anyMatch(extensions -> List.of(extensions.value()).contains(FxExtension.class));
        return hasExtension || Stream.of(type.getDeclaredClasses()).anyMatch(SystemRulesIT::hasWindow);
    }

    /** Runs the selected tests in the JVM that has the rules of the system {@code arguments[0]}. */
    public static void main(String[] arguments) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
        // As in Maven, no unit test follows an IT, which may leave an app running or the primary stage resized.
        Stream.of(System.getProperty(PROPERTY, DEFAULT_TESTS).split(",", -1))
                .flatMap(name -> windowTests(name).stream())
                .sorted(Comparator.comparing(type -> type.getName().endsWith("IT")))
                .forEach(type -> request.selectors(selectClass(type)));
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), listener);

        TestExecutionSummary summary = listener.getSummary();
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        summary.printFailuresTo(out, MAX_STACK_FRAMES);
        out.printf("%d of %d tests passed.%n", summary.getTestsSucceededCount(), summary.getTestsFoundCount());
        OperatingSystem system = OperatingSystem.valueOf(arguments[0]);
        KeyCode shortcutKey = system == OperatingSystem.MAC ? KeyCode.META : KeyCode.CONTROL;
        boolean hasRules = Shortcuts.OS == system && Toolkit.getToolkit().getPlatformShortcutKey() == shortcutKey;
        if (!hasRules) {
            out.println("The agent has not switched the rules to " + system + ".");
        }
        boolean havePassed = summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0;
        System.exit(hasRules && havePassed ? 0 : 1);
    }
}
