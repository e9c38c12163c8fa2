package io.e3fx.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaseIdsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            694d77aa9e38260f     | [7587852521871779343]
            0X694D77AA9E38260F   | [7587852521871779343]
            7587852521871779343  | [7587852521871779343]
            10                   | [16, 10]
            7                    | [7]
            0x10                 | [16]
            0000000000000010     | [16]
            -10                  | [-16, -10]
            -00000000000001a     | [-26]
            ffffffffffffffff     | [-1]
            18446744073709551615 | [-1]
            18446744073709551616 | []
            -9223372036854775808 | [-9223372036854775808]
            -9223372036854775809 | []
            1ffffffffffffffff    | []
            0x                   | []
            ''                   | []
            1.5e18               | []
            """)
    void readsIdsAsClientsPrintThem(String text, String ids) {
        assertThat(LeaseIds.readings(text)).hasToString(ids);
    }
}
