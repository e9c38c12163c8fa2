package io.e3fx.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import io.e3fx.testkit.ExternalProgram;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the examples of docs/test-your-program.md as they are printed. */
@Tag("long")
@Timeout(300)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class DocumentedSuitesIT {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    private final List<Process> started = new ArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void junitExamplePasses() throws Exception {
        String source = save("java", "ShopTest.java").toString();
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "--release", "17", "-proc:none", "-cp", CLASS_PATH, source))
                .isZero();

        assertThat(run(
                        JAVA,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        folder + File.pathSeparator + CLASS_PATH,
                        JunitRunner.class.getName()))
                .contains("2 passed, 0 failed");
    }

    @Test
    void pytestExamplePasses() throws Exception {
        var _ = save("python", "test_shop.py");

        assertThat(run(ExternalProgram.PYTEST.path(), "-m", "pytest")).contains("2 passed");
    }

    /** Uses the flags and the health check of controller-runtime's envtest. */
    @Test
    void envtestScriptStandsInForEtcd() throws Exception {
        Files.createSymbolicLink(
                folder.resolve("node"),
                Path.of(System.getProperty("e3fx.node.lib")).toRealPath());
        Path e3fx = Files.writeString(folder.resolve("e3fx"), """
                #!/bin/sh
                . '%s'
                lib='%s' java='%s'
                start "$@"
                """.formatted(
                        Path.of("../packaging/start.sh").toRealPath(), folder, JAVA));
        assertThat(e3fx.toFile().setExecutable(true)).isTrue();
        Endpoint url =
                Endpoint.parse("http://127.0.0.1:" + ClusterFixture.freePorts(1).getFirst());
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                save("bash", "e3fx-etcd").toString(),
                "--advertise-client-urls=" + url,
                "--data-dir=" + Files.createDirectory(folder.resolve("data")),
                "--listen-client-urls=" + url,
                "--listen-peer-urls=http://localhost:0",
                "--unsafe-no-fsync=true");
        builder.environment().merge("PATH", folder.toString(), (path, first) -> first + File.pathSeparator + path);
        Process etcd = start(builder);

        try (V2Client http = new V2Client(List.of(url));
                V3Client client = new V3Client(List.of(url), ClientOptions.defaults())) {
            ClusterFixture.await("the member is healthy", ClusterFixture.TIMEOUT, () -> isHealthy(http));
            assertThat(client.keys().create(Key.of("/registry/a"), Bytes.of("1"), Ttl.NONE))
                    .isInstanceOf(WriteOutcome.Applied.class);
        }
        // envtest stops only the process that it has started.
        assertThat(etcd.descendants()).isEmpty();
    }

    private static boolean isHealthy(V2Client client) throws InterruptedException {
        try {
            return client.health().value() == Health.HEALTHY;
        } catch (EtcdException _) {
            return false;
        }
    }

    /** Runs a suite with {@code e3fx run}, and returns its output. */
    private String run(String... suite) throws Exception {
        ProcessBuilder builder = CommandProcess.builder(
                folder.resolve("home"),
                "run",
                "--seed",
                save("yaml", "keys.yaml").toString(),
                "--");
        builder.command().addAll(List.of(suite));
        int status = start(builder).waitFor();
        String output = Files.readString(folder.resolve("output"));
        assertThat(status).as(output).isZero();
        return output;
    }

    private Process start(ProcessBuilder builder) throws IOException {
        Process process = builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        started.add(process);
        return process;
    }

    /** Saves the page's first block in a language. */
    private Path save(String language, String name) throws IOException {
        String block = Pattern.compile("(?s)```" + language + "\n(.*?)\n *```")
                .matcher(Files.readString(Path.of("../docs/test-your-program.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return Files.writeString(folder.resolve(name), block.stripIndent() + "\n");
    }

    /** Does the part of a build tool, in the process that {@code e3fx run} starts. */
    static final class JunitRunner {
        void main() {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass("ShopTest"))
                                    .build(),
                            listener);
            var summary = listener.getSummary();
            summary.printFailuresTo(new PrintWriter(System.out, true, UTF_8));
            System.out.println(
                    summary.getTestsSucceededCount() + " passed, " + summary.getTotalFailureCount() + " failed");
            System.exit(summary.getTotalFailureCount() == 0 ? 0 : 1);
        }
    }
}
