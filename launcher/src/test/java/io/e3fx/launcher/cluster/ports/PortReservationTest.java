package io.e3fx.launcher.cluster.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class PortReservationTest {

    @Test
    void skipsReservedPortRangeEvenIfPortsAreFree() throws Exception {
        try (PortReservation first = PortReservation.acquire(PortReservation.BLOCKS - 1);
                PortReservation second = PortReservation.acquire(PortReservation.BLOCKS - 1)) {
            assertThat(second.basePort()).isNotEqualTo(first.basePort());
        }
    }

    @Test
    void skipsPortRangeThatContainsBusyPort() throws Exception {
        PortReservation first = PortReservation.acquire(0);
        try (ServerSocket _ = new ServerSocket(first.basePort() + 11, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            first.close();
            try (PortReservation second = PortReservation.acquire(0)) {
                assertThat(second.basePort()).isNotEqualTo(first.basePort());
            }
        }
    }
}
