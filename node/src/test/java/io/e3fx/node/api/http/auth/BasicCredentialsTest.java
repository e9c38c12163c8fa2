package io.e3fx.node.api.http.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the parsing of Basic credentials. The expected results match what a real etcd accepted and rejected. */
class BasicCredentialsTest {
    @Test
    void missingOrEmptyHeaderMeansNoCredentials() {
        assertThat(of("")).isEqualTo(new BasicCredentials.None());
    }

    @ParameterizedTest
    @CsvSource({
        "Basic, root:p, root, p",
        "bAsIc, root:p, root, p",
        "Basic, a:s:t, a, s:t",
        "Basic, a:, a, ''",
        "Basic, :p, '', p",
        "Basic, \u00e9:\u65e5, \u00e9, \u65e5",
    })
    void nameEndsAtTheFirstColon(String scheme, String both, String name, String password) {
        BasicCredentials credentials = of(scheme + " " + encoded(both));

        assertThat(credentials).isInstanceOf(BasicCredentials.Basic.class);
        BasicCredentials.Basic basic = (BasicCredentials.Basic) credentials;
        assertThat(basic.user()).isEqualTo(name);
        assertThat(basic.password()).isEqualTo(password.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x",
                "Basic",
                "Basic ",
                "Basic cm9vdA==", // no colon
                "Basic cm9vdDpwcA", // no padding
                "Basic cm9vdDpw=",
                "Basic  cm9vdDpw",
                "Basic cm9v dDpw",
                "Basic cm9vdDp_",
                "Basic cm9vdDpw\u00e9",
                "Bearer cm9vdDpw",
            })
    void unparsableHeaderIsMalformed(String header) {
        assertThat(of(header)).isEqualTo(new BasicCredentials.Malformed());
    }

    @Test
    void passwordMayContainAnyBytes() {
        byte[] both = "a:\u0000\u00ff".getBytes(ISO_8859_1);

        assertThat(of("Basic " + Base64.getEncoder().encodeToString(both)))
                .isInstanceOfSatisfying(
                        BasicCredentials.Basic.class,
                        basic -> assertThat(basic.password()).containsExactly(0, 0xff));
    }

    @Test
    void toStringHidesCredentials() {
        assertThat(of("Basic " + encoded("root:hunter2"))).hasToString("Basic[]");
    }

    private static String encoded(String both) {
        return Base64.getEncoder().encodeToString(both.getBytes(UTF_8));
    }

    private static BasicCredentials of(String header) {
        return BasicCredentials.of(header);
    }
}
