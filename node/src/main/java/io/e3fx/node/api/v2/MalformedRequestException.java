package io.e3fx.node.api.v2;

import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;

/** A request could not be parsed. Carries a v2 error with index 0. */
final class MalformedRequestException extends Exception {
    private final transient StoreError error;

    MalformedRequestException(V2ErrorCode code, String cause) {
        super(cause, null, false, false);
        this.error = new StoreError(code, Bytes.of(cause), 0);
    }

    StoreError error() {
        return error;
    }
}
