package io.e3fx.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyTest {

    private static final List<Bytes> PARTS = Stream.concat(
                    Stream.of(
                                    "/",
                                    "/",
                                    ":",
                                    "a",
                                    "_",
                                    " ",
                                    "\r",
                                    "\"",
                                    "\\",
                                    "(",
                                    ")",
                                    "x41",
                                    "é",
                                    "e\u0301",
                                    "\u2060",
                                    "😀",
                                    "\uDB40\uDC01",
                                    "\uFFFD")
                            .map(Bytes::of),
                    Stream.of(
                            Bytes.of(new byte[] {(byte) 0xff}),
                            Bytes.of(new byte[] {(byte) 0xc3}),
                            Bytes.of(new byte[1])))
            .toList();

    @Test
    void displaysLookalikeKeysDistinctly() {
        assertThat(Stream.of("foo", "/foo", "foo ", "foo\r", "/foo ", "fo\u200bo", "é", "e\u0301")
                        .map(text -> Key.of(text).label()))
                .containsExactly(
                        "foo", "/foo", "\"foo \"", "\"foo\\r\"", "\"/foo \"", "\"fo\\u200bo\"", "é", "\"e\\u0301\"");
    }

    @Test
    void copiesKeyVerbatimUnlessTextFieldWouldAlterIt() {
        assertThat(Key.of("foo ").text()).isEqualTo("foo ");
        assertThat(Key.of("foo\r").text()).isEqualTo("\"foo\\r\"");
        assertThat(Key.of(Bytes.of(new byte[] {'a', (byte) 0xff}), '/').text()).isEqualTo("\"a\\xff\"");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '\'',
            value = {
                "' /a/b/ ', /a/b",
                "'\"/a \"/b', '/a /b'",
                "'\"a', '\"a'",
                "'\"\\q\"', '\"\\q\"'",
                "'\"\\U00110000\"', '\"\\U00110000\"'"
            })
    void parsesTextVerbatimUnlessValidlyQuoted(String typed, String key) {
        assertThat(Key.parse(typed, '/')).isEqualTo(Key.of(key));
    }

    @Test
    void keysRoundTripThroughTextAndHaveUniqueLabels() {
        Random random = new Random(1);
        Map<List<Object>, Key> rows = new HashMap<>();
        for (int i = 0; i < 20_000; i++) {
            Bytes bytes = Bytes.EMPTY;
            for (int part = random.nextInt(5); part >= 0; part--) {
                bytes = bytes.concat(PARTS.get(random.nextInt(PARTS.size())));
            }
            char separator = random.nextBoolean() ? '/' : ':';
            Key plain = Key.of(bytes, separator);
            assertThat(Key.parse(plain.toString(), separator)).isEqualTo(plain);
            for (Key key : List.of(plain, plain.own())) {
                assertThat(rows.computeIfAbsent(List.of(separator, key.parent(), key.label()), _ -> key))
                        .isEqualTo(key);
                for (Key above : key.ancestors()) {
                    assertThat(key.isAtOrBelow(above)).isTrue();
                    assertThat(above.isAtOrBelow(key)).isFalse();
                    assertThat(key.childOf(above).parent()).isEqualTo(above);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/, /a/b, /x, /x/b",
        "/, /a/b, /, /b",
        "/, a, /x, /x/a",
        "/, a/b, /, b",
        ":, a:b, x:y, x:y:b",
        ":, a:b, /, b"
    })
    void keyKeepsItsNameInAnotherDirectory(char separator, String key, String directory, String expected) {
        assertThat(Key.parse(key, separator).in(Key.parse(directory, separator), separator))
                .isEqualTo(Key.parse(expected, separator));
    }

    @Test
    void renamingDirectoryMovesItsKeys() {
        Key source = Key.of("/a");
        assertThat(Key.of("/a/b/c").moved(source, Key.of("x"))).isEqualTo(Key.of("x/b/c"));
        assertThat(Key.of("/a/b/c").moved(source, Key.parse("x:y", ':'))).isEqualTo(Key.parse("x:y:b:c", ':'));
        assertThat(source.own().moved(source, Key.of("/x")))
                .isEqualTo(Key.of("/x").own());
        assertThat(Key.of("/a/").moved(source, Key.of("/x"))).isEqualTo(Key.of("/x/"));
        assertThat(Key.of("/a/b").moved(source, Key.ROOT)).isEqualTo(Key.of("/b"));
        assertThat(Key.of("foo").moved(Key.ROOT, source)).isEqualTo(Key.of("/a/foo"));
        assertThat(Key.of("foo").moved(Key.ROOT, Key.ROOT)).isEqualTo(Key.of("foo"));
    }
}
