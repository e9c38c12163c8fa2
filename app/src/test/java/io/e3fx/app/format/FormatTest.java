package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.keyspace.syntax.Reformatted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Tests format detection on values that are typical in etcd. */
class FormatTest {

    private static final String PEM = """
            -----BEGIN CERTIFICATE-----
            MIIBtjCCAVugAwIBAgITBmyf1XSXNmY/Owua2eiedgPySjAKBggqhkjOPQQDAjA5
            jE1JbGNyZWF0ZWQ6IHRoaXMgaXMgbm8gWUFNTCBhdCBhbGwgYnV0IGEga2V5PQ==
            -----END CERTIFICATE-----
            """;

    private static final Map<Format, List<String>> VALUES = Map.of(
            Format.JSON,
            List.of(
                    "{}",
                    " {\"a\": 1} ",
                    "[]",
                    "[\n  1,\n  [2]\n]\n",
                    "{\"id\":12345678901234567890,\"rate\":1.10,\"far\":1e400}",
                    "{\"a\":1,\"a\":2,\"\\u00e9\":\"\\/ \\ud83d\\ude00 \\n\"}",
                    "{\r\n  \"host\": \"db\",\r\n  \"ports\": [1, 2]\r\n}\r\n"),
            Format.YAML,
            List.of(
                    "host: db\nport: 5432\n",
                    "name: x\nhost: 127.0.0.1:2181\nurl: http://x/y\nlist: a, b\n",
                    "- one\n- two",
                    "- name: x\n  value: \"y = z\"\n",
                    "user: me\npassword: >-\n  s3cret\n  text\nlast: |+\n  kept\n\n",
                    "ca: |\n  " + PEM.replace("\n", "\n  ").stripTrailing() + "\nport: 1\n",
                    "base: &b {a: 1}\none: *b\ntwo:\n  <<: *b\n  c: !!str 3\n  d: e\n",
                    "---\na: 1\n---\nb: 2\n...\n",
                    "empty:\nnone: null\ntilde: ~\nyes: no\nquoted: 'no'\n",
                    "date: 2024-01-01\nsize: 0x1F\nversion: \"1.10\"\ntext: 1.10.0\n",
                    "a: 1\r\nb: |\r\n  two\r\n  lines\r\n",
                    "\uFEFFa: 1\nb: 2\n",
                    "a: one\n  text in\n\n  lines\n"),
            Format.XML,
            List.of(
                    "<?xml version=\"1.0\"?>\n<a><b/></a>\n",
                    "<a>\r\n  <!-- why -->\r\n  <b c='&lt;'> d </b>\r\n</a>\r\n",
                    "<p>one <b>two</b> <i>three</i></p>",
                    "<x:a><![CDATA[<b>]]></x:a>"),
            Format.SETTINGS,
            List.of(
                    "PORT=5432\nWORKERS=4\nNAME=\"api\"",
                    "# remark\nDB_HOST=db\nexport PATH=/bin:/usr/bin\n",
                    "db.host=example\ndb.port=5432\n",
                    "title = \"x\"\n[server]\nport = 80\nlist = [1, 2]\n",
                    "[[job]]\nname = 'a'\n\n[[job]]\nname = 'b'",
                    "; remark\n[mysqld]\nport = 3306\nskip-name-resolve\n",
                    "[Unit]\nDescription=An API: fast\n\n[Service]\nExecStart=/bin/a --b\n"),
            Format.PLAIN,
            List.of(
                    "",
                    "  \n ",
                    "42",
                    "true",
                    "\"text\"",
                    "a=b",
                    "a: b",
                    "http://host:2379",
                    "Dear reader,\nthis is a letter\nof three lines",
                    PEM,
                    PEM + PEM,
                    "QUJDREVGR0hJSktMTU5PUFFSU1RVVldYWVo\nMTIzNA==",
                    "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.c2lnbmF0dXJl",
                    "server {\n  listen 80;\n  location / { proxy_pass http://a:1; }\n}\n",
                    "<VirtualHost *:80>\n  ServerName a.example\n</VirtualHost>\n",
                    "<Directory /srv>\n  Require all granted\n</Directory>\n<Files x>\n</Files>\n",
                    "<!DOCTYPE html>\n<p>one<br>two\n",
                    "#!/bin/sh\nHOST=db\nPORT=1\nexec run \"$HOST:$PORT\"\n",
                    "SELECT a, b\nFROM t\nWHERE a = 1;\n",
                    "# Title\n\nText: with a colon\nand *more*.\n\n- a\n- b\n",
                    "---\ntitle: x\n---\n# Text: more\n\nNote: this: that\n",
                    "id,name\n1,\"a: b\"\n2,c\n",
                    "{\"a\": 1}\n{\"a\": 2}\n",
                    "{\n  // remark\n  \"a\": 1\n}",
                    "{\"port\": {{ .Port }}}",
                    "{\"port\": ${PORT}}",
                    "{{ range .Hosts }}\nhost: {{ . }}\n{{ end }}\n",
                    "{id} of {name}",
                    "{broken}",
                    "{\"cut\": 1,\n\"off\": 2,",
                    "[INFO] server: started\n[WARN] disk: full\n",
                    "host: {{ .Host }}:80\nport: {{ .Port }}\nbad: [\n",
                    "\uFEFF{\"a\": 1}"));

