package org.eclipse.jetty.http2.hpack.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorityHttpFieldTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:2379, 127.0.0.1, 2379",
        "etcd1, etcd1, -1",
        "'127.0.0.1:2379,127.0.0.2:2380', 127.0.0.1, 2379",
        "'[::1]:2379,[::2]:2380', [::1], 2379",
        "[::1]:2379, [::1], 2379",
        "http://127.0.0.1:2379, 127.0.0.1, 2379",
        "https://[::1]:2379, [::1], 2379",
        ":2379, localhost, 2379",
        "#initially=[127.0.0.1:2379], 127.0.0.1, 2379",
        "#initially=[http://etcd1:2379;http://etcd2:2379], etcd1, 2379"
    })
    void extractsHostFromEtcdClientAuthorities(String authority, String host, int port) {
        AuthorityHttpField field = new AuthorityHttpField(authority);

        assertThat(field.getHost()).isEqualTo(host);
        assertThat(field.getPort()).isEqualTo(port);
    }
}
