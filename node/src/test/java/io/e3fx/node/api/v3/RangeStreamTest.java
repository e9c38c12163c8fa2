package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.messages.CompactionRequest;
import io.e3fx.messages.DeleteRangeRequest;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RangeStreamResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.rpc.ResponseStream.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RangeStreamTest {
    private static final String KV = "/etcdserverpb.KV/";
    private static final int KEYS = 600;

    private final ServedMethods methods = new ServedMethods();

    @BeforeEach
    void fill() {
        for (int i = 0; i < KEYS; i++) {
            methods.response(
                    KV + "Put",
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a" + i))
                            .setValue(ByteString.copyFrom(new byte[900]))
                            .build(),
                    PutResponse.class);
        }
    }

    @Test
    void mergedPartsEqualUnaryRangeResponse() {
        for (RangeRequest.Builder request : List.of(
                all(),
                all().setLimit(128),
                all().setLimit(KEYS),
                all().setRevision(300),
                all().setKeysOnly(true),
                all().setCountOnly(true),
                all().clearRangeEnd(),
                all().setSortOrder(RangeRequest.SortOrder.ASCEND))) {
            List<RangeResponse> parts = parts(methods.open(KV + "RangeStream", request.build()));
            RangeResponse.Builder merged = RangeResponse.newBuilder();
            parts.forEach(merged::mergeFrom);

            assertThat(merged.build().toByteString())
                    .isEqualTo(methods.response(KV + "Range", request.build(), Message.class)
                            .toByteString());
            assertThat(parts.subList(0, parts.size() - 1))
                    .noneMatch(part -> part.hasHeader() || part.getMore() || part.getCount() > 0);
        }
    }

    @Test
    void laterWritesAndCompactionDoNotAffectAnOpenStream() {
        List<RangeResponse> before = parts(methods.open(KV + "RangeStream", all().build()));
        Supplier<Next<?>> stream = methods.open(KV + "RangeStream", all().build());

        methods.response(
                KV + "DeleteRange",
                DeleteRangeRequest.newBuilder()
                        .setKey(all().getKey())
                        .setRangeEnd(all().getRangeEnd())
                        .build(),
                Message.class);
        methods.response(
                KV + "Compact",
                CompactionRequest.newBuilder()
                        .setRevision(KEYS + 2)
                        .setPhysical(true)
                        .build(),
                Message.class);

        assertThat(parts(stream)).hasSize(5).isEqualTo(before);
        assertThat(error(all().setRevision(2))).endsWith("has been compacted");
    }

    @Test
    void rejectsRequestWithCustomSortOrRevisionFilterOrNoKey() {
        assertThat(error(all().setSortOrder(RangeRequest.SortOrder.DESCEND))).endsWith("custom sort orders");
        assertThat(error(all().setMinModRevision(2))).endsWith("revision filters");
        assertThat(error(all().clearKey())).endsWith("key is not provided");
    }

    private String error(RangeRequest.Builder request) {
        return methods.rejection(KV + "RangeStream", request.build()).message();
    }

    private static RangeRequest.Builder all() {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).setRangeEnd(ByteString.copyFromUtf8("b"));
    }

    private static List<RangeResponse> parts(Supplier<Next<?>> stream) {
        List<RangeResponse> parts = new ArrayList<>();
        Next<?> next = stream.get();
        while (next instanceof Next.Response<?>(RangeStreamResponse part)) {
            parts.add(part.getRangeResponse());
            next = stream.get();
        }
        assertThat(next).isEqualTo(new Next.End<>(CallStatus.OK));
        return parts;
    }
}
