package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.format.kubernetes.Samples;
import io.e3fx.app.keys.search.Query.Place;
import io.e3fx.app.keys.search.SearchInput.Change;
import io.e3fx.app.keys.search.SearchInput.Choices;
import io.e3fx.app.keys.search.SearchInput.Lifetime;
import io.e3fx.app.keys.search.SearchInput.Size;
import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryTest {

    private static KeyNode key(String key, String value) {
        return node(key, Optional.of(value), Optional.empty(), 7);
    }

    private static KeyNode directory(String key) {
        return node(key, Optional.empty(), Optional.empty(), 7);
    }

    private static KeyNode node(String key, Optional<String> value, Optional<Duration> ttl, long modRevision) {
        return value.isEmpty()
                ? new DirectoryNode(TreePath.of(key), ttl.map(Instant.EPOCH::plus), ttl, modRevision, 1)
                : new KeyRow(TreePath.of(key), value.map(Bytes::of), ttl.map(Instant.EPOCH::plus), ttl, modRevision, 1);
    }

    private static Query words(String words, Place place) {
        return new SearchInput(TreePath.ROOT, words, Case.IGNORED, Kind.WORDS, place, Choices.ANY).query('/', 0);
    }

    private static Query expression(String words, Place place) {
        return new SearchInput(TreePath.ROOT, words, Case.EXACT, Kind.EXPRESSION, place, Choices.ANY).query('/', 0);
    }

    private static Query choices(Lifetime lifetime, Size size, Change change) {
        Choices choices = new Choices(lifetime, size, change, false);
        return new SearchInput(TreePath.ROOT, "", Case.EXACT, Kind.WORDS, Place.NAMES, choices).query('/', 100);
    }

    private static Optional<String> excerpt(Query query, KeyNode node) {
        return query.hit(node).map(Hit::excerpt);
    }

    @Test
    void keyDoesNotMatchJustBecauseItsDirectoryDoes() {
        Query config = words("CONFIG", Place.NAMES);
        assertThat(config.hit(directory("/app/config"))).isPresent();
        assertThat(config.hit(key("/app/config/url", "config"))).isEmpty();
        assertThat(words("config/u", Place.NAMES).hit(key("/app/config/url", "")))
                .isPresent();
        assertThat(expression("^/app/.*l$", Place.NAMES).hit(key("/app/config/url", "")))
                .isPresent();
        assertThat(expression("CONFIG", Place.NAMES).hit(directory("/app/config")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "*.yaml, /a/b.YAML, true",
        "*.yaml, b.yaml, true",
        "*.yaml, /a/b.yaml.old, false",
        "*.yaml, /a.yaml/b, false",
        "*.yaml, /a/byaml, false",
        "db*, /a/db, true",
        "db*, /a/mydb, false",
        "*db*, /a/mydb1, true",
        "ab*ba, /aba, false",
        "a/*/c, /x/a/b/c, true",
        "/a/*/c, /x/a/b/c, false",
        "/a/*/c, /a/b/b/c, false",
        "/a/*/c, /a/c, false",
        "/a/**/c, /a/b/b/c, true",
        "/a/**/c, /a/c, true",
        "/a/**/c, /a/bc, false",
        "/a/**/*.c, /a/b.c, true",
        "/a/*/, /a/*/b, true",
        "[a]?*, /[a]?b, true",
        "[a]?*, /ab, false"
    })
    void matchesWildcardsInNames(String pattern, String name, boolean isMatch) {
        assertThat(words(pattern, Place.NAMES).hit(key(name, "")).isPresent()).isEqualTo(isMatch);
    }

    @Test
    void wildcardUsesSeparatorAndCaseRule() {
        Glob glob = new Glob("a:*:c", ':', Case.EXACT, /* isAnchored= */ false);
        assertThat(Stream.of("a:b/b:c", "a:b:b:c", "a:b:C").filter(name -> glob.matches(name, false)))
                .containsExactly("a:b/b:c");
    }

    @Test
    void manyWildcardsDoNotBacktrack() {
        assertThat(words("*a".repeat(50) + "b*", Place.NAMES).hit(key("/" + "a".repeat(1_000), "")))
                .isEmpty();
    }

    @Test
    void excerptShowsMatchingPartOfValue() {
        Query port = words("port", Place.NAMES_AND_VALUES);
        assertThat(excerpt(port, key("/db", "host=a\nport=5432\nuser=b"))).contains("\u2026 port=5432 user=b");
        assertThat(excerpt(port, key("/db", "x".repeat(500) + "port=1")))
                .contains("\u2026 " + "x".repeat(45) + "port=1");
        assertThat(excerpt(port, key("/port", "5432\n"))).contains("5432");
        assertThat(port.hit(key("/db", "5432"))).isEmpty();
        assertThat(words("port", Place.VALUES).hit(key("/port", "5432"))).isEmpty();
        assertThat(words("port", Place.NAMES).hit(key("/db", "port"))).isEmpty();
    }

    @Test
    void matchesJsonValueAsWrittenAndAsDecoded() {
        KeyNode route = key("/route", "{\"u\":\"\\/api\\/orders\",\"c\":\"\\u5317\\u4eac\"}");
        String decoded = "{\"u\":\"/api/orders\",\"c\":\"\u5317\u4eac\"}";
        assertThat(excerpt(words("/API/orders", Place.VALUES), route)).contains(decoded);
        String shown = decoded.replace("/", "\\/");
        assertThat(excerpt(words("\u5317\u4eac", Place.NAMES_AND_VALUES), route))
                .contains(shown);
        assertThat(excerpt(words(shown, Place.VALUES), route)).contains(shown);
        assertThat(excerpt(expression("/api/\\w+", Place.VALUES), route)).contains(decoded);
        assertThat(excerpt(words("\\/api", Place.VALUES), route)).contains(shown);
        assertThat(excerpt(words("\\u5317", Place.VALUES), route))
                .contains(route.value().orElseThrow().text());
        assertThat(words("\u5317", Place.VALUES).hit(key("/path", "C:\\u5317"))).isEmpty();
    }

    @Test
    void marksJsonThatIsStoredInAnotherLayout() {
        Hit hit = words("plan\": \"te", Place.VALUES)
                .hit(key("/t", "{\"n\":5,\"plan\":\"team\"}"))
                .orElseThrow();
        assertThat(hit.excerpt().substring(hit.match().start(), hit.match().end()))
                .isEqualTo("plan\":\"te");
    }

    @Test
    void findsSettingsBesidesTheText() {
        Query seven = words("\"id\":\"7\"", Place.VALUES);
        assertThat(excerpt(seven, key("/a", "{\"up\":{\"id\":7}}"))).contains("up.id: 7");
        assertThat(excerpt(words("id: 7", Place.VALUES), key("/a", "id: 71\nb: 1")))
                .contains("id: 71 b: 1");
        assertThat(words("id = 7", Place.NAMES).hit(key("/a", "{\"id\":7}"))).isEmpty();
        assertThat(expression("id = 7", Place.VALUES).hit(key("/a", "{\"id\":7}")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a      | {"a":1 "b":2}  | "
            /a      | {"a":[1,2~~    | 2
            /a.json | {"a":"\uD83D\uDE00 | \uD83D\uDE00
            /a.yaml | a: 1~b: c: d   | :
            /a.toml | a = 1~b = = 2  | =
            /a      | {"a":1}        |
            /a.yaml | a: {{ .A }}~b: 1 |
            /a      | a sentence     |
            """)
    void marksASyntaxError(String name, String value, String marked) {
        Choices broken = new Choices(Lifetime.ANY, Size.ANY, Change.ANY, true);
        Query query = new SearchInput(TreePath.ROOT, "", Case.EXACT, Kind.WORDS, Place.NAMES, broken).query('/', 0);

        assertThat(query.hit(key(name, value.replace('~', '\n')))
                        .map(hit -> hit.excerpt()
                                .substring(hit.match().start(), hit.match().end())))
                .isEqualTo(Optional.ofNullable(marked));
    }

    @Test
    void appliesSelectedFilters() {
        KeyNode soon = node("/a", Optional.of("v"), Optional.of(Duration.ofMinutes(5)), 50);
        KeyNode stays = key("/b", "x".repeat(1024));
        Query timed = choices(Lifetime.LIMITED, Size.ANY, Change.ANY);
        assertThat(timed.hit(soon)).isPresent();
        assertThat(timed.hit(stays)).isEmpty();
        assertThat(choices(Lifetime.MINUTE, Size.ANY, Change.ANY).hit(soon)).isEmpty();
        assertThat(choices(Lifetime.HOUR, Size.ANY, Change.ANY).hit(soon)).isPresent();
        assertThat(choices(Lifetime.HOUR, Size.ANY, Change.ANY).wantsValues())
                .as("etcd 3.7 omits leases from keys-only ranges")
                .isTrue();
        Query large = choices(Lifetime.ANY, Size.KIB_1, Change.ANY);
        assertThat(large.wantsValues()).isTrue();
        assertThat(large.hit(soon)).isEmpty();
        assertThat(large.hit(stays)).isPresent();
        assertThat(large.hit(directory("/d"))).isEmpty();
        Query changed = choices(Lifetime.ANY, Size.ANY, Change.SINCE_OPENED);
        assertThat(changed.hit(node("/c", Optional.of(""), Optional.empty(), 100)))
                .isEmpty();
        assertThat(changed.hit(node("/c", Optional.of(""), Optional.empty(), 101)))
                .isPresent();
    }

    @Test
    void regexTimeoutErrorNamesTheKeyBeingMatched() {
        Query slow = expression("(a|a)*\\1c", Place.VALUES);
        assertThatThrownBy(() -> slow.hit(key("/slow", "a".repeat(60) + "b")))
                .isInstanceOf(Query.TooSlowException.class)
                .hasMessage("/slow");
    }

    @Test
    void kubernetesObjectsAreSearchedAsDecodedAndMaskedText() {
        KeyRow secret = new KeyRow(
                TreePath.of("/s"), Optional.of(Samples.secret("hunter2")), Optional.empty(), Optional.empty(), 7, 1);

        assertThat(words("type: Opaque", Place.VALUES).hit(secret)).isPresent();
        assertThat(words("hunter2", Place.VALUES).hit(secret)).isEmpty();
        assertThat(words("type = Opaque", Place.VALUES).hit(secret)).isPresent();
        assertThat(words("password = hunter2", Place.VALUES).hit(secret)).isEmpty();
    }

    @Test
    void marksTheMatchInTheExcerptDespiteCollapsedWhitespace() {
        for (String value : List.of("PORT", "a:\n   b:   PORT  c", "x".repeat(500) + "PORT" + "y".repeat(500))) {
            Hit hit = words("port", Place.VALUES).hit(key("/db", value)).orElseThrow();
            assertThat(hit.excerpt().substring(hit.match().start(), hit.match().end()))
                    .isEqualTo("PORT");
        }
    }
}
