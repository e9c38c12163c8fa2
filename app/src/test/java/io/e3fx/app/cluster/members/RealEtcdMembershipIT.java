package io.e3fx.app.cluster.members;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.ClusterMembership.Outcome;
import io.e3fx.app.session.members.MembershipPlan;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.FreePorts;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Needs an etcd that lists a learner as a voter once its peer URLs have changed, such as Debian's 3.4.23. */
@Tag("long")
@Timeout(120)
@Needs(ETCD)
class RealEtcdMembershipIT {

    @TempDir
    Path folder;

    private final List<Process> processes = new ArrayList<>();
    private final BlockingQueue<ObservedCluster> polls = new LinkedBlockingQueue<>();
    private List<Integer> ports;
    private Session session;

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        session.close();
    }

    @Test
    void keepsTheOnlyRealVoter() throws Exception {
        start(1, false);
        String leader = await(1).leader().orElseThrow().id();
        try (V3Client other = new V3Client(List.of(endpoint(0)), ClientOptions.defaults())) {
            var _ = other.change(new MemberChange.Add(List.of(peerUrl(1)), true));
            launch(1, 2, "existing", endpoint(1).toString());
            ObservedCluster cluster = await(2);
            String learner = cluster.members().getLast().id();
            MemberChange update = new MemberChange.Update(learner, List.of(peerUrl(1)));
            assertThat(apply(update, cluster)).isInstanceOf(Outcome.NotSent.class);

            var _ = other.change(update);
            cluster = await(view -> view.voters().size() == 2 && view.upCount() == 2);
            assertThat(apply(new MemberChange.Remove(leader), cluster)).isInstanceOf(Outcome.Unverified.class);
            other.commitNoOp();

            assertThat(apply(new MemberChange.Remove(learner), cluster)).isInstanceOf(Outcome.Applied.class);
            other.commitNoOp();
        }
    }

    @Test
    void removesTheLeaderOfAHealthyCluster() throws Exception {
        start(3, false);
        ObservedCluster cluster = await(3);

        assertThat(apply(new MemberChange.Remove(cluster.leader().orElseThrow().id()), cluster))
                .isInstanceOf(Outcome.Applied.class);
        assertThat(await(2).members()).hasSize(2);
    }

    @Test
    void removesALeaderThatCannotBeReachedDirectly() throws Exception {
        start(2, true);
        ObservedCluster cluster = await(view -> view.reportedLeader().isPresent());
        String hidden = cluster.members().getLast().id();
        if (cluster.leader().isPresent()) {
            try (V3Client other = new V3Client(List.of(endpoint(0)), ClientOptions.defaults())) {
                other.maintenance().moveLeader(endpoint(0), hidden);
            }
        }
        cluster = await(
                view -> view.reportedLeader().map(ObservedMember::id).orElse("").equals(hidden));

        assertThat(cluster.leader()).isEmpty();
        assertThat(apply(new MemberChange.Remove(hidden), cluster)).isInstanceOf(Outcome.Applied.class);
    }

    private Outcome apply(MemberChange change, ObservedCluster cluster) throws Exception {
        return session.membership()
                .orElseThrow()
                .apply(new MembershipPlan(change, cluster, Set.of(), Set.of()), () -> false, (_, _) -> {});
    }

    private ObservedCluster await(int size) throws InterruptedException {
        return await(view -> view.members().size() == size
                && view.members().stream()
                        .allMatch(member -> member.observedState().isConnected())
                && view.leader().isPresent());
    }

    private ObservedCluster await(Predicate<ObservedCluster> condition) throws InterruptedException {
        polls.clear();
        while (true) {
            ObservedCluster view = polls.take();
            if (view.failure().isEmpty() && condition.test(view)) {
                return view;
            }
        }
    }

    /** Starts the voters and connects to the first. The others advertise no usable URL if they are hidden. */
    private void start(int voters, boolean areOthersHidden) throws IOException {
        ports = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            ports.add(FreePorts.next());
        }
        session = new Session(
                ConnectionSettings.of(List.of(endpoint(0))).with(ApiVersion.V3),
                _ -> {},
                poll -> polls.add(poll.cluster()),
                _ -> {},
                _ -> {},
                new PasswordGuard.Sightings());
        for (int i = 0; i < voters; i++) {
            launch(
                    i,
                    voters,
                    "new",
                    i > 0 && areOthersHidden
                            ? "unix://hidden:" + i
                            : endpoint(i).toString());
        }
        session.start();
    }

    private void launch(int index, int size, String state, String advertised) throws IOException {
        String members = IntStream.range(0, size)
                .mapToObj(i -> "etcd" + i + "=" + peerUrl(i))
                .collect(Collectors.joining(","));
        ProcessBuilder builder = new ProcessBuilder(
                        ETCD.path(),
                        "--name=etcd" + index,
                        "--data-dir=" + folder.resolve("etcd" + index),
                        "--listen-peer-urls=" + peerUrl(index),
                        "--initial-advertise-peer-urls=" + peerUrl(index),
                        "--listen-client-urls=" + endpoint(index),
                        "--advertise-client-urls=" + advertised,
                        "--initial-cluster=" + members,
                        "--initial-cluster-state=" + state,
                        // The check rejects changes until the peers have been connected for five seconds.
                        "--strict-reconfig-check=false")
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(index + ".log").toFile());
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD"));
        processes.add(builder.start());
    }

    private Endpoint endpoint(int index) {
        return Endpoint.parse("http://127.0.0.1:" + ports.get(2 * index));
    }

    private URI peerUrl(int index) {
        return URI.create("http://127.0.0.1:" + ports.get(2 * index + 1));
    }
}
