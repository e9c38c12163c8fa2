package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.rpc.V3Stream;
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
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The keys of a lock or an election, as etcd's {@code concurrency} package stores them: each participant has the key
 * {@code NAME/LEASE}, and the oldest key is the owner's. Thread-safe once the session has connected.
 */
record WaitingLine(V3Session session, String name) {
    static final Duration RETRY_PAUSE = Duration.ofMillis(500);

    /** A watch on a partitioned member stays silent, so each watch ends after this time and the key is read again. */
    private static final Duration MAX_WATCH_TIME = Duration.ofSeconds(10);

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
                    : WatchCreateRequest.newBuilder().setKey(prefix()).setRangeEnd(V3Arguments.prefixEnd(prefix()));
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

    /** Waits for the first events after a read. Returns none if the watch has ended before any arrived. */
    private List<Event> events(WatchCreateRequest.Builder watch, ResponseHeader read)
            throws V3CommandException, InterruptedException {
        long retryNanos = System.nanoTime() + RETRY_PAUSE.toNanos();
        watch.setStartRevision(read.getRevision() + 1);
        try (V3Stream<WatchResponse> stream =
                session.open(V3Method.WATCH, WatchRequest.newBuilder().setCreateRequest(watch))) {
            CompletableFuture.delayedExecutor(MAX_WATCH_TIME.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(stream::close);
            Optional<WatchResponse> next = Optional.of(stream.first());
            while (next.isPresent() && !next.get().getCanceled()) {
                if (next.get().getEventsCount() > 0) {
                    return next.get().getEventsList();
                }
                next = stream.next();
            }
        } catch (EtcdException _) {
            // The read that follows reports an error that persists.
        }
        TimeUnit.NANOSECONDS.sleep(retryNanos - System.nanoTime());
        return List.of();
    }

    /** Reads, and waits for as long as the cluster is unavailable. */
    private RangeResponse read(RangeRequest.Builder request)
            throws EtcdException, V3CommandException, InterruptedException {
        while (true) {
            try {
                return session.send(V3Method.RANGE, request);
            } catch (UnavailableException _) {
                Thread.sleep(RETRY_PAUSE);
            }
        }
    }

    private RangeRequest.Builder byAge(RangeRequest.SortOrder order) {
        return RangeRequest.newBuilder()
                .setKey(prefix())
                .setRangeEnd(V3Arguments.prefixEnd(prefix()))
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(order)
                .setLimit(1);
    }

    private ByteString prefix() {
        return ByteString.copyFromUtf8(name + "/");
    }
}
