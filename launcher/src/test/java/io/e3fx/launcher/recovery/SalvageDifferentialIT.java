package io.e3fx.launcher.recovery;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Damages copies of a real member whose WAL no longer has its first segment, and compares each result with etcd's keys,
 * also if it is partial. The seeds are selected as for {@link RecoveryDifferentialIT}.
 *
 * <p>For each kind of damage, it counts the results that are exact, that are wrongly called exact, and that have 99%
 * of the keys. With {@code -De3fx.recovery.restoresAll=true}, etcd restores every result, and otherwise one for each
 * seed.
 */
@Tag("long")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Needs({ETCD, ETCDCTL})
class SalvageDifferentialIT {
    private static final int TRIALS = 4;
    private static final List<Trial> ALL = new ArrayList<>();

    /** The errors of one result. {@code unnamed} counts the outdated and revived keys that the report does not name. */
    private record Trial(
            String kind, boolean isExact, long keys, long missing, long outdated, long revived, long unnamed) {
        long errors() {
            return missing + outdated + revived;
        }

        boolean has99Percent() {
            return 100 * (missing + outdated) <= keys;
        }
    }

    @TempDir
    Path folder;

    private EtcdUnderTest etcd;
    private RecoveryJudge judge;
    private Map<String, ByteString> wanted;
    private Set<String> inWal;

    static LongStream seeds() {
        long first = Long.getLong("e3fx.recovery.seed", 1);
        return LongStream.range(first, first + Long.getLong("e3fx.recovery.seeds", 3));
    }

