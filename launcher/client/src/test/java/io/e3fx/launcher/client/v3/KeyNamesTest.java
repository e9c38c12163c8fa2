package io.e3fx.launcher.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyNamesTest {

    @ParameterizedTest
    @ValueSource(strings = {"/a", "/registry/pods/default/x", "/a b/ü", "/a/∅", "/a/(b)"})
    void aKeyWithASlashInFrontIsItsOwnPath(String key) {
        assertThat(KeyNames.path(ByteString.copyFromUtf8(key), '/')).isEqualTo(key);
        assertThat(KeyNames.key(key)).isEqualTo(ByteString.copyFromUtf8(key));
    }

    @ParameterizedTest
    @CsvSource({"foo, /~foo", "foo/bar, /~foo/bar", "/, /∅~", "//, /∅~/∅~", "/a/, /a/∅~", "/a//b, /a/∅~/b", "a/, /~a/∅~"
    })
    void whatNoPathCanSayIsMarked(String key, String path) {
        String marked = path.replace('~', '\u2060');
        assertThat(KeyNames.path(ByteString.copyFromUtf8(key), '/')).isEqualTo(marked);
        assertThat(KeyNames.key(marked)).isEqualTo(ByteString.copyFromUtf8(key));
    }

    /** A tilde stands for a mark that is not seen. */
    @ParameterizedTest
    @CsvSource({
        "app:db:host, /~app/db/host",
        "app, /~app",
        ":app:, /app/∅~",
        "/registry/pods:a, /~∕~registry∕~pods/a",
        "a::b, /~a/∅~/b"
    })
    void anotherSeparatorMakesTheSameTree(String key, String path) {
        String made = KeyNames.path(key, ':');
        assertThat(made).isEqualTo("/\uFE01\u2060" + path.substring(1).replace('~', '\u2060'));
        assertThat(KeyNames.text(made)).isEqualTo(key);
        assertThat(KeyNames.seen(made)).isEqualTo(path.replace("~", ""));
    }

    @Test
    void whatIsPutBelowADirectoryIsSeparatedAsThat() {
        String directory = KeyNames.path("app:db", ':');
        assertThat(KeyNames.text(directory + "/host")).isEqualTo("app:db:host");
        assertThat(KeyNames.prefix(directory)).isEqualTo(ByteString.copyFromUtf8("app:db:"));
        assertThat(KeyNames.text(KeyNames.own(directory))).isEqualTo("app:db");
        assertThat(KeyNames.prefix(KeyNames.ROOT)).isEqualTo(ByteString.EMPTY);
    }

    @ParameterizedTest
    @CsvSource({
        "/, /a/b, /x, /x/b",
        "/, /a/b, '', /b",
        "/, a, /x, /x/a",
        "/, a/b, '', b",
        "':', a, x:y, x:y:a",
        "':', a:b, '', b",
        "':', :a:b, '', :b"
    })
    void aKeyThatIsMovedKeepsItsNameOnly(char separator, String key, String directory, String moved) {
        String to = directory.isEmpty() ? "/" : KeyNames.path(directory, separator);
        String path = KeyNames.in(to, KeyNames.path(key, separator), separator);
        assertThat(path).isEqualTo(KeyNames.path(moved, separator));
        assertThat(KeyNames.in("/", "/file", ':')).isEqualTo(KeyNames.path("file", ':'));
    }

    @Test
    void theKeyOfADirectoryStandsInItAndIsStillItself() {
        String own = KeyNames.own("/a/b");
        assertThat(own).startsWith("/a/b/(b)");
        assertThat(KeyNames.isOwn(own)).isTrue();
        assertThat(KeyNames.key(own)).isEqualTo(ByteString.copyFromUtf8("/a/b"));
        assertThat(KeyNames.isOwn("/a/b/(b)")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", "foo", "foo/bar", "/a//b", "a b", "/"})
    void outsideOfATreeAKeyIsCalledWhatItIs(String key) {
        assertThat(KeyNames.text(KeyNames.path(key, '/'))).isEqualTo(key);
        assertThat(KeyNames.seen(KeyNames.path(key, '/'))).doesNotContain("\u2060");
        assertThat(KeyNames.text(KeyNames.own("/a/b"))).isEqualTo("/a/b");
    }

    /** Among them bytes that are no text, the marks themselves, and halves of what is a letter. */
    @Test
    void anyBytesComeBack() {
        Random random = new Random(1);
        String[] parts = {"/", ":", "-", "a", "\u2060", "\uFE01", "\u2215", "∅", "(", ")", "\u00ff", "😀", "_"};
        for (int round = 0; round < 300_000; round++) {
            ByteString key = ByteString.EMPTY;
            for (int part = random.nextInt(6); part >= 0; part--) {
                ByteString text = ByteString.copyFromUtf8(parts[random.nextInt(parts.length)]);
                key = key.concat(random.nextInt(8) == 0 ? text.substring(text.size() - 1) : text);
            }
            char separator = KeyNames.SEPARATORS.charAt(round % KeyNames.SEPARATORS.length());
            String path = KeyNames.path(key, separator);
            assertThat(KeyNames.key(path)).isEqualTo(key);
            assertThat(KeyNames.path(KeyNames.text(path), separator)).isEqualTo(path);
        }
    }
}
