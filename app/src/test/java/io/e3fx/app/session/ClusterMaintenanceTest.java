package io.e3fx.app.session;

import static io.e3fx.app.session.FakeMaintenance.member;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.ClusterMaintenance.Defragmented;
import io.e3fx.app.session.ClusterMaintenance.Monitor;
import io.e3fx.app.session.ClusterMaintenance.Result;
import io.e3fx.app.session.MemberView.Standing;
import io.e3fx.launcher.client.Maintenance.Alarm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterMaintenanceTest {

    private final FakeMaintenance members = new FakeMaintenance();
    private final ClusterMaintenance maintenance = new ClusterMaintenance(members, members, members);
    private final ClusterView cluster = new ClusterView(
            List.of(
                    member(1, Standing.LEADER),
                    member(2, Standing.DOWN),
                    member(3, Standing.FOLLOWER),
                    member(4, Standing.FOLLOWER)),
            Optional.empty());
    private final ClusterView connected =
            new ClusterView(List.of(member(1, Standing.LEADER), member(3, Standing.FOLLOWER)), Optional.empty());
    private final List<Defragmented> done = new ArrayList<>();

    @Test
    void reclaimCompactsAndDefragmentsEachMemberThenDisarmsOnlyNospace() {
        members.quotaBytes = OptionalLong.of(500_001);
        members.alarms = List.of(new Alarm("1", Alarm.Kind.NOSPACE), new Alarm("3", Alarm.Kind.CORRUPT));

        assertThat(maintenance.reclaim(connected, 7, done, endedAfter(9))).isEqualTo(new Result.Disarmed(true));

        assertThat(members.done)
                .containsExactly("compact 7 at 3", "defragment 3", "compact 7 at 1", "defragment 1", "disarm NOSPACE");
    }

    @Test
    void reclaimKeepsTheAlarmOverQuotaOrWhenCancelled() {
        members.quotaBytes = OptionalLong.of(500_000);
        members.alarms = List.of(new Alarm("1", Alarm.Kind.NOSPACE));

        assertThat(maintenance.reclaim(connected, 7, done, endedAfter(9)))
                .isEqualTo(new Result.OverQuota("etcd3", 500_000, 500_000));
        members.quotaBytes = OptionalLong.empty();
        assertThat(maintenance.reclaim(connected, 7, done, endedAfter(1))).isEqualTo(new Result.Ended());
        assertThat(members.alarms).hasSize(1);

        assertThat(maintenance.reclaim(connected, 7, done, endedAfter(9))).isEqualTo(new Result.Disarmed(false));
    }

    @Test
    void reclaimDiscardsNoHistoryIfItCannotFinish() {
        assertThat(maintenance.reclaim(cluster, 7, done, endedAfter(9)))
                .isEqualTo(new Result.Unreachable(List.of("etcd2")));
        members.refuses = true;
        assertThat(maintenance.reclaim(connected, 7, done, endedAfter(9))).isInstanceOf(Result.Failed.class);

        assertThat(members.done).isEmpty();
    }

    @Test
    void theLeaderIsDefragmentedLastAndWhoIsDownNotAtAll() {
        assertThat(maintenance.defragment(maintenance.look(cluster), done, endedAfter(9)))
                .isEqualTo(new Result.Done());
        assertThat(members.done).containsExactly("defragment 3", "defragment 4", "defragment 1");
        assertThat(done).contains(new Defragmented("etcd3", 20_000_000, 500_000));
    }

    @Test
    void defragmentingEndsBetweenMembers() {
        assertThat(maintenance.defragment(maintenance.look(cluster), done, endedAfter(1)))
                .isEqualTo(new Result.Ended());
        assertThat(members.done).containsExactly("defragment 3");
    }

    @Test
    void whoMayNotAskIsToldSo() {
        members.refuses = true;
        ClusterMaintenance.Overview overview = maintenance.look(cluster);
        assertThat(overview.isRefused()).isTrue();
        assertThat(overview.members()).hasSize(4).allMatch(told -> told.status().isEmpty());
        assertThat(maintenance.compact(3)).isInstanceOf(Result.Failed.class);
    }

    @Test
    void aSnapshotIsThereAsAWholeOrNotAtAll(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("a.db"), "before");
        MemberView member = member(3, Standing.FOLLOWER);
        assertThat(maintenance.snapshot(member, file, endedAfter(1))).isEqualTo(new Result.Ended());
        members.refuses = true;
        assertThat(maintenance.snapshot(member, file, endedAfter(9))).isInstanceOf(Result.Failed.class);
        assertThat(file).hasContent("before");
        members.refuses = false;
        assertThat(maintenance.snapshot(member, file, endedAfter(9))).isEqualTo(new Result.Done());
        assertThat(file).hasBinaryContent(new byte[] {1, 2, 3, 4});
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactly(file);
        }
        assertThat(maintenance.snapshot(member, folder.resolve("no/a.db"), endedAfter(9)))
                .isInstanceOf(Result.NotWritten.class);
    }

    /** Somebody ends the work after so many steps. */
    private static Monitor endedAfter(int steps) {
        return new Monitor() {
            private int count;

            @Override
            public boolean isEnded() {
                return count >= steps;
            }

            @Override
            public void at(String member, double share) {
                count++;
            }
        };
    }
}
