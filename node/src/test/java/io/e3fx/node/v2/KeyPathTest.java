package io.e3fx.node.v2;

import static io.e3fx.node.v2.V2StoreRun.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyPathTest {
    @ParameterizedTest
    @ValueSource(strings = {"/a/b", "a/b", "/a/b/", "//a///b//"})
    void ignoresRedundantSlashes(String text) {
        assertThat(KeyPaths.of(text).names()).containsExactly(Bytes.of("a"), Bytes.of("b"));
        assertThat(KeyPaths.of(text)).hasToString("/a/b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "///"})
    void emptyPathIsRoot(String text) {
        assertThat(KeyPaths.of(text)).isEqualTo(KeyPath.ROOT);
        assertThat(KeyPaths.of(text).isRoot()).isTrue();
        assertThat(KeyPaths.of(text)).hasToString("/");
    }

    @Test
    void segmentAllowsAnyByteExceptSlash() {
        byte[] raw = {'/', (byte) 0xff, 0, ' ', '/', '.', '/', '.', '.'};

        KeyPath path = KeyPath.parse(raw);

        assertThat(path.depth()).isEqualTo(3);
        assertThat(path.text()).isEqualTo(Bytes.copyOf(raw, 0, raw.length));
    }

    @Test
    void rejectsEmptyName() {
        List<Bytes> names = List.of(Bytes.of("a"), Bytes.EMPTY);

        assertThatThrownBy(() -> new KeyPath(names)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> key("/a").child(Bytes.EMPTY)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void rejectsNameWithSlash() {
        Bytes name = Bytes.of("a/b");

        assertThatThrownBy(() -> KeyPath.ROOT.child(name)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void constructorCopiesSegmentList() {
        List<Bytes> names = new ArrayList<>(List.of(Bytes.of("a")));
        KeyPath path = new KeyPath(names);

        names.add(Bytes.of("b"));

        assertThat(path).isEqualTo(key("/a"));
    }

    @Test
    void childAndParentAreInverse() {
        KeyPath path = key("/a/b");

        assertThat(path.child(Bytes.of("c"))).isEqualTo(key("/a/b/c"));
        assertThat(KeyPaths.parent(path)).isEqualTo(key("/a"));
        assertThat(KeyPaths.parent(KeyPaths.parent(path))).isEqualTo(KeyPath.ROOT);
        assertThat(path.name()).isEqualTo(Bytes.of("b"));
    }

    @Test
    void returnsAncestorAtGivenDepth() {
        KeyPath path = key("/a/b/c");

        assertThat(path.first(0)).isEqualTo(KeyPath.ROOT);
        assertThat(path.first(2)).isEqualTo(key("/a/b"));
        assertThat(path.first(3)).isSameAs(path);
    }

    @ParameterizedTest
    @CsvSource({
        "/, /, true",
        "/, /a, true",
        "/a, /, false",
        "/a, /a, true",
        "/a, /a/b/c, true",
        "/a, /ab, false",
        "/a/b, /a, false",
        "/a/b, /a/c/b, false",
    })
    void pathIsAtOrAboveItselfAndItsDescendants(String above, String below, boolean expected) {
        assertThat(key(above).isAtOrAbove(key(below))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"/, 1", "/a, 2", "/a/b, 4", "/\u00e9, 3"})
    void textLengthCountsBytes(String path, int length) {
        assertThat(key(path).textLength()).isEqualTo(length);
        assertThat(key(path).text().length()).isEqualTo(length);
        assertThat(key(path).text()).isEqualTo(Bytes.of(path));
        assertThat(path.getBytes(UTF_8)).hasSize(length);
    }
}
