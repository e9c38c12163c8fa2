package io.e3fx.node.api.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.api.http.RequestTarget;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.KeyPaths;
import org.junit.jupiter.api.Test;

final class KeysEndpointTest {
    @Test
    void decodesPathIntoArbitraryKeyBytes() {
        assertThat(key("/v2/keys")).isEqualTo(KeyPath.ROOT);
        assertThat(key("/v2/keys/")).isEqualTo(KeyPath.ROOT);
        assertThat(key("/v2/keys/x%2Fy/?a#b")).isEqualTo(KeyPaths.of("/x/y"));
        assertThat(key("/v2/keys/\u00fc+%C3%BC")).isEqualTo(KeyPaths.of("/\u00fc+\u00fc"));
        assertThat(key("/v2/keys/%FF%00")).isEqualTo(KeyPath.parse(new byte[] {'/', (byte) 0xff, 0}));
    }

    private static KeyPath key(String target) {
        return KeysEndpoint.key(RequestTarget.parse(target).orElseThrow());
    }
}
