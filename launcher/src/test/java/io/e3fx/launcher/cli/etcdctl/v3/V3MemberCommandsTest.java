package io.e3fx.launcher.cli.etcdctl.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class V3MemberCommandsTest {

    @Test
    void omitsAUnixSocketUnlessTheMemberHasNoOtherUrl() {
        assertThat(V3MemberCommands.clientUrls(List.of("http://a:2379", "unix://a:1", "https://a:2389")))
                .containsExactly("http://a:2379", "https://a:2389");
        assertThat(V3MemberCommands.clientUrls(List.of("unixs:///run/etcd"))).containsExactly("unixs:///run/etcd");
    }
}
