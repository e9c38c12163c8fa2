package io.e3fx.launcher.recovery;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.e3fx.files.Folders;
import io.e3fx.launcher.recovery.RecoveryJudge.Outcome;
import io.e3fx.messages.AuthRoleAddRequest;
import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.Compare;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.Permission;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.snapshot.DataDirectory;
import io.e3fx.snapshot.recovery.RecoveryReport;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sequences that random requests rarely produce, in which a plain replay differs from real etcd. */
@Tag("long")
@Needs({ETCD, ETCDCTL})
class RecoveryTrapsIT {
    private static final String ROOT = EtcdUnderTest.ROOT;
    private static final Set<Outcome> EXACT = Set.of(Outcome.EXACT);

    @TempDir
    Path folder;

    private final EtcdHistory history = new EtcdHistory();
    private EtcdUnderTest etcd;
    private RandomRequests requests;

    @BeforeEach
    void start() throws Exception {
        etcd = new EtcdUnderTest(folder, 1, "--backend-batch-interval=1h");
        etcd.start(0);
        requests = new RandomRequests(new Random(1), etcd, history, true);
        etcd.read("KV/Put", put("k"));
    }

    @AfterEach
    void stop() {
        Optional.ofNullable(etcd).ifPresent(EtcdUnderTest::close);
    }

