package io.e3fx.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.config.Retention;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Leadership.Role;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class V3PeriodicProposalsTest {
    private static final Membership ONE = Membership.initial(Map.of("a", List.of(new MemberUrl("http://h:1"))), "t");
    private static final MemberId SELF = ONE.members().getFirst().id();

    private final InMemoryConsensus consensus = new InMemoryConsensus(SELF, State.initial(ONE), new NoOpListener());

    @Test
    void publishesQuotaOnceDataFormatSupportsIt() {
        V3PeriodicProposals periodic = periodic(1000, new Retention.Everything());
        periodic.tick(Role.FOLLOWER);
        assertThat(store()).isEqualTo(V3Store.EMPTY);

        propose(new Command.RaiseFormat(DataFormat.TWO, Instant.EPOCH));
        periodic.tick(Role.FOLLOWER);
        assertThat(store().spaceQuota().quota(SELF.value())).isEqualTo(1000);

        periodic(0, new Retention.Everything()).tick(Role.FOLLOWER);
        assertThat(store()).isEqualTo(V3Store.EMPTY);
    }

    @Test
    void leaderCompactsAndFreesHistory() {
        propose(new Command.RaiseFormat(DataFormat.TWO, Instant.EPOCH));
        V3PeriodicProposals periodic = periodic(0, new Retention.Revisions(10));
        V3Request<?> put = new V3Request.Put(ByteString.of("a"), ByteString.EMPTY, 0, Set.of());
        for (int i = 0; i < 20; i++) {
            propose(new Command.V3Operation<>(put, Instant.EPOCH));
        }

        periodic.tick(Role.FOLLOWER);
        assertThat(store().keyspace().compactedRevision()).isEqualTo(-1);
        periodic.tick(Role.LEADER);
        assertThat(store().keyspace().compactedRevision()).isEqualTo(11);
        assertThat(store().keyspace().needsSweep()).isTrue();
        periodic.tick(Role.LEADER);
        assertThat(store().keyspace().needsSweep()).isFalse();
        Applied swept = consensus.applied();
        periodic.tick(Role.LEADER);
        assertThat(consensus.applied()).isSameAs(swept);
    }

    @Test
    void keepsRestoredHistoryUntilTheCapacityIsKnown() {
        propose(new Command.RaiseFormat(DataFormat.TWO, Instant.EPOCH));
        V3PeriodicProposals periodic = periodic(0, new Retention.WithinQuota(new Retention.Everything()));
        V3Request<?> put = new V3Request.Put(ByteString.of("a"), ByteString.of("v".repeat(1 << 20)), 0, Set.of());
        for (int i = 0; i < 10; i++) {
            propose(new Command.V3Operation<>(put, Instant.EPOCH));
        }

        periodic.tick(Role.LEADER);
        assertThat(store().keyspace().compactedRevision()).isEqualTo(-1);

        List<MemberUrl> urls = List.of(new MemberUrl("http://h:2"));
        propose(new Command.Publish(SELF, "a", urls, new DataId(1), 16 << 20, Instant.EPOCH));
        periodic.tick(Role.LEADER);
        assertThat(store().keyspace().compactedRevision()).isPositive();
    }

    private V3PeriodicProposals periodic(long quotaBytes, Retention retention) {
        return new V3PeriodicProposals(
                consensus,
                () -> Instant.EPOCH,
                () -> 0,
                new V3PeriodicProposals.Quota(SELF.value(), quotaBytes),
                new AutoCompaction(retention),
                () -> {});
    }

    private void propose(Command<?> command) {
        var _ = consensus.propose(command);
    }

    private V3Store store() {
        return consensus.applied().state().v3();
    }

    private record NoOpListener() implements StateListener {
        @Override
        public void changed(Applied applied, Changes changes) {}

        @Override
        public void replaced(Applied applied) {}
    }
}
