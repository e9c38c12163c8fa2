package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.history.Deletion;
import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.plan.OnExisting;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.Plan.Kind;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskLabel.Activity;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.UndoRejection;
import io.e3fx.keyspace.tree.PlanRows;
import io.e3fx.keyspace.tree.Transfer;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.testkit.Writes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tasks and undo on a v3 member, with leases, lost responses and a concurrent client. */
@Timeout(120)
abstract class V3WritesScenarios {

    private static final OperationLimits LIMITS = OperationLimits.defaults();
    static final Job.Monitor MONITOR = new Job.Monitor() {
        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void progress(int doneCount, int totalCount) {}
    };

    private final AtomicInteger requestCount = new AtomicInteger();
    private Session session;
    private V3Client other;
    private Scheduler clock;
    JournaledKeys keys;

    /**
     * Drops the first response that arrives once {@code isApplied} is true, and runs {@code concurrently} at that
     * moment.
     *
     * @return a flag that is set when the response is dropped
     */
    abstract AtomicBoolean loseResponseWhen(BooleanSupplier isApplied, Runnable concurrently);

    /** Opens the session and deletes all keys. {@code otherClient} must bypass the injected faults. */
    void connect(ConnectionSettings access, V3Client otherClient) {
        clock = access.environment().scheduler();
        session = session(access);
        other = otherClient;
        keys = journaled(session);
        ByteString all = ByteString.copyFrom(new byte[1]);
        call(V3Method.DELETE_RANGE, DeleteRangeRequest.newBuilder().setKey(all).setRangeEnd(all));
    }

    @AfterEach
    void disconnect() {
        session.close();
        other.close();
    }

    @Test
    void lostResponseDoesNotRevokeNewLease() {
        AtomicBoolean wasLost = loseResponseWhen(() -> value("/a").equals("v"), () -> {});
        WriteOutcome result = task(Activity.WRITE).create(Key.of("/a"), Bytes.of("v"), new Ttl.Seconds(600));
        assertThat(wasLost).isTrue();
        assertThat(result).isInstanceOf(WriteOutcome.Applied.class);
        assertThat(value("/a")).isEqualTo("v");
    }

    @Test
    void directoryDeleteReportsNumberOfDeletedKeys() throws Exception {
        List.of("/d", "/d/a", "/d/sub/b", "/d0").forEach(key -> put(key, "v"));
        assertThat(deletion("/d").run(MONITOR).applied()).isEqualTo(KeyTally.of(KeyTally.Effect.DELETE, 3));
    }

    @Test
    void rejectedWriteRevokesNewLease() throws Exception {
        put("/a", "v");
        List<Long> before = other.leases().ids();
        assertThat(keys.create(Key.of("/a"), Bytes.of("v"), new Ttl.Seconds(600)))
                .isInstanceOf(WriteOutcome.Conflict.class);
        assertThat(other.leases().ids()).isSubsetOf(before);
    }

    @Test
    void moveUndoAndRedoKeepLeaseDespiteLostResponse() throws Exception {
        long lease = putLeased("/a");
        AtomicBoolean wasLost = loseResponseWhen(() -> value("/b").equals("v"), () -> {});
        assertThat(run(plan(Kind.MOVE, "/a", "/b")).isAllDone()).isTrue();
        assertThat(wasLost).isTrue();
        assertThat(keysOf(lease)).containsExactly("/b");
        assertThat(take(Direction.UNDO).isAllDone()).isTrue();
        assertThat(keysOf(lease)).containsExactly("/a");
        assertThat(take(Direction.REDO).isAllDone()).isTrue();
        assertThat(keysOf(lease)).containsExactly("/b");
    }

    @Test
    void copiedKeySharesLeaseWithOriginal() throws Exception {
        long lease = putLeased("/a");
        run(plan(Kind.COPY, "/a", "/b"));
        assertThat(keysOf(lease)).containsExactly("/a", "/b");
    }

    @Test
    void undoOfEditOrTtlChangeKeepsLease() throws Exception {
        long lease = putLeased("/a");
        for (Ttl ttl : List.of(new Ttl.Unchanged(Optional.empty()), new Ttl.Seconds(600), Ttl.NONE)) {
            keys.save(Key.of("/a"), Bytes.of("edited"), ttl, read("/a").modRevision());
            assertThat(take(Direction.UNDO).isAllDone()).isTrue();
            assertThat(value("/a")).isEqualTo("v");
            assertThat(keysOf(lease)).as("after %s", ttl).containsExactly("/a");
        }
    }

