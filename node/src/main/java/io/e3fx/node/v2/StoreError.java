package io.e3fx.node.v2;

/**
 * A v2 store error. It is a normal, replicated result that is sent to the client, never thrown.
 *
 * @param cause the details, usually the key; may be empty
 * @param etcdIndex the current index at the time of the error
 */
public record StoreError(V2ErrorCode code, Bytes cause, long etcdIndex) {
    static StoreError at(V2ErrorCode code, KeyPath path, long etcdIndex) {
        return new StoreError(code, path.text(), etcdIndex);
    }
}
