package io.e3fx.launcher.recovery;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.recovery.RecoveryJudge.Outcome;
import io.e3fx.messages.MoveLeaderRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.snapshot.recovery.RecoveryListing;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs random requests on real etcd, kills it, damages copies of its files, and compares each recovery with the states
 * that etcd has reported. {@code e3fx.recovery.seed} selects the first seed, and {@code e3fx.recovery.seeds} their number.
 * A seed fixes the requests and the damage, but not when etcd commits its database.
 *
 * <p>{@code -De3fx.recovery.mutations=40} adds mutated files to each seed.
 */
@Tag("long")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Needs({ETCD, ETCDCTL})
class RecoveryDifferentialIT {
    private static final Set<Outcome> EXACT = Set.of(Outcome.EXACT);
    private static final Set<Outcome> PARTIAL = Set.of(Outcome.PARTIAL);
    private static final Set<Outcome> REFUSED = Set.of(Outcome.REFUSED);
    private static final Set<Outcome> NOT_REFUSED = EnumSet.complementOf(EnumSet.copyOf(REFUSED));
    private static final Set<Outcome> NOT_EXACT = EnumSet.complementOf(EnumSet.copyOf(EXACT));
    private static final Set<Outcome> ANY = EnumSet.allOf(Outcome.class);
    private static final int MUTATIONS = Integer.getInteger("e3fx.recovery.mutations", 4);
    private static final Map<Outcome, Integer> COUNTS = new EnumMap<>(Outcome.class);

    private enum Situation {
        WHOLE_LOG,
        RESTORED,
        PURGED,
        THREE_MEMBERS,
        /** The log has requests whose outcome depends on the release, the member or its restarts. */
        AMBIGUOUS;

        /** The first five seeds cover all situations. Later, the expensive ones are rarer. */
        static Situation of(long seed) {
            int place = Math.floorMod(seed - 1, 11);
            return place < 5
                    ? values()[place]
                    : List.of(WHOLE_LOG, RESTORED, AMBIGUOUS).get(place % 3);
        }
    }

    @TempDir
    Path folder;

    private final EtcdHistory history = new EtcdHistory();
    private long seed;
    private Situation situation;
    private Random random;
    private EtcdUnderTest etcd;
    private RecoveryJudge judge;

    static LongStream seeds() {
        long first = Long.getLong("e3fx.recovery.seed", 1);
        return LongStream.range(first, first + Long.getLong("e3fx.recovery.seeds", 5));
    }

