package io.e3fx.client.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.os.OperatingSystem;
import org.junit.jupiter.api.Test;

class SystemTrustStoreTest {

    @Test
    void httpsNeedsCustomSslContextEvenWithoutTlsFiles() {
        assertThat(TlsFiles.none().isNeededFor(Endpoint.parseList("http://a:1,https://b:1")))
                .isTrue();
        assertThat(TlsFiles.none().isNeededFor(Endpoint.parseList("http://a:1")))
                .isFalse();
    }

    @Test
    void reportsUnreadableSystemTrustStore() {
        OperatingSystem other = OperatingSystem.current().isWindows() ? OperatingSystem.MAC : OperatingSystem.WINDOWS;

        assertThatIOException()
                .isThrownBy(() -> SystemTrustStore.certificates(other))
                .withMessageContaining("cannot read the system's CA certificates");
    }
}