    @AfterAll
    static void mostResultsHaveNearlyAllKeys() {
        System.out.println(
                "| damage | cases | exact | wrongly exact | with 99% | missing | outdated | revived | not named |");
        ALL.stream()
                .collect(Collectors.groupingBy(Trial::kind, LinkedHashMap::new, Collectors.toList()))
                .forEach((kind, trials) -> System.out.printf(
                        "| %s | %d | %d | %d | %d | %d | %d | %d | %d |%n",
                        kind,
                        trials.size(),
                        trials.stream().filter(Trial::isExact).count(),
                        trials.stream()
                                .filter(trial -> trial.isExact() && trial.errors() > 0)
                                .count(),
                        trials.stream().filter(Trial::has99Percent).count(),
                        trials.stream().mapToLong(Trial::missing).sum(),
                        trials.stream().mapToLong(Trial::outdated).sum(),
                        trials.stream().mapToLong(Trial::revived).sum(),
                        trials.stream().mapToLong(Trial::unnamed).sum()));
        List<Trial> fewPages =
                ALL.stream().filter(trial -> trial.kind().contains("page")).toList();
        assertThat(fewPages).filteredOn(Trial::has99Percent).hasSizeGreaterThanOrEqualTo(fewPages.size() * 9 / 10);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void salvagesAnOldMember(long seed) throws Exception {
        Random random = new Random(new Random(seed).nextLong());
        judge = new RecoveryJudge(folder, new EtcdHistory(), false, new HashMap<>());
        try (var started = new EtcdUnderTest(
                folder, 1, "--snapshot-count=50", "--quota-backend-bytes=100000000", "--backend-batch-interval=1h")) {
            etcd = started;
            etcd.start(0);
            GuardedWorkload workload = new GuardedWorkload(etcd, random);
            workload.create(1200);
            workload.run(150);
            Path base = etcd.saveSnapshot("base.db");
            workload.compact(20);
            new RandomRequests(random, etcd, new EtcdHistory(), false).fillSegment();
            workload.takeWritten();
            workload.run(80);
            long beforeDelete = workload.revision();
            Map<String, ByteString> then = workload.values();
            for (int i = 100; i < 140; i++) {
                workload.delete("/things/" + i);
            }
            workload.run(60);
            byte[] older = workload.commit();
            workload.compact(random.nextInt(20));
            byte[] previous = older;
            for (int commit = 0; commit < 12; commit++) {
                previous = workload.commit();
                workload.run(random.nextInt(8));
                workload.put("/beats/0");
            }
            workload.commit();
            workload.run(random.nextInt(6));
            wanted = workload.values();
            inWal = workload.takeWritten();
            etcd.kill(0);
            MemberFiles files = MemberFiles.read(etcd.directory(0)).withoutFirstSegment();

            assertThat(check("none", judge.recover(files)))
                    .returns(true, Trial::isExact)
                    .returns(0L, Trial::errors);
            for (int i = 0; i < TRIALS; i++) {
                check("1 to 3 pages of the last commit lost", judge.recover(files.withPagesOf(previous, random)));
                check("1 to 3 pages from before a compaction", judge.recover(files.withPagesOf(older, random)));
                check("1 to 3 pages zeroed", judge.recover(files.withPagesOf(new byte[0], random)));
            }
            checkLostRoots(files, base);
            etcd.restore(judge.output());
            assertThat(workload.values()).isEqualTo(recovered());
            etcd.kill(0);
            checkCompacted(files, beforeDelete, then);
        }
    }

    private void checkLostRoots(MemberFiles files, Path base) throws Exception {
        assertThat(check("both meta pages", judge.recover(files.withoutMetaPages()))
                        .errors())
                .isZero();
        check("the top branch replaced", judge.recover(files.withSubtree(false)));
        check("the top branch replaced", judge.recover(files.withSubtree(true)));
        files.withEmptyRoot().write(etcd.directory(0));
        etcd.failToStart();
        etcd.failToStart();
        check("the root page, and two failed starts", judge.recover(MemberFiles.read(etcd.directory(0))));
        Trial alone = check("the last tenth cut off", judge.recover(files.withoutLastTenth()));
        Trial withBase = check("the same, with an old base", judge.recover(files.withoutLastTenth(), base, 0));
        assertThat(withBase.missing()).isLessThanOrEqualTo(alone.missing());
    }

    private void checkCompacted(MemberFiles files, long revision, Map<String, ByteString> then) throws Exception {
        assertThat(judge.list(files).deletions().getFirst().count()).isGreaterThanOrEqualTo(30);
        wanted = then;
        RecoveryReport report = judge.recover(files, "", revision);
        assertThat(report.caveats()).contains(Caveat.COMPACTED);
        check("none, but a compacted revision", report);
        Set<String> accounted = new HashSet<>(recovered().keySet());
        report.doubts().keys().forEach(key -> accounted.add(key.name().toStringUtf8()));
        assertThat(IntStream.range(100, 140).mapToObj(i -> "/things/" + i).filter(then::containsKey))
                .isSubsetOf(accounted);
    }

    private Trial check(String kind, RecoveryReport report) throws Exception {
        Map<String, ByteString> found = recovered();
        Set<String> named = report.doubts().keys().stream()
                .map(key -> key.name().toStringUtf8())
                .collect(Collectors.toSet());
        List<String> missing =
                wanted.keySet().stream().filter(key -> !found.containsKey(key)).toList();
        List<String> wrong = found.keySet().stream()
                .filter(key -> !found.get(key).equals(wanted.get(key)))
                .toList();
        if (!report.isPartial()) {
            assertThat(Stream.concat(missing.stream(), wrong.stream()))
                    .as("%s: %s", kind, report)
                    .noneMatch(inWal::contains);
        }
        if (Boolean.getBoolean("e3fx.recovery.restoresAll")) {
            etcd.restoreWithoutStart(judge.output());
        }
        long outdated = wrong.stream().filter(wanted::containsKey).count();
        ALL.add(new Trial(
                kind,
                !report.isPartial(),
                wanted.size(),
                missing.size(),
                outdated,
                wrong.size() - outdated,
                wrong.stream().filter(key -> !named.contains(key)).count()));
        return ALL.getLast();
    }

    private Map<String, ByteString> recovered() throws Exception {
        Map<String, ByteString> values = new HashMap<>();
        try (SnapshotFile file = SnapshotFile.open(judge.output(), _ -> {})) {
            file.forEachChange(
                    _ -> {},
                    change -> values.compute(
                            change.kv().getKey().toStringUtf8(),
                            (_, _) -> change.isDeletion() ? null : change.kv().getValue()));
        }
        return values;
    }
}
