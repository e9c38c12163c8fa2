package io.e3fx.app.session.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTest {

    @ParameterizedTest
    @CsvSource({
        "http://a:2379, http://A:2379, true, true",
        "http://a:2379, https://a:2379, true, false",
        "http://localhost:2379, http://127.0.0.1:2379, true, false",
        "http://a:2379, http://a:2380, false, false",
        "http://a:2379, http://a:2379 (ssh b), false, false",
        "http://a:2379 (ssh B), http://a:2379 (ssh b), false, false",
        "http://A:2379 (ssh b), http://a:2379 (ssh b), true, true",
        "http://[, http://[, true, true"
    })
    void passwordsUseAStricterRuleThanProtections(String one, String other, boolean isSamePlace, boolean isSameUrl) {
        assertThat(new Address(one).isSamePlace(new Address(other))).isEqualTo(isSamePlace);
        assertThat(new Address(one).isSameUrl(new Address(other))).isEqualTo(isSameUrl);
    }
}
