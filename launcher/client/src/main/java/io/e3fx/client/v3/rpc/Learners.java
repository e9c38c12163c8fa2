package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.messages.Member;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.StatusResponse;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The addresses at which a client has met a learner. A learner rejects most calls, and etcd's alert rules count each rejection as a failure. This is only a hint for routine calls, and never blocks one. Thread-safe.
 */
public final class Learners {

    private final Set<Endpoint> addresses = new HashSet<>();
    private List<Long> ids = List.of();
    private Optional<Endpoint> voter = Optional.empty();

    public synchronized boolean isAt(Endpoint address) {
        return addresses.contains(address);
    }

    /** Returns the address itself or, for a learner, that of the voter that has last listed the members. */
    synchronized Endpoint voterFor(Endpoint address) {
        return isAt(address) ? voter.orElse(address) : address;
    }

    synchronized void rejectedAt(Endpoint address) {
        addresses.add(address);
    }

    synchronized void record(Endpoint address, Message response) {
        if (response instanceof StatusResponse status) {
            if (status.getIsLearner()) {
                addresses.add(address);
            } else {
                addresses.remove(address);
            }
        } else if (response instanceof MemberListResponse list) {
            List<Long> listed = list.getMembersList().stream()
                    .filter(Member::getIsLearner)
                    .map(Member::getID)
                    .toList();
            boolean isAnyGone = listed.isEmpty() || !listed.containsAll(ids);
            if (isAnyGone) {
                addresses.clear();
            }
            ids = listed;
            addresses.remove(address);
            voter = Optional.of(address);
        }
    }
}
