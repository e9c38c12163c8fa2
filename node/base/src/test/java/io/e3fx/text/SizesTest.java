package io.e3fx.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SizesTest {

    @ParameterizedTest
    @CsvSource({
        "0, 0 B, 0 B",
        "1023, 1023 B, 1.0 kB",
        "1024, 1.0 KiB, 1.0 kB",
        "20480, 20 KiB, 20 kB",
        "233472, 228 KiB, 234 kB",
        "278528, 272 KiB, 278 kB",
        "9961472, 9.5 MiB, 10 MB",
        "1048575, 1.0 MiB, 1.0 MB",
        "1447035, 1.4 MiB, 1.4 MB",
        "10445000, 10 MiB, 10 MB",
        "2097151, 2.0 MiB, 2.1 MB",
        "25165823, 24 MiB, 25 MB",
        "2147483648, 2.0 GiB, 2.1 GB",
        "9223372036854775807, 8388608 TiB, 9223372 TB",
    })
    void formatsSizesInBinaryAndDecimalUnits(long bytes, String binary, String decimal) {
        assertThat(Sizes.text(bytes)).isEqualTo(binary);
        assertThat(Sizes.decimalText(bytes)).isEqualTo(decimal);
    }
}
