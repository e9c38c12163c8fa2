package io.e3fx.app.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.keyspace.syntax.Token;
import io.e3fx.keyspace.syntax.YamlMistake;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, {@code ~} is a line break. */
class KeyFormatTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a           | server:~  port: 80~data:~  pool: 8 | server:~  port: 80~data：~  pool: 8       | YAML
            a           | server:~  port: 80                 | server:~  port：80                        | YAML
            a           | port: 80~host: a                   | port：80~host：a                          | YAML
            a.yaml      | ``                                 | port：80                                  | YAML
            a           | a: 1~b: 2                          | a: 1~b:~\u00a0 c: 2                       | YAML
            a           | a: 1~b: 2                          | a: 1~b:~\u3000c: 2                        | YAML
            a           | a: 1~b:~- c                        | a: 1~b:~- c~ \u00a0- d                    | YAML
            a           | a: ${A}~b: 2                       | a: ${A}~b 2~c: 3                          | YAML
            a           | {"a": 1}                           | ``                                        | JSON
            a           | {"a": 1}                           | {"a": 1} // one                           | JSON
            a           | {"a": 1}                           | {{"a": 1}}                                | JSON
            a           | ``                                 | {"uri": "/pay/*" "id": "${x}"}            | JSON
            a.json      | ``                                 | {~// one~"a": 1 "b": 2}                   | JSON
            a.json      | ``                                 | {"a": 1,}                                 | JSON
            config.YAML | ``                                 | a: [                                      | YAML
            a           | ``                                 | server:~  port: 80~data：~  pool: 8       | YAML
            a           | ``                                 | name: shop~port：80~mode: live            | YAML
            a           | ``                                 | server:~  host: a~  port:80~  mode: live  | YAML
            a.xml       | ``                                 | <a><b></a>                                | XML
            a           | <a>{{#if b}}c{{/if}}</a>           | <a>{{#if b}}c{{/if}}<a>                   | XML
            a           | a: '{{ if .B }}c{{ end }}'~d: 1    | a: {{ if .B }}c{{ end }}'~d: 1~ e: 2      | YAML
            a           | plain                              | {"a": 1 "b": 2}                           | JSON
            """)
    void asksAboutANewError(String name, String stored, String text, Format format) {
        assertThat(warning(name, stored.replace('~', '\n'), text.replace('~', '\n')))
                .containsInstanceOf(ValueWarning.Broken.class)
                .map(warning -> ((ValueWarning.Broken) warning).format())
                .contains(format);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.json | {"a": 1 "b": 2}  | {"a": 2 "b": 2}
            a      | {"a": 1 "b": 2}  | {"a": 2 "b": 2}
            a.yaml | a: [             | a: [1
            a      | a: 1~a: 2        | a: 1~a: 3
            a.json | a: 1~b: 2        | a: 1~b: 3
            a.json | ``               | ``
            a      | ``               | User-agent: *~Disallow:
            a      | ``               | db.password:~cors.origins: *
            """)
    void doesNotAskWithoutANewError(String name, String stored, String text) {
        assertThat(warning(name, stored.replace('~', '\n'), text.replace('~', '\n')))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.json | {"a": "{{#each b}}x{{/each}}", "c": 1}    | ,
            a.json | {"a": "{% if b %}x{% endif %}", "c": 1}   | ,
            a.yaml | a: '{{ if .B }}x{{ end }}'~c: [1]         | ]
            a.yaml | a: >~  {{ range .B }}~  {{ end }}~c: [1]  | ]
            """)
    void templateInsideAStringExcusesNoError(String name, String lines, String removed) {
        String valid = lines.replace('~', '\n');
        assertThat(warning("a", valid, valid.replace(removed, ""))).isPresent();
        assertThat(warning(name, "", valid.replace(removed, ""))).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a.json | {"a": "{% if b == "c" %}x{% endif %}"}
            a.yaml | a: '{% if b == 'c' %}x{% endif %}'
            a.json | {"a": "<% if b == "c" %>x<% end %>"}
            a.json | {"a": "%{ if b == "c" }x%{ endif }"}
            """)
    void quotesOfATagInsideAStringAreNoError(String name, String text) {
        assertThat(warning(name, "", text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name: web~title: Note: read this~port: 8080~level: info",
                "name: web: x~port: 8080~level: info",
                "name:web~port: 8080~level: info",
                "name: web~port: 8080~level:info~",
                "name: web~port 8080~level: info",
                "name: web~port; 8080~level: info",
                "name: web~port: 8080:~level: info",
                "name: web\r~port:8080\r~level: info\r~",
                "---~# etcd~data-dir: /var/lib/etcd~listen-client-urls:http://a:2379~snapshot-count: 10000 # see: docs",
                "title: \"Go: a tour\"~summary: It's short: read it~tags: [go, web]~author: Ann Lee~draft: false",
                "host:db~port: 5432~userName: shop~pool_size:8~ssl: true~timeout: 5s"
            })
    void asksAboutAWrongColonInFlatYaml(String lines) {
        assertThat(warning("a", "", lines.replace('~', '\n'))).containsInstanceOf(ValueWarning.Broken.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 17, 299})
    void asksAboutOneWrongColonAmongManyLines(int wrongLine) {
        String text = IntStream.range(0, 300)
                .mapToObj(i -> "key" + i + (i == wrongLine ? ": a: b\n" : ": a\n"))
                .collect(Collectors.joining());
        assertThat(warning("a", "", text)).containsInstanceOf(ValueWarning.Broken.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "User-agent: *~Disallow: /admin~Disallow:/tmp~Sitemap: https://example.org/map.xml",
                "user-agent: *~disallow:/admin~allow: /~crawl-delay: 5",
                "Host: example.org~Accept: */*~X-Note: a: b~Connection: close",
                "host: example.org~accept: */*~content-length: 12",
                "HTTP/2 200~server: nginx~content-length: 12~etag: \"a\"",
                "db.host: db~db.port:5432~db.user: shop~app.title: Note: read this",
                "host:db~port:5432~user:shop",
                "host: db~port: 5432~user: shop~url=jdbc:postgresql://db/shop",
                "INFO: started~WARN: slow~ERROR: dial tcp: refused",
                "info: started~info: ready~error: dial tcp: refused",
                "info: server started~warning: disk is slow~error: dial tcp: refused",
                "Owner: Ann~Status: open~Note: see also: the wiki",
                "owner: ann~status: open~ask her before you change this",
                "owner: ann~status: open~https://wiki.example.org/shop",
                "todo: rotate the keys~why: they are old~note: ask first: Ann",
                "Package: shop~Version: 1:2.0~Description: shop: the server",
                "root:x:0:0::/root:/bin/sh~shop:x:1000:1000::/home/shop:/bin/sh",
                "name: web~port: 8080~title: {{ printf \"a: %s\" .B }}"
            })
    void doesNotTakeOtherLinesWithColonsForYaml(String lines) {
        assertThat(warning("a", "", lines.replace('~', '\n'))).isEmpty();
    }

    @Test
    void selectedFormatComesFirst() {
        TreePath key = TreePath.of("/a.json");
        Bytes stored = Bytes.of("{\"a\": 1}");
        assertThat(ValueWarning.of(key, Optional.of(Format.PLAIN), stored, Bytes.of("off")))
                .isEmpty();
        assertThat(ValueWarning.of(key, Optional.of(Format.XML), stored, Bytes.of("<a>")))
                .isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: *", "a: *\nb: 1", "a: &\r\nb: 1", "a: |x\n", "a: \"\\x1\n\"", "%\n", "a: !<b\n"})
    void yamlErrorHasNoControlCharacter(String text) {
        FormatCheck.Invalid error = (FormatCheck.Invalid) Formats.check(Format.YAML, text);
        assertThat(error.message()).doesNotContainPattern("\\p{Cc}");
    }

    @Test
    void asksAboutLargeYaml() {
        String stored =
                IntStream.range(0, 10_000).mapToObj(i -> "key" + i + ": 1\n").collect(Collectors.joining());
        assertThat(warning("a", stored, stored + "last: [")).isPresent();
    }

    @Test
    @Timeout(value = 5, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void checksJsonWithALongUnclosedStringInLinearTime() {
        String escapedJson = "\\\"name\\\": 1, ".repeat(20_000);

        assertThat(warning("a.json", "", "{ // one\n  \"config\": \"{{ end }}" + escapedJson + "\n}"))
                .isPresent();
    }

    @Test
    void locatesAndMarksAFalseIndent() {
        String text = "a: |\n  \u00a0text\nb:\n\u00a0 c: 1\n";
        FormatCheck.Invalid error = (FormatCheck.Invalid) Formats.check(Format.YAML, text);
        assertThat(error.line()).isEqualTo(4);
        assertThat(error.mistake()).contains(YamlMistake.FALSE_INDENT);
        int at = text.lastIndexOf('\u00a0');
        assertThat(Formats.tokens(Format.YAML, text))
                .filteredOn(token -> token.kind() == Token.Kind.CONTROL)
                .containsExactly(new Token(at, at + 2, Token.Kind.CONTROL));
    }

    /** Each of 50 samples has four lengths, and is created and edited with and without its extension. */
    @Test
    void validValuesOfRealProgramsBringNoQuestion() throws IOException {
        List<String> asked = new ArrayList<>();
        int count = 0;
        for (String sample : samples()) {
            String name = sample.substring(0, sample.indexOf('\n'));
            for (String host : List.of("db", "10.0.0.5", "shop.example.org", "pay-1.eu-west-1.internal")) {
                String stored =
                        sample.substring(name.length() + 1).stripTrailing().replace("HOST", host);
                String edited = stored.replace("8080", "18443");
                assertThat(edited).isNotEqualTo(stored);
                count++;
                for (String key : List.of(name, "value")) {
                    warning(key, stored, edited).ifPresent(found -> asked.add(name + " edited as " + key + found));
                    warning(key, "", stored).ifPresent(found -> asked.add(name + " created as " + key + found));
                }
            }
        }
        assertThat(asked).isEmpty();
        assertThat(count).isEqualTo(200);
    }

    private static List<String> samples() throws IOException {
        try (InputStream in = KeyFormatTest.class.getResourceAsStream("valid-values.txt")) {
            return List.of(new String(in.readAllBytes(), UTF_8)
                    .replace("\r", "")
                    .substring(4)
                    .split("(?m)^=== "));
        }
    }

    private static Optional<ValueWarning> warning(String name, String stored, String text) {
        return ValueWarning.of(TreePath.of("/" + name), Optional.empty(), Bytes.of(stored), Bytes.of(text));
    }
}
