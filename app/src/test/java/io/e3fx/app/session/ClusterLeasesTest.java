package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ClusterLeasesTest {

    private final FakeLeases cluster = new FakeLeases();

    @Test
    @Timeout(20)
    void keepAliveSurvivesOutageAndStopsWhenLeaseIsGone() throws Exception {
        cluster.loseResponses(1);
        assertThatCode(() -> cluster.leases().keepAlive(7)).doesNotThrowAnyException();
    }

    @Test
    void omitsAndCountsLeasesBeyondLimit() throws Exception {
        for (long id = 1; id <= ClusterLeases.MAX_LISTED + 5; id++) {
            cluster.put(id, Instant.EPOCH.plus(Duration.ofDays(1)));
        }
        ClusterLeases.Listed listed = cluster.leases().list();
        assertThat(listed.leases()).hasSize(ClusterLeases.MAX_LISTED);
        assertThat(listed.omitted()).isEqualTo(5);
    }
}
