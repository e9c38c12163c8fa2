package io.e3fx.launcher.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.LocalCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.launcher.cluster.files.ClusterFixture;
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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the clients python-etcd (v2) and python-etcd3 (v3). Each script must print the same output on three e3fx
 * members as on three etcd members.
 *
 * <p>Requires the Debian packages python3-etcd and python3-etcd3. Runs Debian's Python interpreter, because other
 * interpreters do not find these packages.
 */
@Tag("long")
@Timeout(300)
class PythonEtcdIT {
    private static final String PYTHON = "/usr/bin/python3";

    @TempDir
    private Path temporary;

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "etcd3"})
    void pythonClientBehavesTheSameOnE3fxAndEtcd(String library) throws Exception {
        assumeThat(isInstalled(library))
                .as("%s is not installed; Debian has it in python3-%s", library, library)
                .isTrue();
        assumeThat(RealEtcdCluster.isInstalled())
                .as("etcd is not installed; Debian has it in etcd-server")
                .isTrue();
        Path folder = ClusterFixture.prepare(temporary.resolve("ours"));
        try (LocalCluster ours = LocalCluster.open(folder, NodeRuntime.find(), event -> {})) {
            ours.start();
            try (RealEtcdCluster real = RealEtcdCluster.start(temporary.resolve("real"))) {
                ours.awaitReady(ClusterFixture.TIMEOUT);
                Path script = script("python_" + library + ".py");
                try (Run onReal = Run.of(script, real.endpoints(), temporary.resolve("real.txt"));
                        Run onOurs = Run.of(script, ours.layout().endpoints(), temporary.resolve("ours.txt"))) {
                    List<String> expected = onReal.lines();
                    assertThat(expected).as("replayed completely on etcd").endsWith("== end");
                    assertThat(onOurs.lines()).isEqualTo(expected);
                }
            }
        }
    }

    private static boolean isInstalled(String library) throws InterruptedException {
        try {
            Process importing = new ProcessBuilder(PYTHON, "-c", "import " + library)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return importing.waitFor() == 0;
        } catch (IOException e) {
            return false;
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

        static Run of(Path script, List<Endpoint> endpoints, Path output) throws IOException {
            List<String> command = new ArrayList<>(List.of(PYTHON, script.toString()));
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
