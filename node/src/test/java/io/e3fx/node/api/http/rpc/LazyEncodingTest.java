package io.e3fx.node.api.http.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.gateway.JsonWriter;
import io.e3fx.node.api.http.grpc.GrpcWriter;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A response that is encoded in pieces has the same bytes as one that is encoded at once. */
class LazyEncodingTest {
    static IntStream seeds() {
        return IntStream.range(0, 40);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void lazyEncodingMatchesEagerEncoding(int seed) {
        Random random = new Random(seed);
        List<KeyValue> kvs = Stream.generate(() -> pair(random)).limit(seed % 8).toList();
        RangeResponse base = RangeResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setClusterId(random.nextLong()))
                .setMore(random.nextBoolean())
                .setCount(kvs.size())
                .build();
        ResponseOp op = ResponseOp.newBuilder()
                .setResponseRange(base.toBuilder().addAllKvs(kvs))
                .build();
        TxnResponse whole =
                TxnResponse.newBuilder().addResponses(op).addResponses(op).build();
        Message lazyOp = new LazyMessage(
                ResponseOp.getDefaultInstance(),
                ResponseOp.RESPONSE_RANGE_FIELD_NUMBER,
                List.of(new LazyMessage(base, RangeResponse.KVS_FIELD_NUMBER, kvs)));
        Message lazy = new LazyMessage(
                TxnResponse.getDefaultInstance(), TxnResponse.RESPONSES_FIELD_NUMBER, List.of(lazyOp, op));
        int pieceBytes = 1 + random.nextInt(10_000);

        for (Message message : List.of(whole, lazy)) {
            assertThat(read(GrpcWriter.lazyFrames(List.of(op, message)), pieceBytes))
                    .isEqualTo(GrpcWriter.frames(List.of(op, whole)));
            assertThat(read(JsonWriter.lazyUnary(message), pieceBytes)).isEqualTo(JsonWriter.unary(whole));
            assertThat(read(JsonWriter.lazyLine(message), pieceBytes)).isEqualTo(JsonWriter.line(whole));
            assertThat(JsonWriter.lazyLine(message).count())
                    .isEqualTo(JsonWriter.line(whole).remaining());
        }
    }

    @Test
    void preEncodedFieldProducesSameBytes() {
        Event event = Event.newBuilder()
                .setKv(KeyValue.newBuilder().setModRevision(7))
                .build();
        WatchResponse base = WatchResponse.newBuilder().setWatchId(3).build();
        WatchResponse whole = base.toBuilder().addEvents(event).build();
        ByteString encoded = WatchResponse.newBuilder().addEvents(event).build().toByteString();
        Message shared = new LazyMessage(base, WatchResponse.EVENTS_FIELD_NUMBER, List.of(event), encoded);

        assertThat(GrpcWriter.frames(List.of(shared))).isEqualTo(GrpcWriter.frames(List.of(whole)));
        assertThat(read(GrpcWriter.lazyFrames(List.of(shared)), 5)).isEqualTo(GrpcWriter.frames(List.of(whole)));
        assertThat(JsonWriter.line(shared)).isEqualTo(JsonWriter.line(whole));
    }

    @Test
    void serializedSizeIsCappedAtIntegerMaxValue() {
        KeyValue large = KeyValue.newBuilder()
                .setValue(ByteString.copyFrom(new byte[1 << 20]))
                .build();
        Message message = new LazyMessage(
                RangeResponse.getDefaultInstance(), RangeResponse.KVS_FIELD_NUMBER, Collections.nCopies(5_000, large));

        assertThat(message.getSerializedSize()).isEqualTo(Integer.MAX_VALUE);
    }

    private static KeyValue pair(Random random) {
        byte[] value = new byte[random.nextBoolean() ? random.nextInt(4) : random.nextInt(30_000)];
        random.nextBytes(value);
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFromUtf8("key" + random.nextInt()))
                .setValue(ByteString.copyFrom(value))
                .setLease(random.nextLong())
                .build();
    }

    private static ByteBuffer read(LazyBytes bytes, int pieceBytes) {
        var all = new ByteArrayOutputStream();
        var reader = new LazyBytes.Reader(bytes, pieceBytes);
        for (ByteBuffer piece = reader.next(); piece.hasRemaining(); piece = reader.next()) {
            assertThat(piece.remaining()).isLessThanOrEqualTo(pieceBytes);
            all.write(piece.array(), 0, piece.remaining());
        }
        return ByteBuffer.wrap(all.toByteArray());
    }
}
