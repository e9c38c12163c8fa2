package io.e3fx.app.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.e3fx.app.exchange.UnfitFileException.Fault;
import io.e3fx.launcher.client.Bytes;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people, other programs and spreadsheets save them. */
class KeyFilesTest {

    private static final String TABLE = "key,value,ttl\ncity,Zürich,\nport,0123,60\n";

    private static FileContents read(String name, String text) throws UnfitFileException {
        return KeyFiles.read(name, text.getBytes(StandardCharsets.UTF_8), '/');
    }

    /** The facts begin with these. */
    private static void assertRefused(String name, byte[] bytes, Fault fault, Object... facts) {
        assertThatExceptionOfType(UnfitFileException.class)
                .isThrownBy(() -> KeyFiles.read(name, bytes, '/'))
                .satisfies(refused -> {
                    assertThat(refused.fault()).isEqualTo(fault);
                    assertThat(refused.facts()).startsWith(facts);
                });
    }

    private static void assertRefused(String name, String text, Fault fault, Object... facts) {
        assertRefused(name, text.getBytes(StandardCharsets.UTF_8), fault, facts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aTextIsTheSameInEachUnicodeEncoding(String charset) throws Exception {
        for (String text : List.of(TABLE, "\uFEFF" + TABLE, TABLE.replace("\n", "\r\n"))) {
            FileContents read = KeyFiles.read("t.txt", text.getBytes(Charset.forName(charset)), '/');
            assertThat(read.entries())
                    .containsExactly(
                            new FileEntry("city", "Zürich"),
                            new FileEntry(Bytes.of("port"), Bytes.of("0123"), Optional.of(Duration.ofMinutes(1))));
        }
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,Zürich", "GBK,苏黎世", "Shift_JIS,チューリッヒ"})
    void anotherCodePageIsRefusedWithTheLine(String charset, String city) {
        byte[] bytes = TABLE.replace("Zürich", city).getBytes(Charset.forName(charset));
        assertRefused("t.csv", bytes, Fault.ENCODING, 2L);
    }

    @Test
    void aSpreadsheetItselfIsNoText() {
        assertRefused("t.csv", new byte[] {'P', 'K', 3, 4, 20, 0}, Fault.NO_TEXT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sep=;\nkey;value;ttl\ncity;Zürich;\nport;0123;60,\n",
                "Our keys\n\nTTL\tKey\tValue\n\tcity\tZürich\n60.0\tport\t0123\n\n",
                "\"key\",\"value\",\"ttl\"\n\"city\",\"Zürich\",\"\"\n\"port\",\"0123\",6E+01\n"
            })
    void tablesComeInManyShapes(String table) throws Exception {
        assertThat(read("t.csv", table.replace("60,", "60")).entries())
                .containsExactly(
                        new FileEntry("city", "Zürich"),
                        new FileEntry(Bytes.of("port"), Bytes.of("0123"), Optional.of(Duration.ofMinutes(1))));
    }

    @Test
    void aTableWithoutSenseIsRefusedWithTheLine() {
        assertRefused("t.csv", "name,value\na,b\n", Fault.NO_COLUMNS);
        assertRefused("t.csv", "key,value\n,b\n", Fault.CELLS, 2);
        assertRefused("t.csv", "key,value\na,b\n```\n", Fault.CELLS, 3);
        assertRefused("t.csv", "key,value\na, \"b, c\"\n", Fault.CELLS, 2);
        assertRefused("t.csv", "key,value\na,\"b\n", Fault.UNCLOSED, 2);
        assertRefused("t.csv", "key,value,ttl\na,b,soon\n", Fault.TIME, 2, "soon");
        assertRefused("t.csv", "key,value\na,1\na,2\n", Fault.TWICE, "a");
    }

    @Test
    void whatASpreadsheetWouldCalculateIsWrittenAsText() throws Exception {
        StringWriter table = new StringWriter();
        CsvFile.write(List.of(new FileEntry("=a", "+1"), new FileEntry("b", "'@x"), new FileEntry("c", "'s")), table);
        assertThat(table.toString().lines().skip(1))
                .containsExactly("\"'=a\",\"'+1\",,", "\"b\",\"''@x\",,", "\"c\",\"'s\",,");
    }

    @Test
    void variablesAreReadAsAShellReadsThem() throws Exception {
        String text = """
                # settings
                export A=plain # a remark
                B = 'single $x # no remark'
                C="a \\"b\\" \\$c\\n"   # behind
                D=#fff
                E=
                F='two
                lines'
                """;
        assertThat(read(".env.local", text).entries())
                .containsExactly(
                        new FileEntry("A", "plain"),
                        new FileEntry("B", "single $x # no remark"),
                        new FileEntry("C", "a \"b\" $c\n"),
                        new FileEntry("D", "#fff"),
                        new FileEntry("E", ""),
                        new FileEntry("F", "two\nlines"));
        assertRefused(".env", "A=1\nB\n", Fault.NO_NAME, 2L);
        assertRefused(".env", "A=1\nB='x\n", Fault.UNCLOSED, 2L);
        assertRefused(".env", "A='x'y\n", Fault.UNCLOSED, 1L);
    }

    @Test
    void yamlIsTakenAsItStandsThere() throws Exception {
        String text = """
                defaults: &d
                  port: 0123
                  on: yes
                n: 1e3
                none: null
                list: [1, 2]
                empty: {}
                same: *d
                quoted: "null"
                """;
        FileContents read = read("x.yml", text);
        assertThat(read.entries())
                .containsExactly(
                        new FileEntry("defaults/port", "0123"),
                        new FileEntry("defaults/on", "yes"),
                        new FileEntry("n", "1e3"),
                        new FileEntry("same/port", "0123"),
                        new FileEntry("same/on", "yes"),
                        new FileEntry("quoted", "null"));
        assertThat(read.losses().names())
                .isEqualTo(Map.of(
                        Loss.NO_VALUE, List.of("none"),
                        Loss.LIST, List.of("list"),
                        Loss.EMPTY_DIRECTORY, List.of("empty")));
        assertRefused("x.yaml", "a: 1\nb:\n\tc: 1\n", Fault.SYNTAX, 3);
        assertRefused("x.yaml", "a: &d {x: 1}\nb:\n  <<: *d\n", Fault.MERGE_KEY, 3);
        assertRefused("x.yaml", "- a\n", Fault.NO_NAMES);
        assertRefused("x.yaml", "a: 1\na: 2\n", Fault.TWICE, "a");
    }

    @Test
    void aTreeOfYamlThatUnfoldsWithoutEndIsRefused() {
        StringBuilder text = new StringBuilder("a0: &a0 {x: 1, y: 2}\n");
        for (int i = 1; i < 40; i++) {
            text.append("a%d: &a%d {x: *a%d, y: *a%d}\n".formatted(i, i, i - 1, i - 1));
        }
        assertRefused("x.yaml", text.toString(), Fault.TOO_MANY, FileLimits.MOST_KEYS);
        assertRefused("x.yaml", "a: &a\n  b: *a\n", Fault.TOO_MANY, FileLimits.MOST_KEYS);
    }

    @Test
    void jsonOfEtcdctlHasWholeKeys() throws Exception {
        String text = """
                {"header":{"cluster_id":1,"revision":2},
                 "kvs":[{"key":"L2EvYg==","create_revision":2,"mod_revision":2,"version":1,"value":"eA=="},
                        {"key":"L2M=","lease":7587883}],"count":2}
                """;
        FileContents read = read("dump.txt", text);
        assertThat(read)
                .isEqualTo(new FileContents(
                        List.of(new FileEntry("/a/b", "x"), new FileEntry("/c", "")),
                        FileContents.Naming.WHOLE,
                        new Losses(Map.of(Loss.TIME, List.of("/c")), Map.of(Loss.TIME, 1))));
        assertRefused("x.json", "{\"kvs\":[{\"key\":\"?\"}]}", Fault.BASE64, "key");
        assertRefused("x.json", "{\"a\":1,}", Fault.SYNTAX, 1);
        assertRefused("x.json", "[1]", Fault.NO_NAMES);
    }

    @Test
    void propertiesAreNotReadTwice() {
        assertRefused("x.properties", "a=1\na=2\n", Fault.TWICE, "a");
        assertRefused("x.properties", "a=\\u00\n", Fault.SYNTAX, 1);
        assertRefused("x.conf", "a 1\n", Fault.UNKNOWN, "x.conf");
    }

    @Test
    void moreKeysThanOnePlanHoldsAreRefused() throws Exception {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < FileLimits.MOST_KEYS; i++) {
            text.append('k').append(i).append("=1\n");
        }
        assertThat(read(".env", text.toString()).entries()).hasSize(FileLimits.MOST_KEYS);
        assertRefused(".env", text + "more=1\n", Fault.TOO_MANY, FileLimits.MOST_KEYS);
    }
}
