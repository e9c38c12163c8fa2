package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reconnector;
import io.e3fx.client.v3.range.ResumingWatch;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.Compare;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchResponse;
import java.time.Duration;
import java.util.List;

/**
 * The keys of a lock or an election, as etcd's {@code concurrency} package stores them: each participant has the key
 * {@code NAME/LEASE}, and the oldest key is the owner's. Thread-safe once the session has connected.
 */
record WaitingLine(V3Session session, String name) {
    /** Limits the rate of reads if the cluster cancels every watch. */
    private static final Duration REREAD_PAUSE = Duration.ofMillis(500);

    /** Adds a participant and returns its key. A repeated request keeps the place that the first one has taken. */
    KeyValue join(long lease, String value) throws EtcdException, V3CommandException, InterruptedException {
        ByteString key = prefix().concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
        RequestOp.Builder get =
                RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key));
        TxnRequest.Builder request = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.CREATE)
                        .setCreateRevision(0))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(key)
                                .setValue(ByteString.copyFromUtf8(value))
                                .setLease(lease)))
                .addSuccess(get)
                .addFailure(get);
        return session.send(V3Method.TXN.asRead(), request)
                .getResponsesList()
                .getLast()
                .getResponseRange()
                .getKvs(0);
    }

    /** Waits until no older key is left, and then reads the participant's key, which may be gone. */
    RangeResponse awaitTurn(KeyValue own) throws EtcdException, V3CommandException, InterruptedException {
        while (true) {
            RangeResponse ahead = read(byAge(RangeRequest.SortOrder.DESCEND)
                    .setKeysOnly(true)
                    .setMaxCreateRevision(own.getCreateRevision() - 1));
            if (ahead.getKvsCount() == 0) {
                return read(RangeRequest.newBuilder().setKey(own.getKey()));
            }
            awaitDeletion(ahead.getKvs(0));
        }
    }

    void awaitDeletion(KeyValue pair) throws EtcdException, V3CommandException, InterruptedException {
        while (true) {
            RangeResponse now = read(RangeRequest.newBuilder().setKey(pair.getKey()));
            if (!contains(now, pair)) {
                return;
            }
            var _ = events(WatchCreateRequest.newBuilder().setKey(pair.getKey()), now.getHeader());
        }
    }

    /** Whether the response has this key, and not a later one of the same name. */
    static boolean contains(RangeResponse response, KeyValue pair) {
        return response.getKvsCount() > 0 && response.getKvs(0).getCreateRevision() == pair.getCreateRevision();
    }

    /** Prints the owner's key, and again whenever the owner or its value changes, until the output is closed. */
    void observe() throws EtcdException, V3CommandException, InterruptedException {
        // Only this first read is not retried, so that a wrong address is reported.
        RangeResponse now = session.send(V3Method.RANGE, byAge(RangeRequest.SortOrder.ASCEND));
        List<KeyValue> shown = List.of();
        while (!session.console().isOutputClosed()) {
            if (now.getKvsCount() > 0 && !now.getKvsList().equals(shown)) {
                KeyOutput.of(session)
                        .range(now.toBuilder().clearCount().clearMore().build());
                shown = now.getKvsList();
            }
            WatchCreateRequest.Builder watch = now.getKvsCount() > 0
                    ? WatchCreateRequest.newBuilder().setKey(now.getKvs(0).getKey())
                    : WatchCreateRequest.newBuilder()
                            .setKey(prefix())
                            .setRangeEnd(ByteRange.withPrefix(prefix()).rangeEnd());
            List<Event> events = events(watch, now.getHeader());
            if (events.isEmpty() || events.getFirst().getType() == Event.EventType.DELETE) {
                now = read(byAge(RangeRequest.SortOrder.ASCEND));
            } else {
                KeyValue owner = events.getFirst().getKv();
                now = RangeResponse.newBuilder()
                        .setHeader(now.getHeader().toBuilder().setRevision(owner.getModRevision()))
                        .addKvs(owner)
                        .build();
            }
        }
    }

    /** Waits for the first events after a read. Returns none if they are unavailable, so that the caller reads again. */
    private List<Event> events(WatchCreateRequest.Builder request, ResponseHeader read)
            throws V3CommandException, InterruptedException {
        try (ResumingWatch watch = session.watch(request.setStartRevision(read.getRevision() + 1))) {
            WatchResponse response = watch.next();
            if (response.getEventsCount() > 0) {
                return response.getEventsList();
            }
        } catch (EtcdException _) {
            // The read that follows waits for the cluster, or reports an error that persists.
        }
        Thread.sleep(REREAD_PAUSE);
        return List.of();
    }

    /** Reads, and waits for as long as the cluster is unavailable. */
    private RangeResponse read(RangeRequest.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        V3Calls calls = session.client().calls();
        return Reconnector.unlimited(calls.scheduler())
                .run(() -> calls.call(V3Method.RANGE, request.build()))
                .value();
    }

    private RangeRequest.Builder byAge(RangeRequest.SortOrder order) {
        return RangeRequest.newBuilder()
                .setKey(prefix())
                .setRangeEnd(ByteRange.withPrefix(prefix()).rangeEnd())
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(order)
                .setLimit(1);
    }

    private ByteString prefix() {
        return ByteString.copyFromUtf8(name + "/");
    }
}
