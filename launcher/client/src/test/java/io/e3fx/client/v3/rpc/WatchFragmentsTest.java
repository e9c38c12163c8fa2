package io.e3fx.client.v3.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.e3fx.messages.Event;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.WatchResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WatchFragmentsTest {

    private static final int MAX_FIELD_BYTES = 1 << 20;

    private final WatchResponse response = WatchResponse.newBuilder()
            .setWatchId(-1)
            .addAllEvents(
                    IntStream.range(0, 2500).mapToObj(WatchFragmentsTest::event).toList())
            .build();

    @Test
    void splitsResponseWithoutConsumingNextMessage() throws IOException {
        InputStream body =
                response.toByteString().concat(ByteString.copyFromUtf8("next")).newInput();
        WatchFragments fragments = new WatchFragments(body, response.getSerializedSize(), MAX_FIELD_BYTES);
        List<WatchResponse> parts = new ArrayList<>();
        while (fragments.hasNext()) {
            parts.add(WatchResponse.parseFrom(fragments.next()));
        }
        assertThat(parts).extracting(WatchResponse::getFragment).containsExactly(true, true, false);
        assertThat(parts).flatExtracting(WatchResponse::getEventsList).isEqualTo(response.getEventsList());
        assertThat(body).hasContent("next");
    }

    @Test
    void rejectsTruncatedResponseOrOversizedField() {
        int length = response.getSerializedSize();
        ByteString bytes = response.toByteString();
        assertThatThrownBy(new WatchFragments(bytes.substring(0, 5000).newInput(), length, MAX_FIELD_BYTES)::next)
                .hasMessageContaining("truncated");
        assertThatThrownBy(new WatchFragments(bytes.newInput(), length, 100)::next)
                .hasMessageContaining("malformed");
    }

    private static Event event(int revision) {
        return Event.newBuilder()
                .setKv(KeyValue.newBuilder().setModRevision(revision).setValue(ByteString.copyFrom(new byte[1000])))
                .build();
    }
}
