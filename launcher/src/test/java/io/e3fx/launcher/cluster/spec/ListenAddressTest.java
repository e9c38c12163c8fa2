package io.e3fx.launcher.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenAddressTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        172.17.0.1 | http://127.0.0.1:2379,http://172.17.0.1:2379 | http://172.17.0.1:2379 | http://172.17.0.1:2379
        FD00:0::1 | http://127.0.0.1:2379,http://[fd00::1]:2379 | http://[fd00::1]:2379 | http://[fd00::1]:2379
        [::1] | http://127.0.0.1:2379,http://[::1]:2379 | http://[::1]:2379 | http://[::1]:2379
        0.0.0.0 | http://0.0.0.0:2379 | http://127.0.0.1:2379 | http://host.docker.internal:2379
        :: | http://[::]:2379 | http://127.0.0.1:2379 | http://host.docker.internal:2379
        """)
    void changesOnlyClientUrls(String address, String listened, String advertised, String forContainers) {
        ClusterSpec spec = ClusterSpec.ANY.withListen(Optional.of(ListenAddress.parse(address)));
        ClusterLayout layout = ClusterLayout.of(
                Path.of("demo"),
                ClusterRecord.bootstrap(ClusterSpec.defaultPorts()).with(ClusterSettings.NONE.changedBy(spec)));
        MemberLayout member = layout.members().getFirst();

        assertThat(member.listenClientUrls()).isEqualTo(listened);
        assertThat(member.advertisedClientUrl()).hasToString(advertised);
        assertThat(layout.listenEndpoints().orElseThrow()).startsWith(forContainers + ",");
        assertThat(member.endpoint()).hasToString("http://127.0.0.1:2379");
        assertThat(member.peerUrl()).hasToString("http://127.0.0.1:2380");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0",
                "2379",
                "10.1",
                "010.0.0.1",
                "256.0.0.1",
                "localhost",
                "10.0.0.1:2379",
                "http://10.0.0.1",
                "fe80::1",
                "fd00::1%1"
            })
    void rejectsAllButPlainIpAddresses(String text) {
        assertThatThrownBy(() -> ListenAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + text + "' is ");
    }
}
