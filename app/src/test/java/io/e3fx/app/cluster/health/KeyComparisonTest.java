package io.e3fx.app.cluster.health;

import static io.e3fx.app.cluster.health.KeyComparison.Verdict.DIVERGED;
import static io.e3fx.app.cluster.health.KeyComparison.Verdict.NEWEST;
import static io.e3fx.app.cluster.health.KeyComparison.Verdict.STALE;
import static io.e3fx.app.cluster.health.KeyComparison.Verdict.UNREADABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.maintenance.FakeMaintenance;
import io.e3fx.app.session.members.MemberReads.Replica;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Retries;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KeyComparisonTest {

    private static final List<ObservedMember> MEMBERS = List.of(
            FakeMaintenance.member(1, ObservedMember.ObservedState.LEADER),
            FakeMaintenance.member(2, ObservedMember.ObservedState.FOLLOWER));

    @Test
    void marksMemberStaleAfterMissedWriteOrDelete() throws InterruptedException {
        assertThat(verdicts(List.of(has("b", 6, 6), has("a", 5, 5), has("a", 5, 5))))
                .containsExactly(NEWEST, STALE);
        assertThat(verdicts(List.of(lacks(6), has("a", 5, 5), has("a", 5, 5)))).containsExactly(NEWEST, STALE);
        assertThat(verdicts(List.of(lacks(4), has("a", 5, 5), lacks(4)))).containsExactly(STALE, NEWEST);
    }

    @Test
    void laggingMemberIsNotStaleIfItMissedOnlyOtherKeys() throws InterruptedException {
        assertThat(verdicts(List.of(has("a", 5, 90), has("a", 5, 7)))).containsOnly(NEWEST);
    }

    @Test
    void concurrentWriteDoesNotMarkMembersStale() throws InterruptedException {
        assertThat(verdicts(List.of(has("a", 5, 5), has("b", 6, 6), has("c", 7, 7))))
                .containsOnly(NEWEST);
    }

    @Test
    void reportsDifferentValuesAtSameRevisionAsDiverged() throws InterruptedException {
        assertThat(verdicts(List.of(has("a", 5, 5), has("b", 5, 5)))).containsOnly(DIVERGED);
    }

    @Test
    void distinguishesFailedReadFromMissingKey() throws InterruptedException {
        assertThat(verdicts(List.of(has("a", 5, 5), () -> {
                    throw new ClientException(Reason.UNREACHABLE, "");
                })))
                .containsExactly(NEWEST, UNREADABLE);
    }

    private static List<KeyComparison.Verdict> verdicts(List<Retries.Call<Replica>> responses)
            throws InterruptedException {
        Iterator<Retries.Call<Replica>> next = responses.iterator();
        return KeyComparison.compare(MEMBERS, _ -> next.next().call()).stream()
                .map(KeyComparison.Column::verdict)
                .toList();
    }

    private static Retries.Call<Replica> has(String value, long modRevision, long storeRevision) {
        KeyRow node = new KeyRow(
                TreePath.of("/k"), Optional.of(Bytes.of(value)), Optional.empty(), Optional.empty(), modRevision, 1);
        return () -> new Replica(Optional.of(node), storeRevision);
    }

    private static Retries.Call<Replica> lacks(long storeRevision) {
        return () -> new Replica(Optional.empty(), storeRevision);
    }
}
