package io.e3fx.app.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.os.OperatingSystem;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class LoginPathTest {
    private static final List<String> COMMAND = List.of("tunnel-program", "port-forward");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(textBlock = """
            BASH, .bash_profile, export PATH="$HOME/my tools:$PATH"
            ZSH, .zshrc, export PATH="$HOME/my tools:$PATH"
            FISH, .config/fish/config.fish, set -x PATH "$HOME/my tools" $PATH
            """)
    void findsProgramAndItsPluginThroughStartupFile(ExternalProgram shell, String file, String line) throws Exception {
        script(file, "echo Welcome\n" + line);
        script("my tools/tunnel-program", "plugin \"$1\"");
        script("my tools/plugin", "echo \"plugin: $1\"");
        // fish would otherwise generate its completions in the background, and outlive the test.
        Files.createDirectories(home.resolve(".local/share/fish/generated_completions"));
        Files.createDirectories(home.resolve(".cache/fish/generated_completions"));
        // Like the app, the shell must have no terminal, or it would take over Maven's. macOS has no setsid program.
        String detached =
                "'" + ExternalProgram.PERL.path() + "' -MPOSIX -e 'setsid; exec @ARGV' '" + shell.path() + "'";
        Path withHome = script("shell", "exec env -i HOME='" + home + "' PATH=/usr/bin:/bin " + detached + " \"$@\"");

        Process process = fromFinder(withHome, TIMEOUT).builder(COMMAND).start();

        assertThat(process.inputReader().readLine()).isEqualTo("plugin: port-forward");
    }

    @Test
    void keepsOwnPathIfShellHangsOrIsMissing() throws Exception {
        for (Path shell : List.of(script("hanging", "exec tail -f /dev/null"), home.resolve("missing"))) {
            ProcessBuilder builder = fromFinder(shell, Duration.ofMillis(1)).builder(COMMAND);

            assertThat(builder.command()).isEqualTo(COMMAND);
            assertThat(builder.environment()).containsEntry("PATH", System.getenv("PATH"));
        }
    }

    @Test
    void startsNoShellInTerminalOrOnOtherSystems() throws Exception {
        String shell =
                script("shell", "touch '" + home.resolve("started") + "'").toString();

        var _ = new LoginPath(OperatingSystem.MAC, Map.of("SHELL", shell, "TERM", "xterm"), TIMEOUT).builder(COMMAND);
        var _ = new LoginPath(OperatingSystem.LINUX, Map.of("SHELL", shell), TIMEOUT).builder(COMMAND);

        assertThat(home.resolve("started")).doesNotExist();
    }

    private static LoginPath fromFinder(Path shell, Duration timeout) {
        return new LoginPath(OperatingSystem.MAC, Map.of("SHELL", shell.toString()), timeout);
    }

    private Path script(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, "#!/bin/sh\n" + text + "\n").toFile().setExecutable(true))
                .isTrue();
        return file;
    }
}