    @Test
    void undoDoesNotRestoreAKeyWhoseLeaseIsGone() throws Exception {
        long lease = putLeased("/a");
        keys.write(Write.delete(Key.of("/a")));
        other.leases().revoke(lease);
        assertThat(take(Direction.UNDO).failures())
                .containsExactly(new TaskFailure.Impossible(Key.of("/a"), UndoRejection.EXPIRED));
        assertThat(value("/a")).isEmpty();
    }

    @Test
    void undoOfAMoveKeepsTheTargetIfTheSourceCannotBeRestored() throws Exception {
        put("/a", "only copy");
        run(plan(Kind.MOVE, "/a", "/b"));
        put("/a", "theirs");
        assertThat(take(Direction.UNDO).failures()).extracting(TaskFailure::key).containsExactly(Key.of("/a"));
        assertThat(value("/b")).isEqualTo("only copy");
    }

    @Test
    void copyFromAnotherClusterGrantsOneLeasePerSourceLease() throws Exception {
        putLeased("/a/1", "/a/2", "/a/3");
        putLeased("/a/4");
        assertThat(run(plan(Kind.IMPORT, "/a", "/b")).isAllDone()).isTrue();
        assertThat(Writes.leaseOf(other, "/b/1").keys())
                .containsExactly(Key.of("/b/1"), Key.of("/b/2"), Key.of("/b/3"));
        assertThat(Writes.leaseOf(other, "/b/4").keys()).containsExactly(Key.of("/b/4"));
        assertThat(plan(Kind.IMPORT, "/a/4", "/c").canSkipPreview())
                .as("skips the preview")
                .isFalse();
    }

    @Test
    void unguardedDirectoryDeleteIsNotSentTwice() {
        put("/d/old", "v");
        loseResponseWhen(() -> value("/d/old").isEmpty(), () -> put("/d/new", "v"));
        assertThat(task(Activity.DELETE).write(TreePath.of("/d").deleteAll())).isInstanceOf(WriteOutcome.Applied.class);
        assertThat(value("/d/new")).isEqualTo("v");
    }

    @Test
    void directoryDeleteWithLostResponseKeepsNewerKeysAndIsUndoable() throws Exception {
        long lease = putLeased("/d/old");
        PlanRun previewed = deletion("/d");
        loseResponseWhen(() -> value("/d/old").isEmpty(), () -> put("/d/new", "v"));
        assertThat(previewed.run(MONITOR).isAllDone()).isTrue();
        assertThat(value("/d/new")).isEqualTo("v");
        assertThat(take(Direction.UNDO).isAllDone()).isTrue();
        assertThat(keysOf(lease)).containsExactly("/d/old");
    }

    @Test
    void directoryDeleteKeepsKeysWrittenAfterPreview() throws Exception {
        long lease = putLeased("/d", "/d/1", "/d/sub/2", "/d/modified");
        PlanRun previewed = deletion("/d");
        put("/d/modified", "theirs");
        put("/d/sub/new", "theirs");
        TaskReport report = previewed.run(MONITOR);
        assertThat(report.doneCount()).isEqualTo(3);
        assertThat(report.totalCount()).isEqualTo(5);
        assertThat(report.failures())
                .extracting(TaskFailure::key)
                .containsExactlyInAnyOrder(Key.of("/d/modified"), Key.of("/d/sub/new"))
                .allMatch(key -> value(key.toString()).equals("theirs"));
        assertThat(keysOf(lease)).isEmpty();
    }

    @Test
    void reattachesRestoredKeyToSurvivingLease() throws Exception {
        long alive = putLeased("/restored/alive");
        other.leases().revoke(putLeased("/restored/revoked"));
        Writes.applied(other, Write.delete(Key.of("/restored/alive")));
        var deleted = session.past().orElseThrow().deleted(TreePath.of("/restored"), 10_000);
        List<KeyEntry> nodes = new ArrayList<>();
        for (Deletion deletion : deleted.deletions()) {
            KeyAccess before = session.pastRevisions().orElseThrow().keysAt(deletion.revision() - 1);
            List<TreePath> names = List.of(deletion.keys().getFirst().key());
            nodes.addAll(before.readAll(names.stream().map(TreePath::key).toList()));
        }

        assertThat(run(restoring(nodes)).isAllDone()).isTrue();
        assertThat(keysOf(alive)).containsExactly("/restored/alive");
        assertThat(read("/restored/revoked").expires()).isFalse();
    }

