package io.e3fx.client.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Write;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TreePathTest {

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
                        .map(text -> TreePath.of(text).label()))
                .containsExactly(
                        "foo", "/foo", "\"foo \"", "\"foo\\r\"", "\"/foo \"", "\"fo\\u200bo\"", "é", "\"e\\u0301\"");
    }

    @Test
    void quotesKeyOnlyIfItHasCharactersThatTextFieldCannotHold() {
        assertThat(TreePath.of("foo ").text()).isEqualTo("foo ");
        assertThat(TreePath.of("foo\r").text()).isEqualTo("\"foo\\r\"");
        assertThat(TreePath.of(Bytes.of(new byte[] {'a', (byte) 0xff}), '/').text())
                .isEqualTo("\"a\\xff\"");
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
        assertThat(TreePath.parse(typed, '/')).isEqualTo(TreePath.of(key));
    }

    @Test
    void keysRoundTripThroughTextAndHaveUniqueLabels() {
        Random random = new Random(1);
        Map<List<Object>, TreePath> rows = new HashMap<>();
        for (int i = 0; i < 20_000; i++) {
            Bytes bytes = Bytes.EMPTY;
            for (int part = random.nextInt(5); part >= 0; part--) {
                bytes = bytes.concat(PARTS.get(random.nextInt(PARTS.size())));
            }
            char separator = random.nextBoolean() ? '/' : ':';
            TreePath plain = TreePath.of(bytes, separator);
            assertThat(TreePath.parse(plain.toString(), separator)).isEqualTo(plain);
            for (TreePath key : List.of(plain, plain.asOwnKey())) {
                assertThat(rows.computeIfAbsent(List.of(separator, key.parent(), key.label()), _ -> key))
                        .isEqualTo(key);
                for (TreePath above : key.ancestors()) {
                    assertThat(key.isAtOrBelow(above)).isTrue();
                    assertThat(above.isAtOrBelow(key)).isFalse();
                    assertThat(key.ancestorDirectlyBelow(above).parent()).isEqualTo(above);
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
    void movingKeyIntoAnotherDirectoryKeepsItsLastSegment(
            char separator, String key, String directory, String expected) {
        assertThat(TreePath.parse(key, separator).movedInto(TreePath.parse(directory, separator), separator))
                .isEqualTo(TreePath.parse(expected, separator));
    }

    @Test
    void renamingDirectoryMovesItsKeys() {
        TreePath source = TreePath.of("/a");
        assertThat(TreePath.of("/a/b/c").moved(source, TreePath.of("x"))).isEqualTo(TreePath.of("x/b/c"));
        assertThat(TreePath.of("/a/b/c").moved(source, TreePath.parse("x:y", ':')))
                .isEqualTo(TreePath.parse("x:y:b:c", ':'));
        assertThat(source.asOwnKey().moved(source, TreePath.of("/x")))
                .isEqualTo(TreePath.of("/x").asOwnKey());
        assertThat(TreePath.of("/a/").moved(source, TreePath.of("/x"))).isEqualTo(TreePath.of("/x/"));
        assertThat(TreePath.of("/a/b").moved(source, TreePath.ROOT)).isEqualTo(TreePath.of("/b"));
        assertThat(TreePath.of("foo").moved(TreePath.ROOT, source)).isEqualTo(TreePath.of("/a/foo"));
        assertThat(TreePath.of("foo").moved(TreePath.ROOT, TreePath.ROOT)).isEqualTo(TreePath.of("foo"));
    }

    @Test
    void differentPathsOfOneKeyConvertToSameKey() {
        TreePath path = TreePath.of("/a:b");
        assertThat(List.of(path, path.asOwnKey(), TreePath.of(path.bytes(), ':')))
                .doesNotHaveDuplicates()
                .extracting(TreePath::key)
                .containsOnly(Key.of("/a:b"));
    }

    @Test
    void directoryDeleteUsesPrefixEndingInItsSeparator() {
        TreePath directory = TreePath.of(Bytes.of("a/"), ':');
        assertThat(directory.deleteAll().prefix()).isEqualTo(Bytes.of("a/:"));
        assertThat(TreePath.deletedBy(directory.deleteAll())).isEqualTo(directory);
        assertThat(TreePath.deletedBy(TreePath.ROOT.deleteAll())).isEqualTo(TreePath.ROOT);
    }

    @Test
    void prefixDeleteRejectsAWiderOrUnrelatedPrefix() {
        for (String prefix : List.of("", "/a", "/b/")) {
            assertThatThrownBy(() -> new Write.DeletePrefix(Key.of("/a"), Bytes.of(prefix), OptionalLong.empty()))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
