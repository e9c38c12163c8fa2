package io.e3fx.launcher.clients;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the clients python-etcd (v2) and python-etcd3 (v3). Each script must print the same output on three e3fx
 * members as on three etcd members.
 *
 * <p>Requires the Debian packages python3-etcd and python3-etcd3. Runs Debian's Python interpreter, because other
 * interpreters do not find these packages.
 */
@Tag("long")
@Timeout(300)
@Needs(ETCD)
class PythonEtcdIT {

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @CsvSource({"etcd, PYTHON_ETCD", "etcd3, PYTHON_ETCD3"})
    void pythonClientBehavesTheSameOnE3fxAndEtcd(String library, ExternalProgram program) throws Exception {
        String python = program.path();
        Path folder = ClusterFixture.prepare(temporary.resolve("ours"));
        try (LocalCluster ours = LocalCluster.open(folder, NodeRuntime.find(), event -> {})) {
            ours.start();
            try (RealEtcdCluster real = RealEtcdCluster.start(temporary.resolve("real"))) {
                ours.awaitReady(ClusterFixture.TIMEOUT);
                Path script = script("python_" + library + ".py");
                try (Run onReal = Run.of(python, script, real.endpoints(), temporary.resolve("real.txt"));
                        Run onOurs = Run.of(python, script, ours.layout().endpoints(), temporary.resolve("ours.txt"))) {
                    List<String> expected = onReal.lines();
                    assertThat(expected).as("replayed completely on etcd").endsWith("== end");
                    assertThat(onOurs.lines()).isEqualTo(expected);
                }
            }
        }
    }

    private Path script(String name) throws IOException {
        Path script = temporary.resolve(name);
        try (InputStream resource = PythonEtcdIT.class.getResourceAsStream(name)) {
            Files.copy(resource, script);
        }
        return script;
    }

    /** A running script, whose standard output and error go to a file. */
    private record Run(Process process, Path output) implements AutoCloseable {

        static Run of(String python, Path script, List<Endpoint> endpoints, Path output) throws IOException {
            List<String> command = new ArrayList<>(List.of(python, script.toString()));
            endpoints.forEach(endpoint -> command.add(endpoint.toString()));
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().put("PYTHONIOENCODING", "utf-8");
            builder.environment().put("PYTHONUNBUFFERED", "1");
            return new Run(builder.start(), output);
        }

        /** Waits for the script to exit and returns its output, which is partial after a timeout. */
        List<String> lines() throws IOException, InterruptedException {
            boolean ended = process.waitFor(ClusterFixture.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            List<String> lines = new ArrayList<>(Files.readAllLines(output));
            if (!ended) {
                lines.add("== still under way");
            }
            return lines;
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }
}
