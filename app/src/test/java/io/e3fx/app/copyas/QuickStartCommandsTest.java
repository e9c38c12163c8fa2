package io.e3fx.app.copyas;

import static io.e3fx.os.OperatingSystem.LINUX;
import static io.e3fx.os.OperatingSystem.WINDOWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import org.junit.jupiter.api.Test;

class QuickStartCommandsTest {

    private static final RequestText MEMBER = new RequestText(Endpoint.parse("http://127.0.0.1:2379")).on(LINUX);

    @Test
    void overridesTheApiAndEndpointsOfTheShell() {
        String etcdctl = "ETCDCTL_API=3 etcdctl --endpoints http://127.0.0.1:2379 ";
        assertThat(QuickStartCommands.ETCDCTL.lines(MEMBER))
                .contains(etcdctl + "put hello world", etcdctl + "get hello");
    }

    @Test
    void includesCurlCommandForEachApi() {
        assertThat(QuickStartCommands.CURL_V3.lines(MEMBER).getLast())
                .startsWith("curl -L http://127.0.0.1:2379/v3/kv/range ")
                .endsWith(" -d '{\"key\":\"aGVsbG8=\"}'");
        assertThat(QuickStartCommands.CURL_V2.lines(MEMBER)).contains("curl -L http://127.0.0.1:2379/v2/keys/hello");
        assertThat(QuickStartCommands.CURL_V2.lines(MEMBER.on(WINDOWS)))
                .contains("curl.exe -L http://127.0.0.1:2379/v2/keys/hello");
    }
}