    @Test
    void deleteWithoutPermissionDuringNoSpace() throws Exception {
        requests.enableAuth();
        requests.setFull(true);
        etcd.send(
                RandomRequests.ALICE,
                "KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(text("k")));

        exactOrUncertain(kill().withoutDatabase());
    }

    @Test
    void anonymousNestedTransaction() throws Exception {
        requests.enableAuth();
        var nested = RequestOp.newBuilder().setRequestTxn(txn(put("n")));
        etcd.send(EtcdUnderTest.ANONYMOUS, "KV/Txn", TxnRequest.newBuilder().addSuccess(nested));

        exactOrUncertain(kill().withoutDatabase());
    }

    @Test
    void emptyRangeWithoutPermission() throws Exception {
        requests.enableAuth();
        var empty = Compare.newBuilder().setKey(text("z")).setRangeEnd(text("y"));
        assertThat(etcd.send(RandomRequests.ALICE, "KV/Txn", txn(put("a")).addCompare(empty)))
                .isFalse();

        exactOrUncertain(kill().withoutDatabase());
    }

    @Test
    void transactionWithAFutureRangeBeforeARestart() throws Exception {
        var range = RangeRequest.newBuilder().setKey(text("k")).setRevision(100);
        assertThat(etcd.send(
                        ROOT,
                        "KV/Txn",
                        txn(put("n")).addSuccess(RequestOp.newBuilder().setRequestRange(range))))
                .isFalse();
        etcd.kill(0);
        etcd.start(0);

        exactOrUncertain(kill().withoutDatabase());
    }

    @Test
    void putBeforeItsLeaseIsGranted() throws Exception {
        putAndThenGrant();

        exactOrUncertain(kill());
    }

    @Test
    void putBeforeItsLeaseIsGrantedAndARestart() throws Exception {
        putAndThenGrant();
        etcd.kill(0);
        etcd.start(0);

        exactOrUncertain(kill().withoutDatabase());
    }

    private void putAndThenGrant() throws Exception {
        assertThat(etcd.send(ROOT, "KV/Put", put("n").setLease(5))).isFalse();
        etcd.read("Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setID(5).setTTL(3600));
        // A snapshot commits the database.
        etcd.saveSnapshot("commit.db");
    }

    @Test
    void permissionGrantedAgainBesideOneWithTheSameKey() throws Exception {
        etcd.read("Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName("r"));
        grant("b", Permission.Type.READ);
        grant("c", Permission.Type.WRITE);
        grant("c", Permission.Type.READ);

        exactOrUncertain(kill().withoutDatabase());
    }

    private void grant(String end, Permission.Type type) throws Exception {
        var permission =
                Permission.newBuilder().setKey(text("a")).setRangeEnd(text(end)).setPermType(type);
        etcd.read(
                "Auth/RoleGrantPermission",
                AuthRoleGrantPermissionRequest.newBuilder().setName("r").setPerm(permission));
    }

    @Test
    void acceptsABaseAfterAFailedRepetitionOfAPut() throws Exception {
        var isAbsent = Compare.newBuilder().setKey(text("k")).setVersion(0);
        etcd.read("KV/Txn", txn(put("k")).addCompare(isAbsent));
        etcd.read("KV/Put", put("n"));
        Path base = etcd.saveSnapshot("base.db");

        judge(false).check("base", kill().withoutDatabase(), base, 0, EXACT);
    }

    @Test
    void recognizesATwinsDatabaseAndBase() throws Exception {
        etcd.read("KV/Txn", txn(put("twin")));
        etcd.read("KV/Put", put("same"));
        Path twin = etcd.saveSnapshot("twin.db");
        etcd.kill(0);
        etcd.discardDirectory();
        etcd.start(0);
        for (String key : List.of("own1", "own2", "same", "later")) {
            etcd.read("KV/Txn", txn(put(key)));
        }
        MemberFiles own = kill();

        RecoveryJudge judge = judge(false);
        // This looks the same as a database whose WAL was deleted, so neither file can be preferred as exact.
        assertThat(recover(new MemberFiles(Files.readAllBytes(twin), own.segments()))
                        .caveats())
                .contains(RecoveryReport.Caveat.UNCERTAIN_REPLAY);
        judge.check("base", own.withoutDatabase(), twin, 0, Set.of(Outcome.REFUSED));
    }

    @Test
    void baseThatNothingTiesToTheLogIsNotExact() throws Exception {
        Path first = etcd.saveSnapshot("first.db");
        etcd.read("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(text("k")));
        etcd.read("KV/Compact", CompactionRequest.newBuilder().setRevision(3).setPhysical(true));
        Path beforeRestore = etcd.saveSnapshot("second.db");
        etcd.kill(0);
        etcd.restore(first);
        for (int i = 0; i < 6; i++) {
            etcd.read("KV/Txn", txn(put("n" + i)));
        }

        judge(false)
                .check("base", kill().withoutDatabase(), beforeRestore, 0, Set.of(Outcome.PARTIAL, Outcome.REFUSED));
    }

    /** People delete the WAL to make etcd start. The new WAL then begins with entry 1, but not with an empty store. */
    @Test
    void keepsKeysFromBeforeTheWalWasDeleted() throws Exception {
        for (String key : List.of("old1", "old2", "old3")) {
            etcd.read("KV/Put", put(key));
        }
        etcd.saveSnapshot("commit.db");
        etcd.kill(0);
        Folders.delete(etcd.directory(0).resolve("member/wal"));
        etcd.start(0);
        for (int i = 0; i < 10; i++) {
            // etcd does not answer the entries whose index its database has already passed.
            etcd.send(
                    ROOT,
                    "KV/DeleteRange",
                    DeleteRangeRequest.newBuilder().setKey(text("none")),
                    Duration.ofMillis(100));
        }
        etcd.read("KV/Put", put("new"));
        etcd.saveSnapshot("commit.db");

        assertThat(recover(kill()).keyCount()).isEqualTo(5);
    }

    @Test
    void unsoundDatabaseStillShowsThatTheWalEndsEarly() throws Exception {
        MemberFiles earlier = kill();
        etcd.start(0);
        etcd.read("KV/Put", put("lost").setValue(text("x".repeat(9000))));
        etcd.saveSnapshot("commit.db");
        byte[] database = kill().database();
        // Makes the row of the first key malformed, by a length that exceeds it.
        String content = new String(database, ISO_8859_1).replace("\n\1k\20\2", "\n\177k\20\2");

        RecoveryReport report = recover(new MemberFiles(content.getBytes(ISO_8859_1), earlier.segments()));

        assertThat(report.start().source()).isEqualTo(RecoveryReport.Source.EMPTY_STORE);
        assertThat(report.caveats()).contains(RecoveryReport.Caveat.WAL_INCOMPLETE);
    }

    /** The restore's older meta page still has the former cluster's index, which is higher. */
    @Test
    void freshlyRestoredDatabaseIsExact() throws Exception {
        for (int i = 0; i < 10; i++) {
            etcd.read("KV/Put", put("n" + i));
        }
        Path snapshot = etcd.saveSnapshot("base.db");
        etcd.kill(0);
        etcd.restoreWithoutStart(snapshot);

        RecoveryReport report = recover(MemberFiles.read(etcd.directory(0)));

        assertThat(report.start().source()).isEqualTo(RecoveryReport.Source.DATABASE);
        assertThat(report.caveats()).isEmpty();
        assertThat(report.keyCount()).isEqualTo(11);
    }

    @Test
    void leafFromBeforeACompactionDoesNotReviveADeletedRange() throws Exception {
        for (int i = 10; i < 70; i++) {
            etcd.read("KV/Put", put("key" + i).setValue(text("x".repeat(200))));
        }
        byte[] earlier = Files.readAllBytes(etcd.saveSnapshot("earlier.db"));
        etcd.read(
                "KV/DeleteRange",
                DeleteRangeRequest.newBuilder().setKey(text("key13")).setRangeEnd(text("key15")));
        etcd.read("KV/Put", put("later"));
        history.observe(etcd, true, true);
        etcd.read("KV/Compact", CompactionRequest.newBuilder().setRevision(64).setPhysical(true));
        etcd.saveSnapshot("commit.db");

        RecoveryReport report = recover(kill().withEarlierLeaf(earlier, "key12"));

        assertThat(report.damage().getFirst().detail()).contains("lacks the write");
        assertThat(report.keyCount()).isEqualTo(60);
    }

    private RecoveryReport recover(MemberFiles files) throws Exception {
        Path copy = folder.resolve("copy");
        files.write(copy);
        try (DataDirectory directory = DataDirectory.open(copy, _ -> {}).orElseThrow()) {
            return new DeadMember(directory).recover(folder.resolve("out.db"), 0, _ -> {});
        }
    }

    private MemberFiles kill() throws Exception {
        history.observe(etcd, true, true);
        etcd.kill(0);
        return MemberFiles.read(etcd.directory(0));
    }

    private void exactOrUncertain(MemberFiles files) throws Exception {
        judge(true).check("recovery", files, EXACT);
    }

    private RecoveryJudge judge(boolean isAmbiguous) throws IOException {
        return new RecoveryJudge(folder, history, isAmbiguous, new EnumMap<>(Outcome.class));
    }

    private static TxnRequest.Builder txn(PutRequest.Builder put) {
        return TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }

    private static PutRequest.Builder put(String key) {
        return PutRequest.newBuilder().setKey(text(key)).setValue(text("v"));
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