    static final List<Arguments> ORDINARY = VALUES.entrySet().stream()
            .flatMap(of -> of.getValue().stream().map(value -> Arguments.of(of.getKey(), value)))
            .toList();

    @ParameterizedTest
    @FieldSource("ORDINARY")
    void detectsFormatOfTypicalValuesAndReformatsThemWithoutChangingMeaning(Format format, String value) {
        assertThat(Format.of(value)).isEqualTo(format);
        assertThat(Formats.check(format, value)).isNotInstanceOf(FormatCheck.Invalid.class);
        for (Reformatted result : List.of(Formats.pretty(format, value), Formats.minify(format, value))) {
            if (!Formats.hasRules(format)) {
                assertThat(result).isEqualTo(new Reformatted.Rejected(FormatCheck.Reason.NO_RULES));
                continue;
            }
            assertThat(result).isInstanceOf(Reformatted.Done.class);
            String after = ((Reformatted.Done) result).text();
            assertThat(after.contains("\r\n")).isEqualTo(value.contains("\r\n"));
            assertThat(after.endsWith("\n")).isEqualTo(value.endsWith("\n"));
            assertThat(after.startsWith("\uFEFF")).isEqualTo(value.startsWith("\uFEFF"));
            if (format != Format.XML) {
                assertThat(loaded(after)).isEqualTo(loaded(value));
            }
        }
    }

    /**
     * Parses the value and returns its data without the formatting, for comparison. The YAML parser also reads JSON.
     */
    private static String loaded(String value) {
        LoadSettings settings =
                LoadSettings.builder().setAllowDuplicateKeys(true).build();
        List<Object> documents = new ArrayList<>();
        new Load(settings).loadAllFromString(value).forEach(documents::add);
        return documents.toString();
    }

    @Test
    void reformattingYamlAddsNoFinalNewlineToBlockScalar() {
        String value = "user: me\npassword: |\n  s3cret";
        assertThat(Format.of(value)).isEqualTo(Format.YAML);
        assertThat(Formats.pretty(Format.YAML, value)).isEqualTo(new Reformatted.Done(value));
        assertThat(Formats.minify(Format.YAML, value))
                .isEqualTo(new Reformatted.Done("{user: me, password: \"s3cret\"}"));
    }

    @ParameterizedTest
    @CsvSource({"22:22", "08:30:00", "2024-01-01 10:00:00", "'1,000'"})
    void doesNotMinifyYamlIfThatWouldQuoteAnAmbiguousNumber(String text) {
        assertThat(Formats.minify(Format.YAML, "a: 1\nb: " + text))
                .isEqualTo(new Reformatted.Rejected(FormatCheck.Reason.WOULD_CHANGE));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"JSON | {\"a\": }", "JSON | [{\"a\": 1, \"b\" 2}]", "XML  | <?xml version=\"1.0\"?><a><b></a>"})
    void detectsFormatDespiteSyntaxError(Format format, String value) {
        assertThat(Format.of(value)).isEqualTo(format);
        assertThat(Formats.check(format, value)).isInstanceOf(FormatCheck.Invalid.class);
    }

    @Test
    @Timeout(value = 5, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void detectsJsonWithALongUnclosedStringInLinearTime() {
        String escapedJson = "\\\"name\\\": 1, ".repeat(20_000);

        assertThat(Format.guess("{\n  \"config\": \"" + escapedJson + "\n}")).isEqualTo(Format.JSON);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "JSON | {\"a\": 1             | JSON",
                "JSON | {a: 1}                | JSON",
                "JSON | [1, 2,]               | JSON",
                "JSON | off                   | PLAIN",
                "JSON | 'a: 1\nb: 2'          | YAML",
                "XML  | <a><b></a>            | XML",
                "YAML | 'a: 1\nb: [\nc: 2'    | YAML",
                "YAML | {a: 1}                | YAML",
                "YAML | 'A=1\nB=2'            | SETTINGS"
            })
    void keepsFormatWhenEditMakesValueInvalid(Format before, String value, Format expected) {
        assertThat(Format.of(value, before)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"a\": 1}       | {\"a\": 1         | JSON",
                "{\"a\": 1}       | {\"a\": 1,}       | JSON",
                "<a/>             | <a>               | XML",
                "'a: 1\nb: 2'     | 'a: 1\n b: 2'     | YAML",
                "{\"a\": 1}       | {\"a\": 2}        |",
                "{\"a\": 1}       | off               | JSON",
                "{\"a\": }        | {\"a\": 1         |",
                "off              | {\"a\": 1         | JSON",
                "'A=1\nB=2'       | 'A=1\nB'          |"
            })
    void warnsWhenValidValueBecomesInvalid(String before, String value, Format broken) {
        assertThat(ValueWarning.of(TreePath.of("/a"), Optional.empty(), Bytes.of(before), Bytes.of(value)))
                .satisfies(warning -> {
                    if (broken == null) {
                        assertThat(warning).isEmpty();
                    } else {
                        assertThat(warning.orElseThrow())
                                .isInstanceOfSatisfying(
                                        ValueWarning.Broken.class,
                                        found -> assertThat(found.format()).isEqualTo(broken));
                    }
                });
    }
}
