package io.e3fx.node.api.v3;

import static io.e3fx.node.api.v3.WatchDriver.creation;
import static io.e3fx.node.api.v3.WatchDriver.range;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.DeleteRangeResponse;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.v3.LazyList;
import io.e3fx.node.v3.V3Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that are streamed from the store reach a gRPC client complete and in order. */
@Timeout(60)
class LargeResponsesWireTest {
    private static final long LEASE = 7;
    private static final List<String> KEYS = IntStream.range(10_000, 10_100 + EventReader.MAX_EVENTS)
            .mapToObj(i -> "k" + i)
            .toList();
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(bytes("k")).setRangeEnd(bytes("l")).build();
    private static final DeleteRangeRequest DELETE_ALL = DeleteRangeRequest.newBuilder()
            .setKey(bytes("k"))
            .setRangeEnd(bytes("l"))
            .setPrevKv(true)
            .build();

    private V3Server server;

    @BeforeEach
    void start() throws Exception {
        server = V3Server.start(() -> 0);
        server.apply(new V3Request.LeaseGrant(LEASE, 60));
        server.tick();
        for (String key : KEYS) {
            var bytes = io.e3fx.node.v3.ByteString.of(key);
            server.apply(new V3Request.Put(bytes, bytes, LEASE, Set.of()));
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {LazyList.MAX_EAGER_SIZE, LazyList.MAX_EAGER_SIZE + 1})
    void rangeAppliesRevisionLimitSortOrderAndKeysOnly(int limit) throws Exception {
        long revision = server.store().revision();
        server.apply(WatchedStore.deleting(KEYS.getLast()));
        RangeRequest request = ALL.toBuilder()
                .setRevision(revision)
                .setLimit(limit)
                .setKeysOnly(true)
                .setSortTarget(RangeRequest.SortTarget.MOD)
                .setSortOrder(RangeRequest.SortOrder.DESCEND)
                .build();

        RangeResponse response = unary("KV/Range", request, RangeResponse.getDefaultInstance());

        assertThat(keys(response.getKvsList())).isEqualTo(KEYS.reversed().subList(0, limit));
        assertThat(response.getKvsList()).allMatch(pair -> pair.getValue().isEmpty());
        assertThat(response.getMore()).isTrue();
        assertThat(response.getCount()).isEqualTo(KEYS.size());
    }

    @Test
    void eachTransactionOperationSeesOnlyEarlierOperations() throws Exception {
        RequestOp get = RequestOp.newBuilder().setRequestRange(ALL).build();
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestTxn(TxnRequest.newBuilder().addSuccess(get)))
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(DELETE_ALL))
                .addSuccess(get)
                .build();

        TxnResponse response = unary("KV/Txn", request, TxnResponse.getDefaultInstance());

        RangeResponse before =
                response.getResponses(0).getResponseTxn().getResponses(0).getResponseRange();
        assertThat(keys(before.getKvsList())).isEqualTo(KEYS);
        assertThat(response.getResponses(1).getResponseDeleteRange().getPrevKvsList())
                .isEqualTo(before.getKvsList());
        assertThat(response.getResponses(2).getResponseRange().getKvsList()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void watcherReceivesLargeRevisionInOrder(boolean fragment) throws Exception {
        long start = server.store().revision();
        DeleteRangeResponse deleted = unary("KV/DeleteRange", DELETE_ALL, DeleteRangeResponse.getDefaultInstance());
        server.apply(WatchedStore.putting("k", "later"));

        var watch = server.call(
                "etcdserverpb.Watch/Watch",
                MethodType.BIDI_STREAMING,
                creation(range("k", "l").setStartRevision(start).setPrevKv(true).setFragment(fragment)),
                WatchResponse.getDefaultInstance());

        assertThat(watch.next().getCreated()).isTrue();
        assertThat(watch.next().getEventsList()).hasSize(1);
        List<Event> events = new ArrayList<>();
        WatchResponse response;
        do {
            response = watch.next();
            events.addAll(response.getEventsList());
        } while (response.getFragment());
        assertThat(response.getEventsCount() < KEYS.size()).isEqualTo(fragment);
        assertThat(keys(deleted.getPrevKvsList())).isEqualTo(KEYS);
        assertThat(events.stream().map(Event::getPrevKv).toList()).isEqualTo(deleted.getPrevKvsList());
        assertThat(WatchDriver.summary(watch.next())).endsWith(" k=later");
    }

    @Test
    void leasesAndTheirKeysAreListed() throws Exception {
        IntStream.range(100, 1_100).forEach(id -> server.apply(new V3Request.LeaseGrant(id, 60)));

        var ttl = unary(
                "Lease/LeaseTimeToLive",
                LeaseTimeToLiveRequest.newBuilder().setID(LEASE).setKeys(true).build(),
                LeaseTimeToLiveResponse.getDefaultInstance());
        var leases = unary(
                "Lease/LeaseLeases", LeaseLeasesRequest.getDefaultInstance(), LeaseLeasesResponse.getDefaultInstance());

        assertThat(ttl.getGrantedTTL()).isEqualTo(60);
        assertThat(ttl.getKeysList().stream().map(ByteString::toStringUtf8).toList())
                .isEqualTo(KEYS);
        assertThat(leases.getLeasesCount()).isEqualTo(1_001);
    }

    @Test
    void rejectsTwoGibibyteResponse() throws Exception {
        String value = "x".repeat(1 << 20);
        KEYS.subList(0, 17).forEach(key -> server.apply(WatchedStore.putting(key, value)));
        RequestOp get = RequestOp.newBuilder().setRequestRange(ALL).build();
        TxnRequest request = TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(128, get))
                .build();

        Status status = server.unary("etcdserverpb.KV/Txn", request, TxnResponse.getDefaultInstance())
                .end();

        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription()).contains("trying to send message larger than max");
    }

    private <R extends Message> R unary(String method, Message request, R emptyResponse) throws Exception {
        return server.unary("etcdserverpb." + method, request, emptyResponse).next();
    }

    private static List<String> keys(List<KeyValue> kvs) {
        return kvs.stream().map(pair -> pair.getKey().toStringUtf8()).toList();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
