package io.e3fx.launcher.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.recovery.Recovery;
import io.e3fx.snapshot.Change;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotInfo;
import io.e3fx.snapshot.SnapshotStream;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import io.e3fx.snapshot.recovery.RecoveryRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lost write leaves a valid page with other content. Such a page must never make a wrong result exact. */
class StalePagesTest {
    @TempDir
    Path folder;

    private RecoveryJudge judge;

    @BeforeEach
    void createJudge() throws IOException {
        judge = new RecoveryJudge(folder, new EtcdHistory(), false, new HashMap<>());
    }

    @ParameterizedTest
    @ValueSource(strings = {"busy", "idle", "compacting"})
    void intactOldMemberIsExact(String name) throws Exception {
        RecordedMember member = RecordedMember.read(name);
        RecoveryReport report = judge.recover(member.files());

        assertThat(member.files().pathToFirstLeaf()).hasSize(3);
        assertThat(report.caveats()).isEmpty();
        assertThat(report.damage()).isEmpty();
        assertThat(report.start().source()).isEqualTo(Source.DATABASE);
        assertThat(wrongKeys(member)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"killed-3.6.14.tar.gz", "killed-3.7.1.tar.gz"})
    void intactMemberOfANewerEtcdIsExact(String name) throws Exception {
        Path archive = folder.resolve(name);
        try (InputStream in = getClass().getResourceAsStream(name)) {
            Files.copy(in, archive);
        }
        try (DataDirectory directory = DataDirectory.open(archive, _ -> {}).orElseThrow()) {
            var goal = new RecoveryRequest.Snapshot(judge.output().toString(), 0);
            var report = (RecoveryReport) Recovery.run(
                    new RecoveryRequest(
                            directory.database().toString(),
                            List.of(),
                            directory.wal().toString(),
                            "",
                            goal),
                    _ -> {});

            assertThat(report.caveats()).isEmpty();
            assertThat(report.damage()).isEmpty();
            assertThat(report).returns(293L, RecoveryReport::keyCount).returns(12L, RecoveryReport::revision);
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"busy", "idle", "compacting"})
    void noReplacedBranchOrRootMakesAWrongResultExact(String name) throws Exception {
        RecordedMember member = RecordedMember.read(name);
        int[] pages = member.files().branchesAndRoots();
        List<String> wronglyExact = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        for (int page : pages) {
            for (int source : IntStream.of(pages).filter(other -> other != page).toArray()) {
                RecoveryReport report = judge.recover(member.files().withPageReplaced(page, source));
                Set<String> wrong = wrongKeys(member);
                if (!report.isPartial() && !wrong.isEmpty()) {
                    wronglyExact.add("page " + page + " replaced by " + source + ": " + wrong.size() + " wrong keys");
                }
                counts.merge(report.start().source() + " with " + wrong.size() + " wrong keys", 1, Integer::sum);
            }
        }
        System.out.println(name + ", " + pages.length + " pages: " + counts);
        assertThat(wronglyExact).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherCommitReplacesATreeThatHasLostItsOldKeys(boolean isWalTorn) throws Exception {
        RecordedMember member = RecordedMember.read("busy");
        MemberFiles files = member.files().withSubtree(true);

        RecoveryReport report = judge.recover(isWalTorn ? files.withTornTail(new Random(1)) : files);

        assertThat(report.start().source()).isEqualTo(Source.OTHER_META_PAGE);
        assertThat(report.isPartial()).isEqualTo(isWalTorn);
        assertThat(wrongKeys(member)).hasSizeLessThanOrEqualTo(isWalTorn ? 4 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void guardsRevealATreeThatBothCommitsHaveLost(boolean isWalTorn) throws Exception {
        RecordedMember member = RecordedMember.read("idle");
        List<Integer> path = member.files().pathToFirstLeaf();
        MemberFiles files = member.files().withPageReplaced(path.getFirst(), path.getLast());

        RecoveryReport report = judge.recover(isWalTorn ? files.withTornTail(new Random(1)) : files);

        assertThat(report.caveats()).contains(Caveat.SALVAGED);
        assertThat(RecordedMember.keysOf(judge.output()))
                .containsKeys(member.keys().keySet().toArray(String[]::new));
    }

    @Test
    void leafInPlaceOfItsBranchIsDamage() throws Exception {
        RecordedMember member = RecordedMember.read("idle");
        List<Integer> path = member.files().pathToFirstLeaf();

        RecoveryReport report = judge.recover(member.files().withPageReplaced(path.get(1), path.getLast()));

        assertThat(report.damage().getFirst().detail()).contains("fewer levels");
        assertThat(RecordedMember.keysOf(judge.output()))
                .containsKeys(member.keys().keySet().toArray(String[]::new));
    }

    @Test
    void guardOfACreateRevealsAKeyThatACompactedDatabaseLacks() throws Exception {
        RecordedMember member = RecordedMember.read("busy");
        judge.recover(member.files());
        byte[] database;
        try (SnapshotFile file = SnapshotFile.open(judge.output(), _ -> {})) {
            Map<String, Change> newest = new HashMap<>();
            file.forEachChange(
                    _ -> {}, change -> newest.put(change.kv().getKey().toStringUtf8(), change));
            newest.remove("/new");
            SnapshotInfo info = file.info();
            var compacted = new SnapshotInfo(
                    info.revision(),
                    info.revision(),
                    info.leases(),
                    info.auth(),
                    info.raftIndex(),
                    info.raftTerm(),
                    "");
            database = new SnapshotStream(
                            compacted,
                            newest.values().stream()
                                    .filter(change -> !change.isDeletion())
                                    .sorted(Comparator.comparingLong(Change::revision))
                                    .toList())
                    .readAllBytes();
        }

        RecoveryReport report =
                judge.recover(new MemberFiles(database, member.files().segments()));

        assertThat(report.damage().getFirst().detail()).contains("lacks the write");
        assertThat(report.doubts().keys())
                .extracting(key -> key.name().toStringUtf8())
                .contains("/new");
    }

    private Set<String> wrongKeys(RecordedMember member) throws Exception {
        Map<String, String> found = RecordedMember.keysOf(judge.output());
        Set<String> keys = new TreeSet<>(found.keySet());
        keys.addAll(member.keys().keySet());
        keys.removeIf(key -> Objects.equals(found.get(key), member.keys().get(key)));
        return keys;
    }
}
