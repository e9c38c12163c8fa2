package io.e3fx.launcher.cluster;

import static io.e3fx.launcher.cluster.files.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.ChangingCluster.ClusterNode;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three member processes elect a leader, and replace it when it is killed. */
@Timeout(300)
class FailoverIT {
    @Test
    void survivorsElectLeaderAndKeepAcknowledgedWrite(@TempDir Path folder) throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(folder)) {
            List<ClusterNode> members =
                    new ArrayList<>(List.of(cluster.build("a"), cluster.build("b"), cluster.build("c")));
            cluster.bootstrap(members);
            succeed(cluster, members.getFirst(), "PUT", "/v2/keys/before?value=first");

            ClusterNode leader = cluster.leader(members.getFirst());
            cluster.kill(leader);
            members.remove(leader);
            ClusterFixture.await("a new leader", TIMEOUT, () -> members.contains(cluster.leader(members.getFirst())));
            succeed(cluster, members.getLast(), "PUT", "/v2/keys/after?value=second");

            for (ClusterNode survivor : members) {
                assertThat(succeed(cluster, survivor, "GET", "/v2/keys/?quorum=true"))
                        .contains("\"value\":\"first\"", "\"value\":\"second\"");
            }
        }
    }

    /** Repeats a request until it succeeds, because a busy machine can cause further elections. Returns the body. */
    private static String succeed(ChangingCluster cluster, ClusterNode member, String method, String path)
            throws Exception {
        AtomicReference<String> body = new AtomicReference<>();
        ClusterFixture.await(method + " " + path, TIMEOUT, () -> {
            ChangingCluster.Response response = cluster.send(member, method, path, "");
            body.set(response.body());
            return response.status() < 300;
        });
        return body.get();
    }
}
