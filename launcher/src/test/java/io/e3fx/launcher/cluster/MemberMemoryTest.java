package io.e3fx.launcher.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberMemoryTest {

    @ParameterizedTest
    @CsvSource({"128m, 128m", "2048M, 2g", "1.5g, 1536m", "8Gi, 8g", "8 GB, 8g", "512MiB, 512m", "1024g, 1024g"})
    void sizesAreReadAsDockerKubernetesAndPeopleWriteThem(String text, String expected) {
        assertThat(MemberMemory.parse(text)).hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "8", "127m", "1025g", "-1g", "1,5g", "lots", "999999999g"})
    void otherTextsAreRejected(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> MemberMemory.parse(text));
    }
}
