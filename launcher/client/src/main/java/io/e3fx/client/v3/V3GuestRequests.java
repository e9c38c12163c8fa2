package io.e3fx.client.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.GuestRequests;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.StatusRequest;
import java.util.List;

/** Asks v3 members without a login. Thread-safe. */
record V3GuestRequests(V3Calls calls) implements GuestRequests {

    @Override
    public boolean isLoginPending() {
        return calls.isLoginPending();
    }

    @Override
    public boolean hasToken() {
        return calls.hasToken();
    }

    @Override
    public Reply<List<Member>> members(Endpoint address) throws EtcdException, InterruptedException {
        return V3Client.members(calls.asGuest(address));
    }

    @Override
    public Reply<MemberStats> stats(Endpoint address) throws EtcdException, InterruptedException {
        try {
            return V3Client.toStats(calls.asGuest(address).call(V3Method.STATUS, StatusRequest.getDefaultInstance()));
        } catch (RejectedException _) {
            return statsWithoutStatus(address);
        }
    }

    private Reply<MemberStats> statsWithoutStatus(Endpoint address) throws EtcdException, InterruptedException {
        try {
            return calls.guestStatus(address)
                    .map(status -> V3Client.minimalStats(
                            status.memberId(),
                            status.hasLeader() ? MemberStats.Role.UNKNOWN : MemberStats.Role.CANDIDATE));
        } catch (EtcdException failure) {
            if (failure.isFromLearner()) {
                return V3Client.learnerStats(address);
            }
            throw failure;
        }
    }
}
