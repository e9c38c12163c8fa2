package io.e3fx.client.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTest {

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:2379, http://127.0.0.1:2379",
        "http://localhost:2379/, http://localhost:2379",
        "https://etcd.example:1, https://etcd.example:1",
        "http://[::1]:2379, http://[::1]:2379",
        "127.0.0.1:2379, http://127.0.0.1:2379",
        "' etcd1:2379 ', http://etcd1:2379",
        "project_etcd_1:2379/, http://project_etcd_1:2379"
    })
    void normalizesUrlsEnteredByUser(String typed, String url) {
        assertThat(Endpoint.parse(typed)).hasToString(url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "ftp://x",
                "http://",
                "http://a b",
                "http://h:1/v2",
                "http://h:1?x",
                "http://u:p@h:1",
                "http://u:p@h_1:1",
                "http://256.1.1.1:1",
                "http://a_b:x"
            })
    void rejectsInvalidClientUrls(String typed) {
        assertThatThrownBy(() -> Endpoint.parse(typed)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:2379, 127.0.0.1, 2379",
        "http://[::1]:2379, [::1], 2379",
        "http://[::1], [::1], 80",
        "https://etcd.example, etcd.example, 443",
        "http://project_etcd_1:2379, project_etcd_1, 2379",
        "https://project_etcd_1, project_etcd_1, 443"
    })
    void extractsHostAndPort(String url, String host, int port) {
        assertThat(Endpoint.parse(url).host()).isEqualTo(host);
        assertThat(Endpoint.parse(url).port()).isEqualTo(port);
    }

    @Test
    void listsAreSplitAtCommas() {
        assertThat(Endpoint.parseList("http://a:1, b:2,,http://a:1")).hasToString("[http://a:1, http://b:2]");
        assertThatThrownBy(() -> Endpoint.parseList(",")).isInstanceOf(IllegalArgumentException.class);
    }
}
