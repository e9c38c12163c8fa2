package io.e3fx.app.shell.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterPinsTest {
    private static final MemberAddresses MEMBERS = new MemberAddresses("c1", Map.of("b", Endpoint.parse("b:2379")));
    private static final Origin SHOP = origin("shop", "http://a:2379");
    private static final ClusterPins PINS =
            ClusterPins.NONE.with(SHOP, Optional.of("c1")).withMembers(SHOP, Optional.of(MEMBERS));

    @ParameterizedTest
    @ValueSource(strings = {"https://a:2379", "http://a:2379 (ssh jump)", "http://a:2379,http://c:2379"})
    void otherAddressesOrAnotherTunnelForgetTheMembers(String addresses) {
        assertThat(PINS.afterEdit(SHOP, origin("shop", addresses)).members()).isEmpty();
    }

    @Test
    void onlyAnotherClusterForgetsTheMembers() {
        assertThat(PINS.with(SHOP, Optional.of("c1")).membersOf(SHOP)).contains(MEMBERS);
        assertThat(PINS.with(SHOP, Optional.of("c2")).members()).isEmpty();
        assertThat(PINS.with(SHOP, Optional.empty()).members()).isEmpty();
    }

    private static Origin origin(String name, String addresses) {
        return new Origin(name, Address.ofTexts(List.of(addresses.split(","))));
    }
}
