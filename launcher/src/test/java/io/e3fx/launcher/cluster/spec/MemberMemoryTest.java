package io.e3fx.launcher.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MemberMemoryTest {
    private static final long MIB = 1 << 20;

    @Test
    void sizesHeapForSnapshotOrSuggestsRemedyIfItCannotFit() throws Exception {
        long machine = 16_384 * MIB;
        Optional<MemberMemory> small = Optional.of(MemberMemory.parse("2g"));

        assertThat(MemberMemory.requiredFor(380 * MIB, Optional.empty(), 3, machine))
                .isEmpty();
        assertThat(MemberMemory.requiredFor(1000 * MIB, Optional.empty(), 3, machine))
                .contains(new MemberMemory(5376));
        assertThat(MemberMemory.requiredFor(570 * MIB, small, 3, machine)).isEqualTo(small);
        assertThatThrownBy(() -> MemberMemory.requiredFor(572 * MIB, small, 3, machine))
                .hasMessageContaining("use --memory 3g");
        assertThatThrownBy(() -> MemberMemory.requiredFor(4000 * MIB, Optional.empty(), 3, machine))
                .hasMessageContaining("--members 1");
    }

    @ParameterizedTest
    @CsvSource({"128m, 128m", "2048M, 2g", "1.5g, 1536m", "8Gi, 8g", "8 GB, 8g", "512MiB, 512m", "1024g, 1024g"})
    void parsesCommonSizeNotations(String text, String expected) {
        assertThat(MemberMemory.parse(text)).hasToString(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "8", "127m", "1025g", "-1g", "1,5g", "lots", "999999999g"})
    void rejectsInvalidSizes(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> MemberMemory.parse(text));
    }
}
