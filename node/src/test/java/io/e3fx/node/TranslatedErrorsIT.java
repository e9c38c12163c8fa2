package io.e3fx.node;

import static io.e3fx.testkit.ExternalProgram.LOCALEDEF;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.os.SystemError;
import io.e3fx.os.SystemError.Step;
import io.e3fx.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Provokes real errors in a process whose C library reports them in Chinese. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs the GNU C library")
@Tag("extended")
class TranslatedErrorsIT {

    @Test
    void errorsAreRecognizedInChinese(@TempDir Path locales) throws Exception {
        // LANGUAGE selects the translation in any locale but C, so use the one that is quickest to compile.
        var _ = run(new ProcessBuilder(LOCALEDEF.path(), "-i", "C", "-f", "UTF-8", locales + "/zh_CN.UTF-8"));
        ProcessBuilder java = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName(),
                String.valueOf(FreePorts.next()));
        java.environment().putAll(Map.of("LOCPATH", locales.toString(), "LC_ALL", "zh_CN.UTF-8", "LANGUAGE", "zh_CN"));

        List<String> lines = run(java);

        assumeThat(lines.getFirst())
                .as("needs the C library's translations (Debian: locales)")
                .doesNotContain("space");
        assertThat(lines)
                .endsWith(
                        "No space left on device: free disk space, then restart this member; log",
                        "Connection refused",
                        "Address already in use");
    }

    /** Prints one message of the system, and then our descriptions. The argument is a closed port. */
    public static void main(String[] arguments) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        Throwable full = catchThrowable(() -> Files.writeString(Path.of("/dev/full"), "x"));
        System.out.println(full.getMessage());
        System.out.println(FatalMessage.of("log", full).line());
        Throwable refused = catchThrowable(() -> new Socket(loopback, Integer.parseInt(arguments[0])).close());
        System.out.println(SystemError.describe(Step.CONNECT, refused));
        try (ServerSocket taken = new ServerSocket(0, 1, loopback)) {
            Throwable inUse = catchThrowable(() -> new ServerSocket(taken.getLocalPort(), 1, loopback).close());
            System.out.println(SystemError.describe(Step.BIND, inUse));
        }
    }

    private static List<String> run(ProcessBuilder builder) throws Exception {
        Process process = builder.redirectErrorStream(true).start();
        List<String> lines = process.inputReader(UTF_8).lines().toList();
        var _ = process.waitFor();
        return lines;
    }
}
