package io.e3fx.launcher.cli.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.v2.AuthRole;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OpenKeyspaceWarningTest {
    @Test
    void warnsOnlyIfGuestCanWrite() {
        assertThat(warning("other").orElseThrow()).contains("role revoke guest");
        assertThat(warning("guest", "/*").orElseThrow()).contains("role revoke guest");
        assertThat(warning("guest", "/pub/*").orElseThrow()).contains("role get guest");
        assertThat(warning("guest")).isEmpty();
    }

    private static Optional<String> warning(String role, String... writable) {
        return OpenKeyspaceWarning.ofGuest(List.of(new AuthRole(role, List.of("/*"), List.of(writable))));
    }
}
