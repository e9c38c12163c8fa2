package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.text.SimilarWord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SimilarFlagTest {

    @ParameterizedTest
    @CsvSource({
        "nam, name",
        "listen-client-url, listen-client-urls",
        "listen_client_urls, listen-client-urls",
        "LISTEN_CLIENT_URLS, listen-client-urls",
        "heartbeat, heartbeat-interval",
        "election-timout, election-timeout",
        "intial-cluster, initial-cluster",
        "cert_file, cert-file",
        "peer-crl, peer-crl-file",
        "client-cert, client-cert-auth",
        "hepl, help"
    })
    void suggestsIntendedFlag(String word, String flag) {
        assertThat(SimilarWord.closest(word, Flags.NAMES)).contains(flag);
    }

    @Test
    void breaksTiesAlphabetically() {
        assertThat(SimilarWord.closest("ac", List.of("b", "ad", "ab"))).contains("ab");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls-version", "wal", "port-2379-tcp-addr", "li", "1", ""})
    void suggestsNothingForDissimilarWord(String word) {
        assertThat(SimilarWord.closest(word, List.of("fault-injection", "listen-client-urls", "cors")))
                .isEmpty();
        assertThat(SimilarWord.hint(word, List.of("fault-injection"), name -> "--" + name))
                .isEmpty();
    }

    @Test
    void suggestsNothingForWordOverHundredCharacters() {
        String longest = "x".repeat(100);

        assertThat(SimilarWord.closest(longest, List.of(longest))).contains(longest);
        assertThat(SimilarWord.closest(longest + "x", List.of(longest))).isEmpty();
    }

    @Test
    void neverSuggestsObsoleteFlags() {
        assertThat(SimilarWord.closest("w", Flags.NAMES)).isEmpty();
        assertThat(Flags.SETTINGS).doesNotContain("v", "force", "help", "version");
    }
}
