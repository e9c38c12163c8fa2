package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the {@code sh} blocks of README.md and docs/guide.md in bash, verbatim and in order. An untagged block directly
 * after an {@code sh} block is its expected output, in which {@code …} matches text that varies between runs.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "a network namespace has the default ports free")
class DocumentedCommandsIT {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\\n(.*?)^```\\n(?:\\n```\\n(.*?)\\n```\\n)?");
    private static final Duration DEADLINE = Duration.ofSeconds(120);

    /** Maps each program that runs until Ctrl+C to a shell command that checks whether the program is ready. */
    private static final Map<String, String> LONG_RUNNING = Map.of(
            "./e3fx", "jcmd $! GC.class_histogram | grep -q shell.WelcomePage",
            "./e3fx up", "grep -q 'Ctrl+C stops all members' shown");

    @TempDir
    private Path folder;

    @Test
    @Timeout(300)
    void documentedCommandsProduceDocumentedOutput() throws IOException, InterruptedException {
        assumeThat(Terminal.isPossible())
                .as("unprivileged network namespaces are available (Debian: iproute2)")
                .isTrue();
        prepareBuild();
        try (Terminal terminal = new Terminal(folder)) {
            assumeThat(terminal.type("which curl etcdctl && /sbin/ldconfig -p | grep gtk-3")
                            .status())
                    .as("the dependencies are installed (Debian: curl, etcd-client, libgtk-3-0)")
                    .isZero();
            String pages = Files.readString(Path.of("../README.md")) + Files.readString(Path.of("../docs/guide.md"));
            BLOCK.matcher(pages).results().forEach(block -> play(terminal, block));

            assertThat(terminal.type("kill -INT '%./e3fx up' && wait '%./e3fx up'")
                            .status())
                    .as("how the members exit on Ctrl+C")
                    .isZero();
            terminal.type("rm packaging/target/run/1/lib/*");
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

    private static void play(Terminal terminal, MatchResult block) {
        StringJoiner output = new StringJoiner("\n");
        for (String line : block.group(1).replace("\\\n", "").split("\n")) {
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
        if (block.group(2) != null) {
            assertThat(output.toString()).matches(pattern(block.group(2)));
        }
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
        }
    }

    private static Pattern pattern(String output) {
        return Pattern.compile(
                Stream.of(output.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }
}
