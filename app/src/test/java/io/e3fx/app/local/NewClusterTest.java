package io.e3fx.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NewClusterTest {

    @Test
    void rejectsInvalidNamesAndCaseInsensitiveDuplicates() {
        assertThat(NewCluster.check("demo", List.of("default"))).isEqualTo(NewCluster.Verdict.VALID);
        assertThat(NewCluster.check("Demo", List.of("demo"))).isEqualTo(NewCluster.Verdict.TAKEN);
        assertThat(NewCluster.check("../demo", List.of())).isEqualTo(NewCluster.Verdict.NO_NAME);
        assertThat(NewCluster.check("", List.of())).isEqualTo(NewCluster.Verdict.NO_NAME);
    }

    @Test
    void suggestsFirstUnusedName() {
        assertThat(NewCluster.freeName(List.of())).isEqualTo("default");
        assertThat(NewCluster.freeName(List.of("default"))).isEqualTo("cluster2");
        assertThat(NewCluster.freeName(List.of("default", "cluster2", "demo"))).isEqualTo("cluster3");
    }

    @Test
    void clusterToleratesFailureOfFewerThanHalfItsMembers() {
        assertThat(NewCluster.SIZES.stream().map(NewCluster::faultTolerance)).containsExactly(0, 1, 2, 3);
    }
}
