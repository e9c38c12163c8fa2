package io.e3fx.client.http;

import java.io.IOException;

/** A response is not valid for the etcd API, or exceeds the size limits. */
public final class MalformedException extends IOException {

    public MalformedException(String problem) {
        super(problem);
    }

    public MalformedException(String problem, Throwable cause) {
        super(problem, cause);
    }
}
