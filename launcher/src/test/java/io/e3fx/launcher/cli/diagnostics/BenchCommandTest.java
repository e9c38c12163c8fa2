package io.e3fx.launcher.cli.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.CommandRun;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the checks that {@code bench} makes before contacting a member. {@code BenchIT} covers the measurements. */
class BenchCommandTest {

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --api 4                            | --api must be 2 or 3
                    --load nosuch                      | Invalid value for option '--load'
                    --api 2 --load put,watch           | workload 'watch' is not available for the v2 API
                    --connections 1,0                  | --connections must be between 1 and 10000
                    --rounds 0                         | the number of rounds and their duration must be positive
                    --time 0s                          | the number of rounds and their duration must be positive
                    --endpoints ftp://127.0.0.1        | --endpoints: URL scheme must be http or https
                    demo --endpoints http://127.0.0.1  | specify only one of a local cluster and --endpoints
                    """)
    void reportsInvalidArguments(String arguments, String message) {
        CommandRun runResult = CommandRun.of(home, ("bench " + arguments).split(" "));

        assertThat(runResult.err()).startsWith("e3fx bench: " + message);
        runResult.assertStatus(2);
    }

    /** The benchmark asks before it puts load on a remote cluster, which may be in production use. */
    @Test
    void requiresConfirmationForRemoteCluster() throws Exception {
        Optional<InetAddress> own = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address)
                .filter(address -> !address.isLoopbackAddress())
                .findFirst();
        Assumptions.assumeTrue(own.isPresent(), "this machine has a network");
        try (ServerSocket member = new ServerSocket(0, 1, own.get())) {
            String url = "http://" + own.get().getHostAddress() + ":" + member.getLocalPort();

            CommandRun piped = CommandRun.of(home, "bench", "--endpoints", url);
            piped.assertStatus(1);
            assertThat(piped.err()).contains(url).contains("pass --yes");

            CommandRun rejected = CommandRun.onTerminal(home, "n\n", "bench", "--endpoints", url);
            rejected.assertStatus(1);
            assertThat(rejected.err()).isEqualTo("e3fx: cancelled, nothing was measured\n");
        }
    }
}
