package io.e3fx.app.session;

import static io.e3fx.app.session.maintenance.FakeMaintenance.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.usage.Space;
import io.e3fx.testkit.TestKit;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MemberProbesTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private Instant now = Instant.EPOCH;
    private int probeCount;

    /**
     * The probes under test. They send no requests, because the members in these tests have neither a status nor TLS.
     */
    private final MemberProbes probes = new MemberProbes(
            new FactsReader(kit.options(), Optional.empty()),
            probe -> {
                probeCount++;
                probe.run();
            },
            () -> now);

    @Test
    void readsQuotaFromPrometheusMetrics() {
        String name = "etcd_server_quota_backend_bytes";

        assertThat(Space.parseQuota("# TYPE " + name + " gauge\n" + name + " 2.147483648e+09\n"))
                .hasValue(1L << 31);
        assertThat(Space.parseQuota(name + " 2.68435456E8\n")).hasValue(1L << 28);
        assertThat(Space.parseQuota(name + " -1\n")).hasValue(Long.MAX_VALUE);
        assertThat(Space.parseQuota(name + " NaN\n")).isEmpty();
        assertThat(Space.parseQuota("404 page not found")).isEmpty();
    }

    @Test
    void retriesFetchingMetricsEvery30SecondsAndAfterMemberRestart() {
        for (int second = 0; second < 40; second++) {
            poll(ObservedState.LEADER);
        }
        assertThat(probeCount).isEqualTo(2);

        poll(ObservedState.DOWN);
        poll(ObservedState.LEADER);
        poll(ObservedState.LEADER);
        assertThat(probeCount).isEqualTo(3);
    }

    private void poll(ObservedState observedState) {
        now = now.plusSeconds(1);
        probes.refresh(new ObservedCluster(List.of(member(1, observedState)), Optional.empty()));
    }
}
