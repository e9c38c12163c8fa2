package io.e3fx.client.tls;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.e3fx.os.OperatingSystem;
import org.junit.jupiter.api.Test;

class SystemTrustStoreTest {

    @Test
    void reportsAStoreThatJavaCannotRead() {
        OperatingSystem other = OperatingSystem.current().isWindows() ? OperatingSystem.MAC : OperatingSystem.WINDOWS;

        assertThatIOException()
                .isThrownBy(() -> SystemTrustStore.certificates(other))
                .withMessageContaining("cannot read the system's CA certificates");
    }
}
