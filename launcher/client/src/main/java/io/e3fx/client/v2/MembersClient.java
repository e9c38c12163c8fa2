package io.e3fx.client.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.http.Failover;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Response;
import java.net.URI;
import java.util.List;

/**
 * A client for {@code /v2/members}, obtained from {@link V2Client#membership()}. The class documentation of
 * {@code V2Client} also applies here. The server rejects an unsafe membership change with HTTP status 500, which this
 * client reports as an {@link OutcomeUnknownException}. Thread-safe.
 */
public final class MembersClient {

    private static final int GONE = 410;

    private final Failover failover;

    MembersClient(Failover failover) {
        this.failover = failover;
    }

    /**
     * Adds a member, which must then be started.
     *
     * @param peerUrls at least one; rejected with HTTP status 409 if one is already in use
     */
    public Reply<Member> add(List<URI> peerUrls) throws EtcdException, InterruptedException {
        return failover.executeJson(
                Request.of(Request.Method.POST, "/v2/members").json(ClusterCodec.peers(peerUrls)),
                ClusterCodec::member);
    }

    /**
     * Replaces the peer URLs of a member.
     *
     * @param id the member ID; rejected with HTTP status 404 if unknown
     * @param peerUrls at least one; rejected with HTTP status 409 if another member uses one
     */
    public Reply<String> update(String id, List<URI> peerUrls) throws EtcdException, InterruptedException {
        return failover.execute(
                        Request.of(Request.Method.PUT, "/v2/members/" + id).json(ClusterCodec.peers(peerUrls)),
                        Response::text)
                .map(_ -> id);
    }

    /**
     * Removes a member, which then exits. Succeeds if the member had been removed already.
     *
     * @param id the member ID; rejected with HTTP status 404 if it never existed
     */
    public Reply<String> remove(String id) throws EtcdException, InterruptedException {
        return failover.execute(
                        Request.of(Request.Method.DELETE, "/v2/members/" + id),
                        status -> status == GONE,
                        Response::text)
                .map(_ -> id);
    }
}
