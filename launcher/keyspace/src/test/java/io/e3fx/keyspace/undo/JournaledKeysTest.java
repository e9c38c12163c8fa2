package io.e3fx.keyspace.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.ReadBounds;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.keyspace.plan.OperationLimits;
import io.e3fx.keyspace.plan.PlanRun;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.keyspace.run.LogFile;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.TaskReport;
import io.e3fx.keyspace.task.UndoRejection;
import io.e3fx.keyspace.tree.DeleteCounter;
import io.e3fx.keyspace.tree.DeletePreview;
import io.e3fx.keyspace.tree.TreePlanner;
import io.e3fx.keyspace.undo.Journal.Direction;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the journal records, and that undo and redo do not overwrite concurrent changes. */
class JournaledKeysTest {

    private static final JournalLimits LIMITS = new JournalLimits(3, 100, new ReadBounds(4, 50));

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys cluster = new KitKeys(kit, ApiVersion.V3);
    private final List<WriteEvent> silentEvents = new ArrayList<>();
    private final JournalHolder journalHolder = new JournalHolder(LIMITS, LogFile::temporary, () -> {});
    private final OwnWrites own = new OwnWrites(3);
    private final VirtualScheduler clock = kit.clock();
    private final JournaledKeys keys = new JournaledKeys(cluster, journalHolder, LIMITS, clock, silentEvents::add, own)
            .forChange(ChangeId.random());

    @Test
    void rejectsWriteOutsideAChangeBeforeSendingIt() throws Exception {
        JournaledKeys unbound = new JournaledKeys(cluster, journalHolder, LIMITS, clock, silentEvents::add, own);

        assertThatIllegalStateException().isThrownBy(() -> unbound.create(Key.of("/k"), Bytes.of("1"), Ttl.NONE));
        assertThat(cluster.value("/k")).isEmpty();

        ChangeId id = ChangeId.random();
        id.call(() -> unbound.create(Key.of("/k"), Bytes.of("1"), Ttl.NONE));
        assertThat(journalHolder.journal().entries())
                .extracting(JournalEntry::change)
                .containsExactly(id);
    }

