package io.e3fx.app.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.OneMember;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.Session;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random operations and undos through a proxy that drops and delays requests and responses, beside a second writer and
 * leases that are kept alive. No value is lost, no lease changes unasked, no write of the other client is overwritten, and each
 * report matches the cluster.
 *
 * <p>{@code -De3fx.model.seed} sets the first seed and {@code -De3fx.model.seeds} their number.
 */
abstract class MutationModelIT {

    /** Low enough to split most directory moves. */
    static final String MAX_TXN_OPS = "--max-txn-ops=6";

    abstract OneMember startMember(Path folder) throws IOException;

    @Test
    void operationsAndUndosLoseNothing(@TempDir Path folder) throws Exception {
        long first = Long.getLong("e3fx.model.seed", new Random().nextInt(1_000_000));
        int count = Integer.getInteger("e3fx.model.seeds", 5);
        System.out.println("-De3fx.model.seed=" + first + " -De3fx.model.seeds=" + count);
        try (OneMember member = startMember(folder).awaitServing();
                CuttableProxy proxy = new CuttableProxy();
                ModelCluster cluster = new ModelCluster(member.url());
                Session session = session(proxy)) {
            proxy.connect(member.port());
            ModelFaults faults = new ModelFaults(proxy);
            for (long seed = first; seed < first + count; seed++) {
                ModelRun run = new ModelRun(seed, session, cluster, faults);
                try {
                    run.run();
                } catch (AssertionError | RuntimeException failure) {
                    throw new AssertionError(
                            "-De3fx.model.seed=" + seed + "\n" + String.join("\n", run.log()), failure);
                }
            }
            System.out.println("injected faults: " + faults.injectedCount());
            assertThat(faults.injectedCount()).isPositive();
        }
    }

    private static Session session(CuttableProxy proxy) {
        ClusterAccess access = ClusterAccess.of(Endpoint.parseList(proxy.url())).with(ApiVersion.V3);
        return new Session(access, _ -> {}, _ -> {}, _ -> {}, InstantSource.system());
    }
}
