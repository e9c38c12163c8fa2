package io.e3fx.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class NoJvmNameLookupTest {
    @Test
    void namesTheJvmWithoutALookupAndResolvesOtherNames() throws Exception {
        assertThat(ManagementFactory.getRuntimeMXBean().getName()).endsWith("@localhost");
        assertThat(InetAddress.getByName("localhost").isLoopbackAddress()).isTrue();
    }
}
