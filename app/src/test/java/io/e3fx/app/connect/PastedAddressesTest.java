package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.e3fx.client.transport.Endpoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PastedAddressesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a:1 http://b",
                "a:1\thttp://b",
                "a:1\u00a0http://b\u200b",
                "a:1; http://b;",
                "a:1\r\nhttp://b\r\n",
                "\ufeffa:1,\nhttp://b",
                "\"a:1,http://b\"",
                "“a:1”、‘http://b’",
                "['a:1', 'http://b']",
                "[a:1 http://b]",
                "[\n  \"a:1\", // first\n  \"http://b\"\n]",
                "# c:1\n- a:1 # old: c:1\n- 'http://b'\n",
                "etcd:\n  endpoints:\n    - a:1\n    - http://b\n",
                "\"endpoints\": [\"a:1\", \"http://b\"],",
                "ETCD_ENDPOINTS=a:1,http://b",
                "地址：\na：1，http：//b。"
            })
    void readsAList(String text) {
        assertThat(PastedAddresses.read(text)).isEqualTo("a:1,http://b");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "127。0。0。1：２３７９ | 127.0.0.1:2379",
                "etcd1;etcd2 | etcd1,etcd2",
                "[10.0.0.1:2379] | 10.0.0.1:2379",
                "https://[10.0.0.1]:2379 | https://10.0.0.1:2379",
                "[[::1]:1, \"[fe80::1%eth0]\"] | [::1]:1,[fe80::1%eth0]",
                "[::1]:1 [::2]:2 | [::1]:1,[::2]:2"
            })
    void readsHosts(String text, String addresses) {
        assertThat(PastedAddresses.read(text)).isEqualTo(addresses);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "[::1]", "[::1]:2379", "[::1],[::2]", "::1", ":2379", "a:1, b ,", "etcd1:", "http://a/"})
    void keepsAPlainList(String text) {
        assertThat(PastedAddresses.read(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "production a:1",
                "a:1 (leader)",
                "a b",
                "a: 2379",
                "# a:1",
                "[]",
                "hosts:\n- a:1\nkey: user.rpc",
                "user=root\nendpoints=a:1"
            })
    void makesNoHostOfAnotherWord(String text) {
        String read = BareHosts.withPort(PastedAddresses.read(text), "");
        assertThatIllegalArgumentException().isThrownBy(() -> Endpoint.parseList(read));
    }
}
