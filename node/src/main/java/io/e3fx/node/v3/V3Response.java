package io.e3fx.node.v3;

import java.util.List;
import java.util.Optional;

/** The response to a successful {@link V3Request}. */
public sealed interface V3Response {
    /** Returns the revision for the header: the store's revision after this request or transaction operation. */
    long revision();

    /**
     * The result of a range request.
     *
     * @param kvs immutable; a {@link LazyList} if it is long
     * @param more whether the limit truncated the result
     * @param count the number of keys in the range, regardless of filter and limit
     */
    record Range(long revision, List<KeyValue> kvs, boolean more, long count) implements V3Response {}

    /** The result of a put; {@code prevKv} is present if it was requested and the key existed. */
    record Put(long revision, Optional<KeyValue> prevKv) implements V3Response {}

    /** The result of a delete; {@code prevKvs} is empty unless it was requested. */
    record DeleteRange(long revision, long deleted, List<KeyValue> prevKvs) implements V3Response {}

    /**
     * The result of a transaction.
     *
     * @param succeeded whether all comparisons held
     * @param responses one per executed operation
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

    /** A response that carries only the revision for the header. */
    record Done(long revision) implements V3Response {}
}
