package io.e3fx.client.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.transport.Endpoint;
import java.util.List;

/** What members reveal without a login. It sends no password or token, so it may ask any address. Thread-safe. */
public interface GuestRequests {

    /** Whether the client that this belongs to must log in before its next request. */
    boolean isLoginPending();

    /** Whether the requests of that client carry a token. */
    boolean hasToken();

    /** Returns the member list, which recent releases of etcd deny to a guest. */
    Reply<List<Member>> members(Endpoint address) throws EtcdException, InterruptedException;

    Reply<MemberStats> stats(Endpoint address) throws EtcdException, InterruptedException;
}
