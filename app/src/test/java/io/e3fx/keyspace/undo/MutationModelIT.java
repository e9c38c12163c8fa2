package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.CuttableProxy;
import io.e3fx.app.OneMember;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random operations and undos through a proxy that drops and delays messages. A second client writes concurrently,
 * and leases are renewed or expire. Compare, import and restore also run as a restricted user.
 *
 * <p>No value may be lost, and no write of the second client may be overwritten. A key's lease may change only on
 * request. Each operation's report must match the cluster's contents. {@link ModelOutages} adds long outages, a killed
 * app, Cancel and compaction.
 *
 * <p>{@code -De3fx.model.seed} sets the first seed, and {@code -De3fx.model.seeds} the number of seeds.
 */
abstract class MutationModelIT {

    /** The member's flags. {@code --max-txn-ops} is low, so that most directory moves need several transactions. */
    static final String[] FLAGS = {"--max-txn-ops=6", "--bcrypt-cost=4"};

    abstract OneMember startMember(Path folder) throws IOException;

    @Test
    void randomOperationsAndUndosLoseNoData(@TempDir Path folder) throws Exception {
        long first = Long.getLong("e3fx.model.seed", new Random().nextInt(1_000_000));
        int count = Integer.getInteger("e3fx.model.seeds", 5);
        System.out.println("-De3fx.model.seed=" + first + " -De3fx.model.seeds=" + count);
        try (OneMember member = startMember(folder).awaitReady();
                CuttableProxy proxy = new CuttableProxy();
                ModelCluster cluster = new ModelCluster(member.url());
                ModelLink link = new ModelLink(
                        member.url(), ClientOptions.defaults().withCredentials(new Credentials("root", "root")));
                Session session = session(proxy, "root")) {
            proxy.connect(member.port());
            cluster.enableAuth();
            copyToV2StaysInItsDestination(cluster, session);

            importRejectsUndoubledQuotes(session, folder);
            ModelFaults faults = new ModelFaults(proxy);
            for (long seed = first; seed < first + count; seed++) {
                Session restricted = session(proxy, "user" + seed);
                ModelRun run = new ModelRun(seed, session, restricted, cluster, faults, folder);
                try (restricted) {
                    run.run();
                } catch (AssertionError | Exception failure) {
                    throw new AssertionError(
                            "-De3fx.model.seed=" + seed + "\n" + String.join("\n", run.log()), failure);
                }
            }
            System.out.println("injected faults: " + faults.injectedCount());
            assertThat(faults.injectedCount()).isPositive();
            // These run last, because they must be the only writers, and compact the history.
            for (long seed = first; seed < first + count; seed++) {
                ModelOutages.run(seed, cluster, link, folder);
            }
        }
    }

    @Test
    void interruptedTasksAreNotContinuedInAClone(@TempDir Path folder) throws Exception {
        long first = Long.getLong("e3fx.model.seed", new Random().nextInt(1_000_000));
        try (OneMember member = startMember(folder).awaitReady();
                OneMember other = member.twin(folder.resolve("twin")).awaitReady();
                ModelCluster cluster = new ModelCluster(member.url());
                ModelCluster twin = new ModelCluster(other.url());
                ModelLink link = new ModelLink(member.url(), ClientOptions.defaults());
                ModelLink twinLink = new ModelLink(other.url(), ClientOptions.defaults())) {
            for (long seed = first; seed < first + Integer.getInteger("e3fx.model.seeds", 10); seed++) {
                try {
                    new ModelClones(cluster, link, twin, twinLink).run(seed, folder);
                } catch (AssertionError | Exception failure) {
                    throw new AssertionError("-De3fx.model.seed=" + seed, failure);
                }
            }
        }
    }

    private static void copyToV2StaysInItsDestination(ModelCluster cluster, Session session) throws Exception {
        List.of("/odd/d", "/odd//d", "/odd/x/../../outside").forEach(key -> cluster.put(key, key, 0));
        try (TestKit kit = new TestKit()) {
            TestCluster destination = kit.cluster();
            try (Session target = new Session(
                    ConnectionSettings.of(destination.endpoints()).withEnvironment(kit.environment()),
                    _ -> {},
                    _ -> {},
                    _ -> {},
                    _ -> {},
                    new PasswordGuard.Sightings())) {
                KeyAccess v2 = target.keys();
                OperationLimits limits = OperationLimits.defaults();
                Plan plan = new TreePlanner(v2, limits, InstantSource.system())
                        .plan(session.keys(), Transfer.to(Plan.Kind.IMPORT, TreePath.of("/odd"), TreePath.of("/copy")));
                kit.clock()
                        .call(() -> new PlanRun(
                                        TreePlanner.destination(v2),
                                        plan.with(OnExisting.OVERWRITE),
                                        limits,
                                        InstantSource.system())
                                .run(new ModelRun.Unwatched()));
            }
            assertThat(destination.traffic().takeRequests())
                    .filteredOn(SentRequest::isWrite)
                    .extracting(write -> URI.create(write.target()).getPath())
                    .containsExactly("/v2/keys/copy", "/v2/keys/copy/d");
        }
    }

    private static void importRejectsUndoubledQuotes(Session session, Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("quotes.csv"), "key,value\ndb,\"{\"host\":\"db1\"}\"\n");
        ModelPlans plans = new ModelPlans(new ModelPlans.User(session, _ -> true), Map.of());
        assertThatThrownBy(() -> plans.planner()
                        .compareFile(
                                ImportSource.of(file),
                                ReadOptions.DEFAULT,
                                new KeyNaming(false, TreePath.SLASH),
                                "/csv",
                                Plan.Kind.FROM_FILE,
                                TreePlanner.Scope.SOURCE_ONLY))
                .isInstanceOf(InvalidFileException.class);
    }

    private static Session session(CuttableProxy proxy, String user) {
        ConnectionSettings access = new ConnectionSettings(
                        Endpoint.parseList(proxy.url()),
                        Optional.of(new Credentials(user, user)),
                        Optional.empty(),
                        AddressMap.NONE)
                .with(ApiVersion.V3);
        return new Session(access, _ -> {}, _ -> {}, _ -> {}, _ -> {}, new PasswordGuard.Sightings());
    }
}
