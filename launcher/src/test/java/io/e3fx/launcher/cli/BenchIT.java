package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.cluster.MemberProcesses;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code bench} against an e3fx member. The output must match docs/commands.md, and no keys may remain. */
@Tag("long")
@Timeout(120)
class BenchIT {

    @TempDir
    private static Path folder;

    private static MemberProcesses members;

    @BeforeAll
    static void start() throws Exception {
        members = MemberProcesses.start(folder.resolve("cluster"), 1);
    }

    @AfterAll
    static void stop() throws Exception {
        members.close();
    }

    @Test
    void runsV2Workloads() throws Exception {
        CommandRun runResult = bench("--api", "2", "--load", "put,get,quorum-get");

        assertThat(runResult.out()).containsPattern("put +2 +[1-9]").containsPattern("quorum-get +2 +[1-9]");
        try (ClusterClient client = new V2Client(endpoints())) {
            assertThat(client.exists(TreePath.of("/e3fx-bench").range()).value())
                    .isFalse();
        }
    }

    @Test
    void runsV3Workloads() throws Exception {
        CommandRun runResult = bench("--load", "put,get,txn,watch,lease");

        assertThat(runResult.out()).containsPattern("txn +2 +[1-9]").containsPattern("watch +2 +[1-9]");
        try (ClusterClient client = new V3Client(endpoints(), ClientOptions.defaults())) {
            assertThat(client.exists(TreePath.of("/e3fx-bench").range()).value())
                    .isFalse();
        }
    }

    @Test
    void printsDocumentedJsonFields() throws Exception {
        String url = endpoints().getFirst().toString();
        JsonShape alone = JsonShape.of(bench("--load", "put", "--json").out());
        JsonShape compared =
                JsonShape.of(bench("--load", "put", "--compare", url, "--json").out());

        assertThat(alone.and(compared)).isEqualTo(CommandDocument.json("bench"));
    }

    private static List<Endpoint> endpoints() {
        return members.clientUrls().stream().map(Endpoint::new).toList();
    }

    private static CommandRun bench(String... more) {
        List<String> all = new ArrayList<>(List.of("bench", "--endpoints"));
        all.add(endpoints().getFirst().toString());
        all.addAll(List.of("--connections", "2", "--rounds", "1", "--time", "100ms"));
        all.addAll(List.of(more));
        CommandRun runResult = CommandRun.of(folder, all.toArray(String[]::new));
        assertThat(runResult.err()).isEmpty();
        assertThat(runResult.status()).isZero();
        return runResult;
    }
}
