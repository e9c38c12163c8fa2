package io.e3fx.app.session.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import java.time.Duration;
import java.util.List;

/** Tests whether a cluster commits writes, without changing a key or the revision. Thread-safe. */
public interface WriteProbe {

    /** The endpoints of all members, including those that are down; never empty. */
    List<Endpoint> endpoints();

    /**
     * Appends one empty entry to the Raft log through this member, and blocks until it is applied. The request does not
     * appear in the app's request log. If the connection forbids writes, the request is rejected without being sent.
     *
     * @return how long the write took
     */
    Duration send(Endpoint member) throws EtcdException, InterruptedException;
}