    @ParameterizedTest
    @EnumSource
    void undoesAndRedoesSave(ApiVersion api) {
        cluster.use(api);
        long read = cluster.put("/k", "1").node().modRevision();
        keys.save(Key.of("/k"), Bytes.of("2"), Ttl.NONE, read);
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("1");
        assertThat(redo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("2");
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void undoOfCreateKeepsLaterEditOfAnotherClient(ApiVersion api) {
        cluster.use(api);
        keys.create(Key.of("/k"), Bytes.of("mine"), Ttl.NONE);
        cluster.put("/k", "theirs");

        assertThat(undo().failures()).singleElement().matches(TaskFailure::isConflict);
        assertThat(cluster.value("/k")).contains("theirs");
    }

    @Test
    void undoesRawRequest() throws Exception {
        cluster.use(ApiVersion.V2);
        cluster.put("/k", "1");
        Request put = Request.ofKey(Method.PUT, "/k").form("value", "2");
        send(put, 200, cluster.cluster().http("PUT", "/v2/keys/k", "value=2"));
        assertThat(cluster.value("/k")).contains("2");
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("1");
    }

    @Test
    void recordsRawWriteWithUnknownOutcomeButNotFailedWrite() throws Exception {
        cluster.use(ApiVersion.V2);
        Request delete = Request.ofKey(Method.DELETE, "/k");
        send(delete, 404, "{\"errorCode\":100,\"message\":\"Key not found\"}");
        sendFailing(delete, EtcdException.Reason.UNREACHABLE);
        assertThat(journalHolder.journal().entries()).isEmpty();
        sendFailing(delete, EtcdException.Reason.OUTCOME_UNKNOWN);
        assertThat(journalHolder.journal().entries())
                .singleElement()
                .satisfies(entry ->
                        assertThat(entry.items().getFirst().change().kind()).isEqualTo(Change.Kind.NO_RESPONSE));
    }

    @Test
    void cannotUndoRawRecursiveDelete() throws Exception {
        cluster.use(ApiVersion.V2);
        Request delete = Request.ofKey(Method.DELETE, "/d").query("recursive", "true");
        send(
                delete,
                200,
                "{\"action\":\"delete\",\"node\":{\"key\":\"/d\",\"dir\":true,\"modifiedIndex\":9,\"createdIndex\":3},"
                        + "\"prevNode\":{\"key\":\"/d\",\"dir\":true,\"modifiedIndex\":3,\"createdIndex\":3}}");
        assertThat(undo().failures()).containsExactly(new TaskFailure.Impossible(Key.of("/d"), UndoRejection.UNREAD));
        assertThat(cluster.paths()).isEmpty();
    }

    @Test
    void cannotUndoRawRequestThatReplacedAKeyWithADirectory() throws Exception {
        cluster.use(ApiVersion.V2);
        cluster.put("/k", "1");
        Request put = Request.ofKey(Method.PUT, "/k").form("dir", "true");
        send(put, 200, cluster.cluster().http("PUT", "/v2/keys/k", "dir=true"));
        assertThat(undo().failures())
                .containsExactly(new TaskFailure.Impossible(Key.of("/k"), UndoRejection.OTHER_KIND));
    }

    private void sendFailing(Request request, EtcdException.Reason reason) {
        EtcdException failure = new ClientException(reason, "cut");
        assertThatThrownBy(() -> keys.run((ApiRequest.V2Write) ApiRequest.of(request), () -> {
                    throw failure;
                }))
                .isSameAs(failure);
    }

    private void send(Request request, int status, String body) throws Exception {
        keys.run(
                (ApiRequest.V2Write) ApiRequest.of(request),
                () -> new RawReply(Endpoint.parse("http://127.0.0.1:1"), status, body));
    }

    /** A request that has a put may be a move. A transaction has room for 128 changes. */
    @ParameterizedTest
    @CsvSource({"2, true, 0", "127, true, 0", "128, true, 127", "2, false, 1"})
    void undoOfRawRequestIsAtomicIfItMayHaveMovedAValue(int deletedCount, boolean hasPut, int restoredCount)
            throws Exception {
        cluster.putMany(deletedCount, i -> "/a/" + i, "1");
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("/a/"))
                                .setRangeEnd(ByteString.copyFromUtf8("/a0"))));
        if (hasPut) {
            txn.addSuccess(RequestOp.newBuilder()
                    .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("/b"))));
        }
        V3Calls calls = ((V3Client) cluster.cluster().otherClient(ApiVersion.V3)).calls();
        new JournaledKeys(cluster, journalHolder, JournalLimits.defaults(), clock, _ -> {}, own)
                .forChange(ChangeId.random())
                .run(new GatewayCall(V3Method.TXN, txn.build()), () -> calls.call(V3Method.TXN, txn.build()));
        cluster.put("/a/0", "theirs");

        assertThat(undo().failures()).extracting(TaskFailure::key).containsExactly(Key.of("/a/0"));

        assertThat(cluster.paths()).filteredOn(path -> path.startsWith("/a/")).hasSize(restoredCount + 1);
        assertThat(cluster.value("/b").isPresent()).isEqualTo(restoredCount == 0);
    }

    @ParameterizedTest
    @EnumSource
    void undoesAndRedoesScriptThatWritesAKeyRepeatedly(ApiVersion api) {
        cluster.use(api);
        cluster.put("/k", "0");
        KeyAccess script = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.REQUEST, "/k"));
        for (String value : List.of("1", "2", "3")) {
            script.save(Key.of("/k"), Bytes.of(value), Ttl.NONE, index("/k"));
        }

        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("0");
        assertThat(redo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("3");
    }

    @Test
    void undoOfV2ScriptRestoresKeyWhoseNameBecameADirectory() {
        cluster.use(ApiVersion.V2);
        cluster.put("/a", "1");
        KeyAccess script = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.REQUEST, "/a"));
        script.write(Write.delete(Key.of("/a")));
        script.create(Key.of("/a/k"), Bytes.of("2"), Ttl.NONE);

        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/a")).contains("1");
    }

    @Test
    void recognizesOwnWritesByKeyAndModRevision() {
        cluster.use(ApiVersion.V2);
        keys.create(Key.of("/d/k"), Bytes.of("1"), Ttl.NONE);
        long created = index("/d/k");
        keys.save(Key.of("/d/k"), Bytes.of("2"), Ttl.NONE, created);
        long saved = index("/d/k");
        undo();
        assertThat(own.activity(Key.of("/d/k"), created)).contains(TaskLabel.Activity.WRITE);
        assertThat(own.activity(Key.of("/d/k"), saved)).contains(TaskLabel.Activity.WRITE);
        assertThat(own.activity(Key.of("/d/k"), index("/d/k"))).contains(TaskLabel.Activity.UNDO);
        assertThat(own.activity(Key.of("/other"), saved)).as("another key").isEmpty();
        long theirs = cluster.put("/d/k", "3").node().modRevision();
        assertThat(own.activity(Key.of("/d/k"), theirs)).as("someone else's").isEmpty();
    }

    @Test
    void nextSessionKnowsOwnWritesAndOnlyTheLeasesThatTheyGranted() {
        long theirs = cluster.cluster().grantLease(Duration.ofHours(1));
        keys.create(Key.of("/theirs"), Bytes.of("1"), new Ttl.OnLease(theirs));
        keys.create(Key.of("/mine"), Bytes.of("1"), new Ttl.Seconds(60));
        OwnWrites next = new OwnWrites();

        next.addAll(own);

        JournaledKeys nextKeys = new JournaledKeys(cluster, journalHolder, LIMITS, clock, _ -> {}, next);
        assertThat(nextKeys.hasGranted(cluster.node("/mine").orElseThrow().lease()))
                .isTrue();
        assertThat(nextKeys.hasGranted(theirs)).isFalse();
        assertThat(next.activity(Key.of("/mine"), index("/mine"))).contains(TaskLabel.Activity.WRITE);
    }

    @Test
    void keysUnderDirectoryDeletedByRawRequestCountAsOwnChanges() throws Exception {
        cluster.use(ApiVersion.V2);
        send(
                Request.ofKey(Method.DELETE, "/d").query("recursive", "true"),
                200,
                "{\"action\":\"delete\",\"node\":{\"key\":\"/d\",\"dir\":true,\"modifiedIndex\":9,\"createdIndex\":3}}");
        assertThat(own.activity(Key.of("/d/k"), 9)).contains(TaskLabel.Activity.REQUEST);
        assertThat(own.activity(Key.of("/dk"), 9)).isEmpty();
    }

    @Test
    void rawV3RequestCountsAsOwnChangeOnlyIfItWrites() throws Exception {
        cluster.use(ApiVersion.V3);
        V3Calls calls = ((V3Client) cluster.cluster().otherClient(ApiVersion.V3)).calls();
        String nested = "{'success':[{'requestTxn':{'success':[{'request_delete_range':{'key':'L2s='}}]}}]}";
        GatewayCall delete = new GatewayCall(V3Method.TXN, TxnRequest.getDefaultInstance())
                .withJson(nested.replace('\'', '"'))
                .orElseThrow();
        cluster.put("/other", "1");
        keys.run(delete, () -> calls.call(V3Method.TXN, delete.message()));
        assertThat(own.activity(Key.of("/k"), cluster.cluster().revision()))
                .as("someone else's")
                .isEmpty();

        cluster.put("/k", "1");
        keys.run(delete, () -> calls.call(V3Method.TXN, delete.message()));
        assertThat(own.activity(Key.of("/k"), cluster.cluster().revision())).contains(TaskLabel.Activity.REQUEST);
    }

    @ParameterizedTest
    @EnumSource
    void forgetsOldestOfItsOwnWritesAtLimit(ApiVersion api) {
        cluster.use(api);
        List<Long> indexes = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            keys.create(Key.of("/k" + i), Bytes.of("1"), Ttl.NONE);
            indexes.add(index("/k" + i));
        }
        assertThat(own.activity(Key.of("/k0"), indexes.get(0))).isEmpty();
        assertThat(own.activity(Key.of("/k1"), indexes.get(1))).contains(TaskLabel.Activity.WRITE);
        assertThat(own.activity(Key.of("/k3"), indexes.get(3))).contains(TaskLabel.Activity.WRITE);
    }

    @ParameterizedTest
    @EnumSource
    void undoesChangesOfOneKeyNewestFirst(ApiVersion api) {
        cluster.use(api);
        keys.create(Key.of("/k"), Bytes.of("1"), Ttl.NONE);
        keys.save(Key.of("/k"), Bytes.of("2"), Ttl.NONE, index("/k"));
        keys.write(new Write.Delete(Key.of("/k"), Guard.modRevision(index("/k"))));
        undo();
        assertThat(cluster.value("/k")).contains("2");
        undo();
        assertThat(cluster.value("/k")).contains("1");
        undo();
        assertThat(cluster.value("/k")).isEmpty();
        assertThat(journalHolder.journal().nextUndo()).isEmpty();
        redo();
        redo();
        assertThat(cluster.value("/k")).contains("2");
        redo();
        assertThat(cluster.value("/k")).isEmpty();
        assertThat(journalHolder.journal().nextRedo()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void undoReportsConcurrentChangeWithBothValues(ApiVersion api) {
        cluster.use(api);
        long read = cluster.put("/k", "1").node().modRevision();
        keys.save(Key.of("/k"), Bytes.of("2"), Ttl.NONE, read);
        cluster.put("/k", "theirs");
        TaskReport report = undo();
        assertThat(report.doneCount()).isZero();
        assertThat(report.failures())
                .singleElement()
                .isInstanceOfSatisfying(TaskFailure.Unsuccessful.class, changed -> {
                    assertThat(changed.wanted().flatMap(Stored::value)).contains(Bytes.of("1"));
                    assertThat(((WriteOutcome.Conflict) changed.outcome())
                                    .current()
                                    .flatMap(Stored::value))
                            .contains(Bytes.of("theirs"));
                });
        assertThat(cluster.value("/k")).contains("theirs");
        assertThat(journalHolder.journal().nextUndo())
                .as("the next undo skips this entry")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void undoOfDeleteDoesNotOverwriteKeyRecreatedByAnotherClient(ApiVersion api) {
        cluster.use(api);
        long read = cluster.put("/k", "1").node().modRevision();
        keys.write(new Write.Delete(Key.of("/k"), Guard.modRevision(read)));
        cluster.put("/k", "theirs");
        assertThat(undo().failures()).singleElement().matches(TaskFailure::isConflict);
        assertThat(cluster.value("/k")).contains("theirs");
    }

    @Test
    void undoRestoresEveryDirectoryOfADelete() {
        cluster.use(ApiVersion.V2);
        cluster.put("/a/d/x", "1");
        cluster.put("/b/k", "2");
        deleteDirectories("/a", "/b");
        assertThat(cluster.paths()).isEmpty();
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.paths()).containsExactly("/a", "/a/d", "/a/d/x", "/b", "/b/k");
        assertThat(redo().isAllDone()).isTrue();
        assertThat(cluster.paths()).isEmpty();
    }

    @Test
    void redoOfDirectoryDeleteKeepsAndNamesKeyAddedSinceUndo() {
        cluster.use(ApiVersion.V2);
        cluster.put("/d/a", "1");
        deleteDirectories("/d");
        undo();
        cluster.put("/d/new", "theirs");
        TaskReport report = redo();
        assertThat(report.failures()).containsExactly(new TaskFailure.Added(Key.of("/d/new")));
        assertThat(cluster.paths()).containsExactly("/d", "/d/new");
    }

    @Test
    void undoDoesNotReviveAnExpiredDirectoryWithoutItsTtl() {
        cluster.use(ApiVersion.V2);
        cluster.write(new DirectoryWrite.Create(Key.of("/d"), new Ttl.Seconds(60)));
        cluster.put("/d/a", "1");
        cluster.put("/c/a", "1");
        deleteDirectories("/c", "/d");
        clock.advance(Duration.ofSeconds(61));
        assertThat(undo().failures()).contains(new TaskFailure.Impossible(Key.of("/d/a"), UndoRejection.EXPIRED));
        assertThat(cluster.paths()).containsExactly("/c", "/c/a");
    }

    @Test
    void cannotUndoRecursiveV2Delete() {
        cluster.use(ApiVersion.V2);
        cluster.put("/d/a", "");
        keys.write(TreePath.of("/d").deleteAll());
        assertThat(cluster.paths()).isEmpty();
        assertThat(keys.isUndoable(
                        keys.journalHolder().journal().entries().getLast().number()))
                .isFalse();
        assertThat(undo().failures()).containsExactly(new TaskFailure.Impossible(Key.of("/d"), UndoRejection.UNREAD));
    }

    private void deleteDirectories(String... paths) {
        KeyAccess task = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.DELETE, paths[0]));
        List<Write> deletes = Stream.of(paths)
                .<Write>map(path -> TreePath.of(path).deleteAll())
                .toList();
        TaskReport report = clock.call(() -> {
            try (DeletePreview preview = DeleteCounter.preview(task, deletes, _ -> {})) {
                return new PlanRun(
                                TreePlanner.destination(task),
                                preview.planWithout(new BitSet()),
                                OperationLimits.defaults(),
                                clock)
                        .run(new Unwatched());
            }
        });
        assertThat(report.isAllDone()).isTrue();
    }

    @Test
    void undoesGroupedChangesAsOneEntry() {
        cluster.use(ApiVersion.V2);
        cluster.put("/a/k", "1");
        KeyAccess move = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.MOVE, "/a"));
        move.create(Key.of("/b/k"), Bytes.of("1"), Ttl.NONE);
        move.write(new Write.Delete(Key.of("/a/k"), Guard.modRevision(index("/a/k"))));
        move.write(new DirectoryWrite.Delete(Key.of("/a")));
        assertThat(journalHolder.journal().entries()).hasSize(1);
        assertThat(undo().doneCount()).isEqualTo(3);
        assertThat(cluster.paths()).containsExactly("/a", "/a/k");
    }

    @Test
    void undoKeepsCreatedParentThatAnotherClientHasGivenATtl() {
        cluster.use(ApiVersion.V2);
        keys.create(Key.of("/a/b/k"), Bytes.of("1"), Ttl.NONE);
        cluster.write(new DirectoryWrite.Update(Key.of("/a"), new Ttl.Seconds(60)));
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.paths()).containsExactly("/a");
    }

    @Test
    void undoKeepsParentThatAnotherClientHasCreatedAgain() {
        cluster.use(ApiVersion.V2);
        keys.create(Key.of("/a/k"), Bytes.of("1"), Ttl.NONE);
        cluster.traffic().beforeNext(SentRequest.named("GET"), () -> {
            cluster.deleteTree("/a");
            cluster.mkdir("/a");
        });
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.paths()).containsExactly("/a");
    }

    @Test
    void undoSucceedsAlthoughCreatedParentCannotBeRead() {
        cluster.use(ApiVersion.V2);
        keys.create(Key.of("/a/k"), Bytes.of("1"), Ttl.NONE);
        cluster.traffic().dropNextResponse(SentRequest.named("GET"), cluster.member()::kill);
        assertThat(undo().isAllDone()).isTrue();
        cluster.member().start();
        assertThat(cluster.paths()).containsExactly("/a");
    }

    @Test
    void undoOfTtlRemovalRestoresRemainingTtl() {
        cluster.use(ApiVersion.V2);
        keys.create(Key.of("/k"), Bytes.of("1"), new Ttl.Seconds(60));
        keys.save(Key.of("/k"), Bytes.of("1"), Ttl.NONE, index("/k"));
        clock.advance(Duration.ofSeconds(20));
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.takeWrites().getLast())
                .isInstanceOfSatisfying(
                        Write.SetTtl.class, refresh -> assertThat(refresh.ttl()).isEqualTo(new Ttl.Seconds(40)));
    }

    @ParameterizedTest
    @EnumSource
    void undoRestoresKeyThatItsOwnTtlMadeExpire(ApiVersion api) {
        cluster.use(api);
        cluster.put("/k", "1");
        keys.save(Key.of("/k"), Bytes.of("2"), Ttl.NONE, index("/k"));
        keys.write(new Write.SetTtl(Key.of("/k"), new Ttl.Seconds(5), Guard.modRevision(index("/k"))));
        clock.advance(Duration.ofSeconds(10));
        assertThat(cluster.paths()).isEmpty();

        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("2");
        assertThat(cluster.node("/k").orElseThrow().expires()).isFalse();
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("1");
    }

    @ParameterizedTest
    @EnumSource
    void undoDoesNotRestoreKeyThatWasDeletedWhileItsTtlRuns(ApiVersion api) {
        cluster.use(api);
        cluster.put("/k", "1");
        keys.save(Key.of("/k"), Bytes.of("1"), new Ttl.Seconds(60), index("/k"));
        cluster.write(Write.delete(Key.of("/k")));

        assertThat(undo().doneCount()).isZero();
        assertThat(cluster.paths()).isEmpty();
    }

    @Test
    void undoOfEditKeepsRenewedLease() {
        keys.create(Key.of("/k"), Bytes.of("1"), new Ttl.Seconds(60));
        Ttl.Unchanged same = new Ttl.Unchanged(Optional.of(new Ttl.Seconds(60)));
        keys.save(Key.of("/k"), Bytes.of("2"), same, index("/k"));
        long lease = cluster.node("/k").orElseThrow().lease();
        clock.advance(Duration.ofSeconds(45));
        cluster.cluster().http("POST", "/v3/lease/keepalive", "{\"ID\":\"%d\"}".formatted(lease));
        clock.advance(Duration.ofSeconds(45));
        assertThat(undo().isAllDone()).as("somebody has renewed it").isTrue();
        assertThat(cluster.takeWrites().getLast()).isInstanceOfSatisfying(Write.Put.class, put -> {
            assertThat(put.guard()).isInstanceOf(Guard.Matches.class);
            assertThat(put.ttl()).isInstanceOf(Ttl.Unchanged.class);
        });
        assertThat(cluster.node("/k").map(KeyNode::lease)).contains(lease);
    }

    @Test
    void undoRestoresV2KeyWhoseTtlTheEditHasShortened() {
        cluster.use(ApiVersion.V2);
        cluster.put("/k", "1", Duration.ofSeconds(60));
        keys.save(Key.of("/k"), Bytes.of("2"), new Ttl.Seconds(5), index("/k"));
        clock.advance(Duration.ofSeconds(10));

        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.value("/k")).contains("1");
        assertThat(cluster.node("/k").flatMap(KeyNode::ttl)).contains(Duration.ofSeconds(50));
    }

    @Test
    void undoDoesNotRestoreKeyWhoseTtlWouldHaveRunOut() {
        cluster.use(ApiVersion.V2);
        keys.create(Key.of("/k"), Bytes.of("1"), new Ttl.Seconds(60));
        keys.write(new Write.Delete(Key.of("/k"), Guard.modRevision(index("/k"))));
        clock.advance(Duration.ofSeconds(60));
        assertThat(undo().failures()).containsExactly(new TaskFailure.Impossible(Key.of("/k"), UndoRejection.EXPIRED));
    }

    @Test
    void undoesDirectoryTtlChangeUnlessAnotherClientChangedItSince() {
        cluster.use(ApiVersion.V2);
        cluster.mkdir("/d");
        keys.write(new DirectoryWrite.Update(Key.of("/d"), new Ttl.Seconds(60)));
        keys.write(new DirectoryWrite.Update(Key.of("/d"), new Ttl.Seconds(90)));
        clock.advance(Duration.ofSeconds(10));
        assertThat(undo().isAllDone()).isTrue();
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.node("/d").flatMap(KeyNode::ttl)).isEmpty();
        redo();
        cluster.write(new DirectoryWrite.Update(Key.of("/d"), new Ttl.Seconds(5)));
        assertThat(undo().failures()).singleElement().matches(TaskFailure::isConflict);
    }

    @Test
    void undoSendsNoUnguardedWriteToADirectoryThatItCannotRead() {
        cluster.use(ApiVersion.V2);
        cluster.write(new DirectoryWrite.Create(Key.of("/d"), new Ttl.Seconds(60)));
        keys.write(new DirectoryWrite.Update(Key.of("/d"), Ttl.NONE));
        cluster.takeWrites();
        cluster.member().kill();

        assertThat(undo().failures()).hasSize(1);
        assertThat(cluster.takeWrites()).isEmpty();
    }

    @Test
    void undoReportsKeyWhoseLeaseItCannotRead() {
        cluster.put("/k", "1");
        keys.save(Key.of("/k"), Bytes.of("1"), new Ttl.Seconds(60), index("/k"));
        cluster.member().kill();

        assertThat(undo().failures()).extracting(TaskFailure::key).containsExactly(Key.of("/k"));
    }

    @ParameterizedTest
    @EnumSource
    void recordsWriteWithUnknownOutcomeButNotFailedWrite(ApiVersion api) {
        cluster.use(api);
        long read = cluster.put("/k", "0").node().modRevision();
        assertThat(keys.save(Key.of("/k"), Bytes.of("1"), Ttl.NONE, read + 1))
                .isInstanceOf(WriteOutcome.Conflict.class);
        cluster.member().kill();
        assertThat(keys.save(Key.of("/k"), Bytes.of("1"), Ttl.NONE, read)).isInstanceOf(WriteOutcome.Rejected.class);
        cluster.member().start();
        assertThat(journalHolder.journal().entries()).isEmpty();

        cluster.traffic().dropNextResponse(SentRequest::isWrite, cluster.member()::kill);
        keys.save(Key.of("/k"), Bytes.of("1"), Ttl.NONE, read);
        cluster.member().start();
        assertThat(undo().failures())
                .containsExactly(new TaskFailure.Impossible(Key.of("/k"), UndoRejection.OUTCOME_UNKNOWN));
    }

    @ParameterizedTest
    @EnumSource
    void undoStopsIfClusterIsUnreachableAndCanBeResumed(ApiVersion api) {
        cluster.use(api);
        KeyAccess both = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.COPY, "/"));
        both.create(Key.of("/a"), Bytes.of("1"), Ttl.NONE);
        both.create(Key.of("/b"), Bytes.of("2"), Ttl.NONE);
        cluster.member().kill();
        TaskReport stopped = undo();
        cluster.member().start();
        assertThat(stopped.end()).isEqualTo(TaskReport.End.STOPPED);
        assertThat(cluster.paths()).containsExactly("/a", "/b");
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.paths()).isEmpty();
    }

    @Test
    void listenerCanStopAMutationBeforeItIsSent() {
        Mutation.Listener veto = new Mutation.Listener() {
            @Override
            public void completed(List<Mutation.Step> steps) {}

            @Override
            public boolean beforeRound(List<Mutation.Attempt> attempts, long sinceRevision) {
                return false;
            }
        };
        Mutation create = Mutation.of(Write.create(Key.of("/k"), Bytes.of("1"), Ttl.NONE));
        clock.call(Executors.callable(() -> keys.apply(create, 1, () -> false, veto)));
        assertThat(cluster.paths()).isEmpty();
    }

    @Test
    void newChangeClearsRedo() {
        keys.create(Key.of("/a"), Bytes.of("1"), Ttl.NONE);
        undo();
        assertThat(journalHolder.journal().nextRedo()).isPresent();
        keys.create(Key.of("/b"), Bytes.of("1"), Ttl.NONE);
        assertThat(journalHolder.journal().nextRedo()).isEmpty();
    }

    @Test
    void evictsOldestEntriesAtLimits() {
        for (String key : List.of("/1", "/2", "/3")) {
            keys.create(TreePath.of(key).key(), Bytes.of(""), Ttl.NONE);
        }
        assertThat(journalHolder.journal().entries()).hasSize(3);
        keys.create(Key.of("/4"), Bytes.of(""), Ttl.NONE);
        assertThat(journalHolder.journal().entries())
                .extracting(entry -> entry.label().subject())
                .containsExactly("/2", "/3", "/4");
        keys.create(Key.of("/5"), Bytes.of("x".repeat(200)), Ttl.NONE);
        assertThat(journalHolder.journal().entries())
                .extracting(entry -> entry.label().subject())
                .containsExactly("/5");
        keys.create(Key.of("/6"), Bytes.of("x".repeat(48)), Ttl.NONE);
        keys.create(Key.of("/7"), Bytes.of("x".repeat(48)), Ttl.NONE);
        assertThat(journalHolder.journal().entries())
                .as("exactly 100 bytes")
                .extracting(entry -> entry.label().subject())
                .containsExactly("/6", "/7");
    }

    @Test
    void reportsKeysThatUndoCouldCorruptWithReplacementCharacters() {
        cluster.use(ApiVersion.V2);
        long read = cluster.put("/k", "a\uFFFDb").node().modRevision();
        keys.save(Key.of("/k"), Bytes.of("2"), Ttl.NONE, read);
        JournalEntry entry = journalHolder.journal().entries().getFirst();
        assertThat(entry.corruptKeys(Direction.UNDO)).containsExactly(Key.of("/k"));
        assertThat(entry.corruptKeys(Direction.REDO)).isEmpty();
    }

    @Test
    void emitsEventsForTtlRefreshesAndHiddenKeysBecauseWatchesOmitThem() {
        cluster.use(ApiVersion.V2);
        keys.create(Key.of("/k"), Bytes.of("1"), Ttl.NONE);
        keys.create(Key.of("/_h/k"), Bytes.of("1"), Ttl.NONE);
        keys.write(new Write.SetTtl(Key.of("/k"), new Ttl.Seconds(5), Guard.NONE));
        undo();
        assertThat(silentEvents).extracting(event -> event.node().key()).containsExactly(Key.of("/_h/k"), Key.of("/k"));
    }

    @Test
    void cancellingUndoStopsItBeforeNextChange() {
        cluster.use(ApiVersion.V2);
        KeyAccess both = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.COPY, "/"));
        both.create(Key.of("/a"), Bytes.of("1"), Ttl.NONE);
        both.create(Key.of("/b"), Bytes.of("2"), Ttl.NONE);
        JournalEntry entry = journalHolder.journal().entries().getFirst();
        TaskReport report = clock.call(() -> new UndoRun(keys, entry, Direction.UNDO).run(new Job.Monitor() {
            @Override
            public boolean isCancelled() {
                return cluster.value("/b").isEmpty();
            }

            @Override
            public void progress(int doneCount, int totalCount) {}
        }));
        assertThat(report)
                .isEqualTo(new TaskReport(
                        1, 2, KeyTally.of(KeyTally.Effect.DELETE, 1), List.of(), TaskReport.End.CANCELLED));
        assertThat(cluster.paths()).containsExactly("/a");
        assertThat(journalHolder.journal().entries().getFirst().firstKeys(Direction.UNDO))
                .containsExactly(Key.of("/a"));
        assertThat(undo().isAllDone()).isTrue();
        assertThat(cluster.paths()).isEmpty();
    }

    @Test
    void undoOfMoveKeepsTargetIfOutcomeOfSourceDeleteIsUnknown() {
        cluster.use(ApiVersion.V2);
        cluster.put("/a", "1");
        KeyAccess move = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.MOVE, "/a"));
        cluster.traffic().dropNextResponse(SentRequest.named("DELETE"), cluster.member()::kill);
        Mutation.Group group =
                Mutation.Group.of(Write.create(Key.of("/b"), Bytes.of("1"), Ttl.NONE), Write.delete(Key.of("/a")));
        Mutation.Group first = Mutation.Group.of(Write.create(Key.of("/first"), Bytes.of("0"), Ttl.NONE));
        clock.call(Executors.callable(() -> move.apply(new Mutation(List.of(first, group)), 1, () -> false, _ -> {})));
        cluster.member().start();
        move.create(Key.of("/unrelated"), Bytes.of("2"), Ttl.NONE);
        assertThat(keys.isUndoable(journalHolder.journal().entries().getLast().number()))
                .isTrue();
        assertThat(undo().failures()).contains(new TaskFailure.Impossible(Key.of("/b"), UndoRejection.ONLY_COPY));
        assertThat(cluster.paths()).containsExactly("/b");
    }

    private long index(String key) {
        return cluster.node(key).orElseThrow().modRevision();
    }

    private TaskReport undo() {
        return run(journalHolder.journal().nextUndo(), Direction.UNDO);
    }

    private TaskReport redo() {
        return run(journalHolder.journal().nextRedo(), Direction.REDO);
    }

    private TaskReport run(Optional<JournalEntry> entry, Direction direction) {
        return clock.call(() -> new UndoRun(keys, entry.orElseThrow(), direction).run(new Unwatched()));
    }

    private static final class Unwatched implements Job.Monitor {
        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void progress(int doneCount, int totalCount) {}
    }
}
