package io.e3fx.client.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.GuestRequests;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.members.MemberLocator.Location;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GuestLocatorTest {

    private static final Endpoint SURVIVOR = Endpoint.parse("a:1");

    @Test
    void currentListReplacesTheRememberedOne() throws Exception {
        KnownMembers remembered = new KnownMembers(Optional.empty(), List.of(member("a"), member("old")), Map.of());
        List<Member> current = List.of(member("a"), member("new"));
        EnteredAddresses entered = new EnteredAddresses(List.of(SURVIVOR), Map.of());
        GuestLocator locator = new GuestLocator(new OneSurvivor(current), remembered, entered, Scheduler.SYSTEM);

        assertThat(locator.locate(entered).orElseThrow().locations())
                .extracting(Location::member)
                .isEqualTo(current);
    }

    private static Member member(String id) {
        return MemberLocatorTest.member(id, id, id + ":1");
    }

    /** Lists its members for a guest, as etcd does before 3.4.42, 3.5.28 and 3.6.9. */
    private record OneSurvivor(List<Member> listed) implements GuestRequests {
        @Override
        public boolean isLoginPending() {
            return true;
        }

        @Override
        public boolean hasToken() {
            return false;
        }

        @Override
        public Reply<List<Member>> members(Endpoint address) throws EtcdException {
            return stats(address).map(_ -> listed);
        }

        @Override
        public Reply<MemberStats> stats(Endpoint address) throws EtcdException {
            if (!address.equals(SURVIVOR)) {
                throw new UnavailableException(address, new ConnectException());
            }
            return MemberLocatorTest.response("a", "a", address).stats();
        }
    }
}
