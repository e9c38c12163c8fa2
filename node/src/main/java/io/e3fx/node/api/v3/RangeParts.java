package io.e3fx.node.api.v3;

import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RangeStreamResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.V3Response;
import java.util.Iterator;
import java.util.Optional;

/** Splits a range for RangeStream. As in etcd, only the last part has the header, {@code more} and {@code count}. */
final class RangeParts implements PartSender.Parts<RangeStreamResponse> {
    /** The size at which a part is full. The size of a key includes its memory overhead. */
    private static final int PART_BYTES = 128 << 10;

    private final V3Response.Range range;
    private final ResponseHeader header;
    private final Iterator<KeyValue> rest;
    private boolean isComplete;

    RangeParts(V3Response.Range range, ResponseHeader header) {
        this.range = range;
        this.header = header;
        rest = range.kvs().iterator();
    }

    @Override
    public Optional<RangeStreamResponse> next() {
        if (isComplete) {
            return Optional.empty();
        }
        RangeResponse.Builder part = RangeResponse.newBuilder();
        long bytes = 0;
        while (bytes < PART_BYTES && rest.hasNext()) {
            KeyValue pair = rest.next();
            bytes += pair.bytes();
            part.addKvs(KvMessages.pair(pair));
        }
        isComplete = !rest.hasNext();
        if (isComplete) {
            part.setHeader(header).setMore(range.more()).setCount(range.count());
        }
        return Optional.of(
                RangeStreamResponse.newBuilder().setRangeResponse(part).build());
    }
}
