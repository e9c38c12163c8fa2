package io.e3fx.app.shell;

import static io.e3fx.os.OperatingSystem.LINUX;
import static io.e3fx.os.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import org.junit.jupiter.api.Test;

class QuickStartCommandsTest {

    @Test
    void passesEndpointsFlagOnlyForNonDefaultAddress() {
        assertThat(QuickStartCommands.lines(ApiVersion.V3, Endpoint.parse("http://127.0.0.1:2379"), LINUX))
                .contains("etcdctl put hello world", "etcdctl get hello");
        assertThat(QuickStartCommands.lines(ApiVersion.V3, Endpoint.parse("http://127.0.0.1:2389"), LINUX))
                .contains("etcdctl --endpoints 127.0.0.1:2389 get hello");
    }

    @Test
    void includesCurlCommandForEachApi() {
        Endpoint member = Endpoint.parse("http://127.0.0.1:2379");
        assertThat(QuickStartCommands.lines(ApiVersion.V3, member, LINUX))
                .contains("curl http://127.0.0.1:2379/v3/kv/range -d '{\"key\":\"aGVsbG8=\"}'");
        assertThat(QuickStartCommands.lines(ApiVersion.V2, member, LINUX))
                .contains("curl -L http://127.0.0.1:2379/v2/keys/hello");
        assertThat(QuickStartCommands.lines(ApiVersion.V2, member, WINDOWS))
                .contains("curl.exe -L http://127.0.0.1:2379/v2/keys/hello");
    }
}
