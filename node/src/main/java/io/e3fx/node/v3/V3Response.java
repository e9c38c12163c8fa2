package io.e3fx.node.v3;

import java.util.List;
import java.util.Optional;

/** The answer to a {@link V3Request} that was not refused. */
public sealed interface V3Response {
    /** The revision for the header: the store's when the request was done, in a transaction the one of this operation. */
    long revision();

    /**
     * The pairs of a range.
     *
     * @param kvs immutable; a {@link LazyList} if it is long
     * @param more true when the limit kept some back
     * @param count of all keys in the range, whatever filter and limit say
     */
    record Range(long revision, List<KeyValue> kvs, boolean more, long count) implements V3Response {}

    /** The pair before is there when it was asked for and the key is not new. */
    record Put(long revision, Optional<KeyValue> prevKv) implements V3Response {}

    /** The deleted pairs come when they were asked for. */
    record DeleteRange(long revision, long deleted, List<KeyValue> prevKvs) implements V3Response {}

    /**
     * The result of a transaction.
     *
     * @param succeeded true when all comparisons held
     * @param responses one for each operation that was carried out
     */
    record Txn(long revision, boolean succeeded, List<V3Response> responses) implements V3Response {
        public Txn {
            responses = List.copyOf(responses);
        }
    }

    /** The alarms that were armed or disarmed. */
    record Alarms(long revision, List<Alarm> alarms) implements V3Response {
        public Alarms {
            alarms = List.copyOf(alarms);
        }
    }

    /** There is nothing to tell but the revision. */
    record Done(long revision) implements V3Response {}
}
