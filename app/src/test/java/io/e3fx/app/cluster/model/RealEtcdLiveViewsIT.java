package io.e3fx.app.cluster.model;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the steps of {@link LiveViewsModelTest} on real etcd, with etcdctl as the judge. */
@Tag("long")
@Needs({ETCD, ETCDCTL})
class RealEtcdLiveViewsIT {

    @Test
    void viewsEqualWhatEtcdctlReports(@TempDir Path folder) throws Exception {
        long seed = Long.getLong("e3fx.views.seed", 1);
        List<Step> steps = Step.random(seed, 2, 25);
        try (EtcdCluster cluster = new EtcdCluster(folder)) {
            cluster.start();
            try (ViewsRun run = new ViewsRun(cluster, folder)) {
                assertThat(run.run(steps)).as("seed %d: %s", seed, steps).isEmpty();
            }
        }
    }
}
