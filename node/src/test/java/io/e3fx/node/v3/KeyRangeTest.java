package io.e3fx.node.v3;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyRangeTest {
    private static final List<ByteString> KEYS = Stream.of("", "\0", "A", "a", "a\0", "a/", "aa", "b", "\u00e9")
            .map(ByteString::of)
            .toList();

    @Test
    void keysAreOrderedAsUnsignedBytes() {
        assertThat(KEYS.reversed().stream().sorted()).containsExactlyElementsOf(KEYS);
    }

    @Test
    void emptyRangeEndSelectsSingleKey() {
        assertThat(in("a", "")).containsExactly("a");
    }

    @Test
    void rangeEndIsExclusive() {
        assertThat(in("a", "b")).containsExactly("a", "a\0", "a/", "aa");
    }

    @Test
    void zeroByteRangeEndIsUnbounded() {
        assertThat(in("aa", "\0")).containsExactly("aa", "b", "\u00e9");
        assertThat(KEYS).allMatch(KeyRange.ALL::contains);
    }

    @Test
    void rangeEndAtOrBelowTheKeySelectsNothing() {
        assertThat(in("b", "a")).isEmpty();
        assertThat(in("a", "a")).isEmpty();
    }

    private static Stream<String> in(String key, String rangeEnd) {
        KeyRange range = new KeyRange(ByteString.of(key), ByteString.of(rangeEnd));
        return KEYS.stream().filter(range::contains).map(ByteString::toString);
    }
}