    @Test
    void undoesAndRedoesDirectoryMove() throws Exception {
        put("/a/one", "1");
        put("/a/sub/two", "2");
        assertThat(run(plan(Kind.MOVE, "/a", "/b")).failures()).isEmpty();
        assertThat(keys.isUndoable(
                        keys.journalHolder().journal().entries().getLast().number()))
                .isTrue();

        assertThat(take(Direction.UNDO).failures()).isEmpty();
        assertThat(value("/a/sub/two")).isEqualTo("2");
        assertThat(keys.findInTree(TreePath.of("/b"))).isEmpty();

        assertThat(take(Direction.REDO).failures()).isEmpty();
        assertThat(value("/b/sub/two")).isEqualTo("2");
        assertThat(keys.findInTree(TreePath.of("/a"))).isEmpty();
    }

    @Test
    void planCountsKeysThatWouldLoseTheirLease() throws Exception {
        putLeased("/a/shared", "/b/shared", "/b/detached");
        put("/a/detached", "new");
        keys.save(
                Key.of("/a/shared"),
                Bytes.of("new"),
                new Ttl.Unchanged(Optional.empty()),
                read("/a/shared").modRevision());
        assertThat(plan(Kind.COPY, "/a", "/b").detachedCount()).isEqualTo(1);
        assertThat(plan(Kind.IMPORT, "/a", "/b").detachedCount()).isEqualTo(2);
        assertThat(plan(Kind.MOVE, "/a", "/b").rowsNeedingConsent().stream()).containsExactly(0);
        assertThat(plan(Kind.IMPORT, "/a", "/b").rowsNeedingConsent().stream()).containsExactly(0, 1);
    }

    @Test
    void directoryMoveAndItsUndoAreAtomicAndCountOnlyKeys() throws Exception {
        for (String key : List.of("/a", "/a/1", "/a/x/2", "/a/x/y/3")) {
            put(key, "v");
        }
        long before = revision();

        assertAllDone(run(plan(Kind.MOVE, "/a", "/b")), 4);
        assertThat(revision()).isEqualTo(before + 1);
        assertAllDone(take(Direction.UNDO), 4);
        assertThat(revision()).isEqualTo(before + 2);
        assertThat(value("/a")).isEqualTo("v");
    }

    @Test
    void overlappingMoveLosesNoValues() throws Exception {
        put("/a/b/k", "upper");
        put("/a/b/b/k", "lower");

        Plan plan = plan(Kind.MOVE, "/a/b", "/a");
        assertAllDone(
                new PlanRun(
                                TreePlanner.destination(task(Activity.MOVE)),
                                plan.with(OnExisting.OVERWRITE),
                                LIMITS,
                                clock)
                        .run(MONITOR),
                2);
        assertThat(List.of(value("/a/k"), value("/a/b/k"))).containsExactly("upper", "lower");

        assertAllDone(take(Direction.UNDO), 2);
        assertThat(List.of(value("/a/b/k"), value("/a/b/b/k"))).containsExactly("upper", "lower");
    }

    @Test
    void movesDirectoryMarkersLikeOtherKeys() throws Exception {
        put("/a", "etcdv3_dir_$2H#%gRe3*t");
        put("/a/empty", "etcdv3_dir_$2H#%gRe3*t");
        put("/a/k", "v");

        assertAllDone(run(plan(Kind.MOVE, "/a", "/b")), 3);

        assertThat(keys.findInTree(TreePath.of("/a"))).isEmpty();
        assertThat(read("/b/empty")).isInstanceOf(DirectoryNode.class);
        assertAllDone(take(Direction.UNDO), 3);
        assertThat(read("/a/empty")).isInstanceOf(DirectoryNode.class);
    }

    @Test
    void movesKeysWhoseNamesAreAlsoPrefixes() throws Exception {
        put("/a", "v");
        put("/d/k", "below");

        assertAllDone(run(plan(Kind.MOVE, "/a", "/a/b")), 1);
        TaskReport report = run(plan(Kind.MOVE, "/a/b", "/d"));

        assertThat(report.applied().doneText(Texts.load())).isEqualTo("Moved 1 key");
        assertThat(List.of(value("/d"), value("/d/k"), value("/a/b"))).containsExactly("v", "below", "");
    }

    @Test
    void skipsSecondKeyIfTwoKeysHaveSameDestination() throws Exception {
        put("/k", "with a slash");
        put("k", "without");

        Plan plan = plan(Kind.IMPORT, "/", "/copy");

        assertThat(run(plan).failures())
                .containsExactly(new TaskFailure.Blocked(
                        Key.of("/copy/k"), TaskFailure.Blocked.Reason.DUPLICATE, Key.of("/copy/k")));
        assertThat(value("/copy/k")).isEqualTo("with a slash");
    }

