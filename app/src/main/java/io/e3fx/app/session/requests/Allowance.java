package io.e3fx.app.session.requests;

import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.range.PageSize;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;

/**
 * The bytes that the ranges of one entered request may still make etcd load. Such a request cannot be split into pages,
 * so its ranges are measured before it is sent, in keys-only pages. Confined to one thread.
 */
final class Allowance {

    private final V3Calls calls;
    private long bytes = CommandCalls.MAX_LOADED_BYTES;

    Allowance(V3Calls calls) {
        this.calls = calls;
    }

    /** Returns how many keys of the range fit, from 1 to {@code wanted}, and deducts their size. */
    long take(RangeRequest.Builder request, long wanted) throws EtcdException, InterruptedException {
        RangeReader reader = new RangeReader(request.getRevision() > 0 ? calls.at(request.getRevision()) : calls, 0);
        ByteRange rest = ByteRange.of(request.getKey(), request.getRangeEnd());
        if (reader.isDatabaseSmall()) {
            return wanted;
        }
        long keys = 0;
        while (keys < wanted && rest.contains(rest.from())) {
            RangeReader.Page page = reader.readPage(rest, keys == 0 ? PageSize.FIRST_KEYS : wanted - keys, false);
            RangeResponse found = page.response();
            long fitting = Math.min(found.getKvsCount(), bytes / reader.bytesPerKey());
            bytes -= fitting * reader.bytesPerKey();
            keys += fitting;
            if (fitting < found.getKvsCount()) {
                return Math.clamp(keys, 1, wanted);
            }
            if (!found.getMore() && page.range().end().equals(rest.end())) {
                break;
            }
            rest = rest.startingAt(
                    found.getMore()
                            ? ByteRange.after(found.getKvsList().getLast().getKey())
                            : page.range().end());
        }
        return wanted;
    }
}
