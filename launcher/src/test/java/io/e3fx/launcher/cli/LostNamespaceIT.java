package io.e3fx.launcher.cli;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.RealEtcdCluster;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Needs(ETCD)
@Tag("extended")
class LostNamespaceIT {
    private static final String NAMESPACE = "/k8s/namespaces/shop";

    @TempDir
    private Path folder;

    private String live = "";

    @Test
    void printedCommandExportsTheLastActiveRevision() throws Exception {
        try (RealEtcdCluster etcd = RealEtcdCluster.start(folder.resolve("etcd"), 1)) {
            live = "--endpoints=" + etcd.endpoints().getFirst();
            put("/k8s/namespaces/default", "Namespace", "'name':'default'");
            put(NAMESPACE, "Namespace", "'name':'shop'");
            put("/k8s/configmaps/shop/a", "ConfigMap", "'name':'a','namespace':'shop'");
            String terminating = "'name':'shop','deletionTimestamp':'2026-01-01T00:00:00Z'";
            put(NAMESPACE, "Namespace", terminating);
            run("etcdctl", live, "del", "/k8s/configmaps/shop/a");
            put(NAMESPACE, "Namespace", terminating);
            assertThat(export(0)).contains("is terminating", "--revision 4");

            run("etcdctl", live, "del", NAMESPACE);
            String command = export(1)
                    .lines()
                    .filter(line -> line.startsWith("  e3fx "))
                    .findFirst()
                    .orElseThrow();
            CommandRun earlier = run(
                    command.replace("  e3fx ", "").replace("shop-4.yaml", "-").split(" "));
            assertThat(earlier.out()).contains("kind: ConfigMap");
            assertThat(earlier.err()).contains("at revision 4").doesNotContain("terminating");

            run("etcdctl", live, "compaction", "6");
            assertThat(export(1)).contains("has been deleted", "e3fx recover DATA_DIR revision-4.db --revision 4");
        }
    }

    private String export(int status) {
        CommandRun run = CommandRun.of(folder, "export", "-", live, "--format=kubernetes", "--namespace=shop");
        assertThat(run.status()).as(run.err()).isEqualTo(status);
        return run.err();
    }

    private void put(String key, String kind, String metadata) {
        run(
                "etcdctl",
                live,
                "put",
                key,
                ("{'apiVersion':'v1','kind':'" + kind + "','metadata':{'uid':'1'," + metadata + "}}")
                        .replace('\'', '"'));
    }

    private CommandRun run(String... words) {
        CommandRun run = CommandRun.of(folder, words);
        assertThat(run.status()).as(run.err()).isZero();
        return run;
    }
}