    @Test
    void saveWithLostResponseIsReportedAsAppliedEvenIfOverwritten() throws Exception {
        put("/a", "old");
        long shown = read("/a").modRevision();
        loseResponseWhen(() -> value("/a").equals("mine"), () -> put("/a", "theirs"));

        assertThat(keys.save(Key.of("/a"), Bytes.of("mine"), Ttl.NONE, shown))
                .isInstanceOfSatisfying(
                        WriteOutcome.Applied.class,
                        done -> assertThat(done.event().prevNode().flatMap(Stored::value))
                                .contains(Bytes.of("old")));
        assertThat(value("/a")).isEqualTo("theirs");
    }

    @Test
    void createWithLostResponseIsNotRepeatedIfKeyWasDeletedSince() {
        loseResponseWhen(() -> value("/a").equals("v"), () -> delete("/a"));

        assertThat(keys.create(Key.of("/a"), Bytes.of("v"), Ttl.NONE)).isInstanceOf(WriteOutcome.Applied.class);
        assertThat(value("/a")).isEmpty();
    }

    @Test
    void undoesRawRequests() throws Exception {
        long lease = putLeased("/a", "/d/1", "/d/2");

        assertThat(send("put", "{'key':'L2E=','value':'eA=='}")).doesNotContain("prev_kv");
        send("deleterange", "{'key':'L2Qv','range_end':'L2Qw'}");
        send(
                "txn",
                "{'compare':[{'key':'L2E=','target':'VALUE','value':'eA=='}],'success':["
                        + "{'request_put':{'key':'L2I=','value':'eA=='}},{'request_delete_range':{'key':'L2E='}}],"
                        + "'failure':[{'request_put':{'key':'L2M=','value':'eA=='}}]}");
        send("deleterange", "{'key':'L2M='}");

        List<JournalEntry> entries = keys.journalHolder().journal().entries();
        assertThat(entries).extracting(entry -> entry.items().size()).containsExactly(1, 2, 2);
        for (JournalEntry entry : entries.reversed()) {
            assertThat(new UndoRun(keys, entry, Direction.UNDO).run(MONITOR).failures())
                    .isEmpty();
        }
        assertThat(keysOf(lease)).containsExactly("/a", "/d/1", "/d/2");
        assertThat(List.of(value("/a"), value("/b"))).containsExactly("v", "");
    }

    @Test
    void cannotUndoRawDeleteRequestThatExceedsJournalLimit() throws Exception {
        JournalLimits limits = new JournalLimits(10, 1000, new ReadBounds(2, 1000));
        keys = new JournaledKeys(
                        session.keys(),
                        new JournalHolder(limits, LogFile::temporary, () -> {}),
                        limits,
                        clock,
                        _ -> {},
                        new OwnWrites())
                .forChange(ChangeId.random());
        putLeased("/d/1", "/d/2", "/d/3");

        send("deleterange", "{'key':'L2Qv','range_end':'L2Qw'}");

        assertThat(take(Direction.UNDO).failures())
                .containsExactly(new TaskFailure.Impossible(Key.of("/d/"), UndoRejection.TOO_LARGE));
    }

    @Test
    void planReadsItsDirectoriesInPages() throws Exception {
        assertAllDone(run(restore(300, i -> "/a/" + i + "/k", 1, _ -> 0)), 300);
        assertAllDone(run(plan(Kind.COPY, "/a", "/b")), 300);
        requestCount.set(0);

        assertThat(plan(Kind.COPY, "/a", "/b").count(PlanItem.TargetState.SAME)).isEqualTo(300);

        assertThat(requestCount).hasValueLessThan(15);
    }

    @Test
    @Timeout(300)
    void largeRestoreAndItsUndoAreBatchedEvenIfLeasesAreGone() throws Exception {
        int transactions = Math.ceilDiv(50_000, 128);
        requestCount.set(0);

        assertAllDone(run(restore(50_000, i -> "/big/" + i, 1, i -> 1000 + i)), 50_000);
        assertThat(read("/big/49999").expires()).isFalse();
        assertAllDone(take(Direction.UNDO), 50_000);

        assertThat(keys.findInTree(TreePath.of("/big"))).isEmpty();
        // Allow for extra requests: after a pause, the client checks the cluster's identity before it writes.
        assertThat(requestCount).hasValueLessThan(4 * transactions + 20);
    }

