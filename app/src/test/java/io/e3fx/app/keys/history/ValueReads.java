package io.e3fx.app.keys.history;

import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.Traffic;
import java.util.List;

/** Finds, among the requests sent to a cluster, those that read a batch of values at a past revision. */
final class ValueReads {

    private ValueReads() {}

    /** Returns the batch reads under this prefix since the last call, each formatted as {@code size@revision}. */
    static List<String> take(Traffic traffic, String prefix) {
        return traffic.takeRequests().stream()
                .map(ValueReads::ranges)
                .filter(ranges -> !ranges.isEmpty() && ranges.stream().allMatch(ValueReads::isPastValue))
                .filter(ranges -> ranges.getFirst().getKey().toStringUtf8().startsWith(prefix))
                .map(ranges -> ranges.size() + "@" + ranges.getFirst().getRevision())
                .toList();
    }

    private static List<RangeRequest> ranges(SentRequest request) {
        return switch (request.message().orElseThrow()) {
            case RangeRequest range -> List.of(range);
            case TxnRequest txn ->
                txn.getSuccessList().stream().map(RequestOp::getRequestRange).toList();
            default -> List.of();
        };
    }

    private static boolean isPastValue(RangeRequest range) {
        return range.getRevision() > 0
                && range.getRangeEnd().isEmpty()
                && !range.getKeysOnly()
                && !range.getCountOnly();
    }
}
