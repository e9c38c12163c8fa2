package io.e3fx.node.raft.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.raft.members.ElectionGate.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ElectionGateTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId OTHER = new MemberId(2);

    private final List<Position> positions = new ArrayList<>();
    private VoterConfiguration configuration = configuration(true, SELF, OTHER);
    private boolean isFromLog;
    private boolean isRejecting;

    @Test
    void doesNotPauseElectionsWhileInitialMemberIsVoter() {
        ElectionGate gate = gate(Position.OPEN);
        gate.tick();
        configuration = configuration(false, SELF, OTHER);
        gate.tick();
        assertThat(positions).isEmpty();
    }

    @Test
    void joiningMemberCampaignsOnceLogMakesItVoter() {
        configuration = configuration(false, SELF, OTHER);
        ElectionGate gate = gate(Position.CLOSED);
        gate.tick();
        assertThat(positions).containsExactly(Position.CLOSED);
        isFromLog = true;
        configuration = configuration(true, OTHER);
        gate.tick();
        assertThat(positions).containsExactly(Position.CLOSED);
        configuration = configuration(false, SELF, OTHER);
        gate.tick();
        gate.tick();
        assertThat(positions).containsExactly(Position.CLOSED, Position.OPEN);
    }

    @Test
    void memberBeingRemovedStopsCampaigning() {
        ElectionGate gate = gate(Position.OPEN);
        configuration = configuration(false, OTHER);
        gate.tick();
        assertThat(positions).containsExactly(Position.CLOSED);
    }

    @Test
    void retriesPausingElectionsUntilRatisAccepts() {
        isRejecting = true;
        ElectionGate gate = gate(Position.CLOSED);
        configuration = configuration(true, OTHER);
        gate.tick();
        gate.tick();
        isRejecting = false;
        gate.tick();
        gate.tick();
        assertThat(positions).containsExactly(Position.CLOSED, Position.CLOSED, Position.CLOSED);
    }

    private ElectionGate gate(Position first) {
        return new ElectionGate(
                SELF,
                new ElectionGate.Ratis() {
                    @Override
                    public VoterConfiguration configuration() {
                        return configuration;
                    }

                    @Override
                    public boolean isConfigurationFromLog() {
                        return isFromLog;
                    }

                    @Override
                    public CompletableFuture<Void> setElections(Position position) {
                        positions.add(position);
                        return isRejecting
                                ? CompletableFuture.failedFuture(new IllegalStateException("not running yet"))
                                : CompletableFuture.completedFuture(null);
                    }
                },
                first);
    }

    private static VoterConfiguration configuration(boolean isCommitted, MemberId... voters) {
        return new VoterConfiguration(false, 1, Set.of(voters), Set.of(), isCommitted);
    }
}