    @AfterAll
    static void printCounts() {
        System.out.println("Recoveries: " + COUNTS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void everyOutcomeIsExactPartialOrRefused(long selected) throws Exception {
        seed = selected;
        situation = Situation.of(seed);
        random = new Random(new Random(seed).nextLong());
        judge = new RecoveryJudge(folder, history, situation == Situation.AMBIGUOUS, COUNTS);
        String commitInterval = List.of("5ms", "100ms", "1h").get(random.nextInt(3));
        try (var started = new EtcdUnderTest(
                folder,
                situation == Situation.THREE_MEMBERS ? 3 : 1,
                "--backend-batch-interval=" + commitInterval,
                "--snapshot-count=" + (random.nextBoolean() ? 40 : 100_000))) {
            etcd = started;
            if (situation == Situation.THREE_MEMBERS) {
                checkThreeMembers();
            } else {
                checkOneMember();
            }
            System.out.println("Seed " + seed + ": " + situation + ", " + history.revision() + " revisions");
        }
    }

    private void checkOneMember() throws Exception {
        boolean isTwin = situation != Situation.WHOLE_LOG || seed % 2 == 0;
        Path foreign = situation == Situation.RESTORED ? null : backUpAnotherCluster(isTwin);
        etcd.start(0);
        var requests = new RandomRequests(random, etcd, history, situation == Situation.AMBIGUOUS);
        requests.write();
        Path early = etcd.saveSnapshot("early.db");
        if (situation == Situation.PURGED) {
            requests.fillSegment();
        }
        requests.run(20);
        if (seed % 3 != 0) {
            requests.enableAuth();
        }
        requests.run(random.nextInt(20, 160));
        if (situation == Situation.RESTORED) {
            requests.write();
            foreign = etcd.saveSnapshot("before-restore.db");
            etcd.kill(0);
            etcd.restore(foreign);
            requests.run(10);
        }
        requests.write();
        Path base = etcd.saveSnapshot("base.db");
        long baseRevision = history.revision();
        finish(requests);
        MemberFiles files = MemberFiles.read(etcd.directory(0));
        if (situation == Situation.PURGED) {
            files = purge(files, early);
        }
        checkDatabaseDamage(files);
        checkWalDamage(files);
        checkBases(files, base, baseRevision, foreign);
        checkRevisions(files);
        checkMutations(files);
        if (seed % 11 == 1) {
            checkRealRestore(files);
        }
    }

    /** A twin has the same flags, and so the same IDs. */
    private Path backUpAnotherCluster(boolean isTwin) throws Exception {
        etcd.setClusterToken(isTwin ? "etcd-cluster" : "other");
        etcd.start(0);
        var requests = new RandomRequests(random, etcd, new EtcdHistory(), false);
        requests.run(situation == Situation.PURGED ? 90 : 15);
        requests.write();
        Path backup = etcd.saveSnapshot("foreign.db");
        etcd.kill(0);
        etcd.discardDirectory();
        etcd.setClusterToken("etcd-cluster");
        return backup;
    }

    private void finish(RandomRequests requests) throws Exception {
        requests.run(25);
        if (seed % 4 == 1) {
            requests.expireLease();
        }
        if (seed % 4 == 2) {
            // Without this write, etcd 3.4 would run the preceding failed requests again.
            requests.write();
            etcd.kill(0);
            etcd.start(0);
        }
        requests.run(15);
        requests.setFull(true);
        requests.run(6);
        requests.setFull(false);
        requests.run(random.nextInt(20));
        history.observe(etcd, true, true);
        etcd.kill(0);
    }

    private MemberFiles purge(MemberFiles files, Path early) throws Exception {
        assertThat(files.segments()).hasSize(2);
        judge.check("two segments", files.withoutDatabase(), EXACT);
        judge.check("last segment lost", files.withoutDatabase().withoutLastSegment(), PARTIAL);
        MemberFiles purged = files.withoutFirstSegment();
        judge.check("base before the log", purged.withoutDatabase(), early, 0, PARTIAL);
        return purged;
    }

    private boolean hasWholeLog() {
        return situation != Situation.RESTORED && situation != Situation.PURGED;
    }

    private void checkDatabaseDamage(MemberFiles files) throws Exception {
        var withoutDatabase = hasWholeLog() ? EXACT : REFUSED;
        var withSomePages = hasWholeLog() ? EXACT : ANY;
        judge.check("no damage", files, EXACT)
                .ifPresent(report -> assertThat(report.damage()).isEmpty());
        judge.check("database removed", files.withoutDatabase(), withoutDatabase);
        judge.check("database zeroed", files.withZeroedDatabase(), withoutDatabase);
        judge.check("database truncated", files.withTruncatedDatabase(random), withSomePages);
        judge.check("older meta page", files.withoutMetaPage(false, random), EXACT);
        judge.check("newer meta page", files.withoutMetaPage(true, random), withSomePages);
        judge.check("root page", files.withoutRootPage(random), withSomePages);
        judge.check("tree page", files.withoutTreePage(random), withSomePages);
    }

    private void checkWalDamage(MemberFiles files) throws Exception {
        judge.check("no WAL", files.withoutWal(), PARTIAL);
        judge.check("torn tail", files.withTornTail(random), PARTIAL);
        judge.check(
                "torn tail, no database",
                files.withTornTail(random).withoutDatabase(),
                hasWholeLog() ? PARTIAL : REFUSED);
        judge.check("flipped byte", files.withFlippedWalByte(random), NOT_REFUSED);
        judge.check(
                "flipped byte, no database",
                files.withFlippedWalByte(random).withoutDatabase(),
                hasWholeLog() ? ANY : REFUSED);
    }

    private void checkBases(MemberFiles files, Path base, long baseRevision, Path foreign) throws Exception {
        MemberFiles log = files.withoutDatabase();
        judge.check("base", log, base, 0, EXACT);
        judge.check("base and revision", log, base, random.nextLong(baseRevision, history.revision() + 1), EXACT);
        judge.check("base of another cluster", log, foreign, 0, hasWholeLog() ? REFUSED : NOT_EXACT);
    }

    private void checkRevisions(MemberFiles files) throws Exception {
        List<RecoveryListing.Revisions> reach = judge.list(files).reach();
        long revision = random.nextLong(1, history.revision() + 1);
        boolean isListed = reach.stream().anyMatch(range -> range.first() <= revision && revision <= range.last());
        judge.check(
                "revision " + revision, files, "", revision, hasWholeLog() ? EXACT : isListed ? NOT_REFUSED : REFUSED);
        if (situation != Situation.AMBIGUOUS) {
            assertThat(reach.getLast().last()).isEqualTo(history.revision());
            judge.check("last revision", files, "", history.revision(), EXACT);
            judge.check("future revision", files, "", history.revision() + 1, REFUSED);
        }
    }

    private void checkMutations(MemberFiles files) throws Exception {
        for (int i = 0; i < MUTATIONS; i++) {
            judge.check("WAL mutation " + i, files.withMutatedWal(random), NOT_REFUSED);
            MemberFiles mutated = files.withMutatedDatabase(random);
            long revision = random.nextBoolean() ? 0 : random.nextLong(1, history.revision() + 1);
            // A whole log would replace the database, and so hide how its content is handled.
            judge.checkSurvives(hasWholeLog() ? mutated.withoutWal() : mutated, revision);
        }
    }

    private void checkRealRestore(MemberFiles files) throws Exception {
        judge.checkProcessSurvives(files.withMutatedDatabase(random).withMutatedWal(random));
        judge.check("restore", files.withoutDatabase(), EXACT);
        etcd.restore(judge.output());
        EtcdHistory restored = new EtcdHistory();
        restored.observe(etcd, true, true);
        assertThat(restored.revision()).isEqualTo(history.revision());
        assertThat(restored.keys()).isEqualTo(history.keys());
        assertThat(restored.leasesAndAccounts()).isEqualTo(history.leasesAndAccounts());
        assertThat(etcd.token(RandomRequests.ALICE).isEmpty())
                .isEqualTo(etcd.token(EtcdUnderTest.ROOT).isEmpty());
    }

    private void checkThreeMembers() throws Exception {
        etcd.start(0, 1, 2);
        var requests = new RandomRequests(random, etcd, history, false);
        requests.run(20);
        requests.enableAuth();
        for (int round = 0; round < 2; round++) {
            int next = (etcd.selectLeader() + 1) % 3;
            etcd.select(next);
            var transfer = MoveLeaderRequest.newBuilder()
                    .setTargetID(etcd.status().getHeader().getMemberId());
            etcd.selectLeader();
            etcd.send(EtcdUnderTest.ROOT, "Maintenance/MoveLeader", transfer);
            etcd.select(random.nextInt(3));
            requests.run(15);
        }
        int formerLeader = replaceUncommittedEntry(requests);
        requests.run(15);
        requests.write();
        etcd.kill(0, 1, 2);
        for (int member = 0; member < 3; member++) {
            MemberFiles files = MemberFiles.read(etcd.directory(member));
            for (MemberFiles damaged : List.of(files, files.withoutDatabase())) {
                RecoveryReport report =
                        judge.check("member " + member, damaged, PARTIAL).orElseThrow();
                assertThat(report.caveats())
                        .contains(Caveat.OTHER_MEMBERS)
                        .isSubsetOf(Caveat.OTHER_MEMBERS, Caveat.UNKNOWN_COMMIT);
                if (member == formerLeader) {
                    history.assertFinal(history.assertKeys(judge.output()));
                }
            }
        }
        MemberFiles files = MemberFiles.read(etcd.directory(formerLeader));
        judge.check("revision", files.withoutDatabase(), "", random.nextLong(1, history.revision() / 2), EXACT);
    }

    /** Lets the leader log a put that is never committed, and rejoin under a new leader. It stays selected. */
    private int replaceUncommittedEntry(RandomRequests requests) throws Exception {
        requests.write();
        int leader = etcd.selectLeader();
        int[] others = {(leader + 1) % 3, (leader + 2) % 3};
        for (int other : others) {
            // Otherwise the leader might be the only member that knows the write to be committed.
            etcd.select(other);
            history.observe(etcd, false, false);
        }
        etcd.select(leader);
        etcd.kill(others);
        var lost = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("uncommitted"));
        assertThat(etcd.send(EtcdUnderTest.ROOT, "KV/Put", lost, Duration.ofMillis(300)))
                .isFalse();
        etcd.kill(leader);
        RecoveryReport report = judge.recover(MemberFiles.read(etcd.directory(leader)));
        assertThat(report.certainRevision()).isLessThanOrEqualTo(history.revision());
        assertThat(report.revision() - report.certainRevision()).isLessThanOrEqualTo(report.unknownCommitCount());
        etcd.start(others);
        requests.run(10);
        // A restart right after failed writes would make the replay uncertain.
        requests.write();
        etcd.start(leader);
        return leader;
    }
}
