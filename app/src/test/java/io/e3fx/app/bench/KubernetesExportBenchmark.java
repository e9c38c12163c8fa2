package io.e3fx.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.app.Goal;
import io.e3fx.app.GoalChecks;
import io.e3fx.app.OneMember;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.TxnRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Compares exporting one namespace from a backup of 1 GB with {@code e3fx du}, each in a heap of 256 MiB. Requires etcd. */
@EnabledIfSystemProperty(named = "e3fx.command", matches = ".+")
class KubernetesExportBenchmark {
    private static final int NAMESPACES = 1_000;
    private static final int OBJECTS_PER_NAMESPACE = 120;
    private static final String DATA = "x".repeat(7_000);
    private static final int ROUNDS = 3;

    @AutoClose
    private final GoalChecks goals = new GoalChecks();

    @TempDir
    Path folder;

    @Test
    void comparesExportWithDu() throws Exception {
        Path backup = createBackup();
        System.out.printf("backup: %,d MB%n", Files.size(backup) / 1_000_000);
        long[] exportMillis = new long[ROUNDS];
        long[] duMillis = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            Path file = folder.resolve(round + ".yaml");
            double du = seconds("du", backup.toString());
            double export = seconds(
                    "export", file.toString(), "--file=" + backup, "--format=kubernetes", "--namespace=team-500");
            assertThat(Files.readAllLines(file)).filteredOn("---"::equals).hasSize(OBJECTS_PER_NAMESPACE);
            System.out.printf("export %.1f s, du %.1f s, ratio %.2f%n", export, du, export / du);
            exportMillis[round] = Math.round(export * 1000);
            duMillis[round] = Math.round(du * 1000);
        }
        goals.addRatio(Goal.KUBERNETES_EXPORT, GoalChecks.median(exportMillis), GoalChecks.median(duMillis));
    }

    private Path createBackup() throws Exception {
        Path backup = folder.resolve("backup.db");
        try (OneMember etcd = OneMember.ofEtcdWithoutV2(folder).awaitReady();
                V3Client client = new V3Client(List.of(Endpoint.parse(etcd.url())), ClientOptions.defaults());
                OutputStream out = Files.newOutputStream(backup)) {
            for (int namespace = 0; namespace < NAMESPACES; namespace++) {
                var _ = client.calls().call(V3Method.TXN, objects("team-" + namespace));
            }
            client.maintenance().snapshot(client.endpoints().getFirst(), (part, _) -> {
                out.write(part);
                return true;
            });
        }
        return backup;
    }

    private static TxnRequest objects(String namespace) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < OBJECTS_PER_NAMESPACE; i++) {
            String object = """
{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"c%d","namespace":"%s","uid":"%s"},"data":{"a":"%s"}}
""".formatted(i, namespace, UUID.randomUUID(), DATA);
            txn.addSuccessBuilder()
                    .setRequestPut(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("/registry/configmaps/" + namespace + "/c" + i))
                            .setValue(ByteString.copyFromUtf8(object)));
        }
        return txn.build();
    }

    private static double seconds(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(System.getProperty("e3fx.command")), Stream.of(arguments))
                                .toList())
                .redirectErrorStream(true);
        builder.environment().put("_JAVA_OPTIONS", "-Xmx256m");
        long startedAt = System.nanoTime();
        Process process = builder.start();
        List<String> output = process.inputReader().readAllLines();
        assertThat(process.waitFor()).as("%s", output).isZero();
        return (System.nanoTime() - startedAt) / 1e9;
    }
}