    JournaledKeys journaled(Session of) {
        JournalLimits limits = JournalLimits.defaults();
        return new JournaledKeys(
                        of.keys(),
                        new JournalHolder(limits, LogFile::temporary, () -> {}),
                        limits,
                        clock,
                        _ -> {},
                        new OwnWrites())
                .forChange(ChangeId.random());
    }

    static void assertAllDone(TaskReport report, int count) {
        assertThat(report)
                .isEqualTo(new TaskReport(count, count, report.applied(), List.of(), TaskReport.End.COMPLETE));
    }

    Plan restore(int count, IntFunction<String> name, int valueBytes, IntToLongFunction lease) throws Exception {
        Optional<Bytes> value = Optional.of(Bytes.of("v".repeat(valueBytes)));
        List<KeyEntry> nodes = IntStream.range(0, count)
                .mapToObj(i -> new KeyEntry(
                        TreePath.of(name.apply(i)).key(),
                        value,
                        Optional.empty(),
                        Optional.empty(),
                        1,
                        1,
                        lease.applyAsLong(i),
                        1))
                .toList();
        return restoring(nodes);
    }

    private Plan restoring(List<KeyEntry> nodes) throws Exception {
        Set<Long> leases =
                nodes.stream().map(KeyEntry::lease).filter(lease -> lease != 0).collect(Collectors.toSet());
        return Plan.restoring(
                nodes, keys.revisions().orElseThrow().liveLeases(leases), clock.instant(), new DiskLists());
    }

    /** Sends a raw request as the Requests pane does, and returns the response. The JSON may use single quotes. */
    private String send(String method, String json) throws EtcdException, InterruptedException {
        Request request = Request.parse("POST", "/v3/kv/" + method, Optional.of(json.replace('\'', '"')));
        RequestSender sender = new RequestSender(
                session, session.commandCalls(), new KubernetesGuard(Optional.empty(), () -> {}), keys);
        return sender.send(ApiRequest.of(request)).body();
    }

    private long revision() throws Exception {
        return other.confirm().etcdIndex().orElseThrow();
    }

    PlanRun deletion(String directory) throws EtcdException, InterruptedException {
        OptionalLong revision = session.revision();
        return new PlanRun(
                TreePlanner.destination(task(Activity.DELETE)),
                PlanRows.deleting(List.of(read(directory)), revision),
                LIMITS,
                clock);
    }

    private long putLeased(String... paths) throws Exception {
        long lease = other.leases().grant(Duration.ofSeconds(600));
        for (String path : paths) {
            Writes.applied(other, Write.put(TreePath.of(path).key(), Bytes.of("v"), new Ttl.OnLease(lease)));
        }
        return lease;
    }

    private List<String> keysOf(long lease) throws Exception {
        return other.leases().read(lease).orElseThrow().keys().stream()
                .map(Key::toString)
                .toList();
    }

    KeyNode read(String path) throws EtcdException, InterruptedException {
        return keys.findInTree(TreePath.of(path)).orElseThrow();
    }

    KeyAccess task(Activity activity) {
        return keys.asOneEntry(new TaskLabel(activity, "/")).withRetries(() -> false);
    }

    Plan plan(Kind kind, String source, String target) throws EtcdException, InterruptedException {
        return new TreePlanner(keys, LIMITS, clock).plan(Transfer.to(kind, TreePath.of(source), TreePath.of(target)));
    }

    TaskReport run(Plan plan) {
        KeyAccess task = task(plan.kind() == Kind.MOVE ? Activity.MOVE : Activity.COPY);
        return new PlanRun(TreePlanner.destination(task), plan.with(OnExisting.SKIP), LIMITS, clock).run(MONITOR);
    }

    TaskReport take(Direction direction) {
        return new UndoRun(keys, keys.journalHolder().journal().entries().getLast(), direction).run(MONITOR);
    }

    Session session(ConnectionSettings access) {
        return new Session(
                access.with(ApiVersion.V3),
                _ -> {},
                _ -> {},
                _ -> requestCount.incrementAndGet(),
                _ -> {},
                new PasswordGuard.Sightings());
    }

    void put(String key, String value) {
        call(
                V3Method.PUT,
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value)));
    }

    void delete(String key) {
        call(V3Method.DELETE_RANGE, DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)));
    }

    /** Returns the key's value; empty if the key does not exist. */
    String value(String key) {
        var found = call(V3Method.RANGE, RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)));
        return found.getKvsCount() == 0 ? "" : found.getKvs(0).getValue().toStringUtf8();
    }

    private <R extends Message> R call(V3Method<R> method, Message.Builder request) {
        try {
            return other.calls().call(method, request.build()).value();
        } catch (EtcdException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
