package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.syntax.Formats;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Importing files written by hand, by spreadsheets and by other programs. */
class KeyFilesTest {

    private static final String TABLE = "key,value,ttl\ncity,Zürich,\nport,0123,60\n";

    private static FileContents read(String name, String text) throws InvalidFileException {
        return Imports.read(name, text.getBytes(StandardCharsets.UTF_8), '/');
    }

    /** Asserts that the file is rejected with the given fault and leading message arguments. */
    private static void assertRejected(String name, byte[] bytes, Fault fault, Object... facts) {
        assertThatExceptionOfType(InvalidFileException.class)
                .isThrownBy(() -> Imports.read(name, bytes, '/'))
                .satisfies(rejected -> {
                    assertThat(rejected.fault()).isEqualTo(fault);
                    assertThat(Arrays.copyOf(rejected.arguments(), facts.length))
                            .isEqualTo(facts);
                });
    }

    private static void assertRejected(String name, String text, Fault fault, Object... facts) {
        assertRejected(name, text.getBytes(StandardCharsets.UTF_8), fault, facts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsEachUnicodeEncoding(String charset) throws Exception {
        for (String text : List.of(TABLE, "\uFEFF" + TABLE, TABLE.replace("\n", "\r\n"))) {
            FileContents read = Imports.read("t.txt", text.getBytes(Charset.forName(charset)), '/');
            assertThat(read.entries())
                    .containsExactly(
                            new FileEntry("city", "Zürich"),
                            new FileEntry(Bytes.of("port"), Bytes.of("0123"), Optional.of(Duration.ofMinutes(1))));
        }
    }

    @ParameterizedTest
    @CsvSource({"windows-1252,Zürich", "GBK,苏黎世", "Shift_JIS,チューリッヒ"})
    void rejectsLegacyEncodingWithLineNumber(String charset, String city) {
        byte[] bytes = TABLE.replace("Zürich", city).getBytes(Charset.forName(charset));
        assertRejected("t.csv", bytes, Fault.ENCODING, 2);
    }

    @Test
    void rejectsBinarySpreadsheet() {
        assertRejected("t.csv", new byte[] {'P', 'K', 3, 4, 20, 0}, Fault.NOT_TEXT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sep=;\nkey;value;ttl\ncity;Zürich;\nport;0123;60,\n",
                "key, value, ttl\ncity, \"Zürich\",\nport, 0123, 60\n",
                "Our keys\n\nTTL\tKey\tValue\n\tcity\tZürich\n60.0\tport\t0123\n\n",
                "key,value,ttl\ncity,Zürich\nport,0123,60\n",
                "\"key\",\"value\",\"ttl\"\n\"city\",\"Zürich\",\"\"\n\"port\",\"0123\",6E+01\n"
            })
    void readsCsvDialects(String table) throws Exception {
        assertThat(read("t.csv", table.replace("60,", "60")).entries())
                .containsExactly(
                        new FileEntry("city", "Zürich"),
                        new FileEntry(Bytes.of("port"), Bytes.of("0123"), Optional.of(Duration.ofMinutes(1))));
    }

    @Test
    void rejectsMalformedCsvWithLineNumber() {
        assertRejected("t.csv", "name,value\na,b\n", Fault.NO_COLUMNS);
        assertRejected("t.csv", "key,value\n,b\n", Fault.CELLS, 2);
        assertRejected("t.csv", "key,value\na,b\n```\n", Fault.CELLS, 3);
        assertRejected("t.csv", "key,value\na, \"b, c\"\n", Fault.CELLS, 2);
        assertRejected("t.csv", "key,value\na,\"b\n", Fault.UNCLOSED, 2);
        assertRejected("t.csv", "key,value,ttl\na,b,soon\n", Fault.TTL, 2, "soon");
        assertRejected("t.csv", "key,value,ttl\na,b,0\n", Fault.TTL, 2, "0");
        assertRejected("t.csv", "key;value;ttl\na;b;3.000\n", Fault.TTL, 2, "3.000");
        assertRejected("t.csv", "key,value\na,1\na,2\n", Fault.DUPLICATE_KEY, "a", 3);
        assertRejected("t.csv", "key,value,encoding\na,?,base64\n", Fault.BASE64, 2);
        assertRejected("t.csv", "key,value,encoding\na,ff,hex\n", Fault.VALUE_ENCODING, 2, "hex");
    }

    @Test
    void escapesSpreadsheetFormulas() throws Exception {
        StringWriter table = new StringWriter();
        CsvFile.write(List.of(new FileEntry("=a", "+1"), new FileEntry("b", "'@x"), new FileEntry("c", "'s")), table);
        assertThat(table.toString().lines().skip(1))
                .containsExactly("\"'=a\",\"'+1\",,", "\"b\",\"''@x\",,", "\"c\",\"'s\",,");
    }

    @Test
    void pastedTextStaysInOneCellAndUnchanged() {
        assertThat(List.of("a b", "=1", "0123", "a\tb", "\"q\""))
                .map(SpreadsheetText::pasted)
                .containsExactly("a b", "'=1", "'0123", "\"a\tb\"", "\"\"\"q\"\"\"");
    }

    @Test
    void parsesEnvFileWithShellRules() throws Exception {
        String text = """
                # settings
                export A=plain # a remark
                B = 'single $x # no remark'
                C="a \\"b\\" \\$c\\r\\n"   # behind
                D=#fff
                E=
                F='two
                lines'
                """;
        assertThat(read(".env.local", text).entries())
                .containsExactly(
                        new FileEntry("A", "plain"),
                        new FileEntry("B", "single $x # no remark"),
                        new FileEntry("C", "a \"b\" $c\r\n"),
                        new FileEntry("D", "#fff"),
                        new FileEntry("E", ""),
                        new FileEntry("F", "two\nlines"));
        assertThat(read(".env", "A=").entries()).containsExactly(new FileEntry("A", ""));
        assertRejected(".env", "A=1\nB\n", Fault.NO_NAME, 2);
        assertRejected(".env", "A=1\nB='x\n", Fault.UNCLOSED, 2);
        assertRejected(".env", "A='x'y\n", Fault.UNCLOSED, 1);
    }

    @Test
    void readsYamlScalarsVerbatim() throws Exception {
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
                        new FileEntry("list/0", "1"),
                        new FileEntry("list/1", "2"),
                        new FileEntry("empty", "").asEmptyMapping(),
                        new FileEntry("same/port", "0123"),
                        new FileEntry("same/on", "yes"),
                        new FileEntry("quoted", "null"));
        assertThat(read.losses().names())
                .isEqualTo(Map.of(
                        Loss.NO_VALUE, List.of("none"),
                        Loss.EMPTY_MAPPING, List.of("empty")));
        assertRejected("x.yaml", "a: 1\nb:\n\tc: 1\n", Fault.SYNTAX, 3);
        assertRejected("x.yaml", "- a\n", Fault.NO_NAMES);
        assertRejected("x.yaml", "a: 1\na: 2\n", Fault.DUPLICATE_KEY, "a", 2);
    }

    @Test
    void rejectsUnboundedYamlAliasExpansion() {
        StringBuilder text = new StringBuilder("a0: &a0 {x: 1, y: 2}\n");
        for (int i = 1; i < 40; i++) {
            text.append("a%d: &a%d {x: *a%d, y: *a%d}\n".formatted(i, i, i - 1, i - 1));
        }
        assertRejected("x.yaml", text.toString(), Fault.TOO_MANY, FileLimits.MAX_KEYS);
        assertRejected("x.yaml", "a: &a\n  b: *a\n", Fault.RECURSIVE, 1);
        assertRejected("x.yaml", "x: 1\na: &a\n  <<: *a\n", Fault.RECURSIVE, 2);
        String nulls = text.toString().replace("{x: 1, y: 2}", "~").replaceAll("\\{x: (.+), y: (.+)}", "[$1, $2]");
        assertRejected("x.yaml", nulls, Fault.ALIASES);
        assertRejected("x.yaml", "a: &a\n  !!merge <<: *a\n", Fault.RECURSIVE, 1);
        String merges = text.toString().replaceAll("\\{x: (\\*\\w+), y: \\*\\w+}", "{<<: [$1, $1]}");
        assertRejected("x.yaml", merges, Fault.ALIASES);
        assertRejected("x.yaml", "{a: ".repeat(201) + "}".repeat(201), Fault.TOO_DEEP, Formats.MAX_DEPTH);
    }

    @Test
    void readsAbsoluteKeysFromEtcdctlJson() throws Exception {
        String text = """
                {"header":{"cluster_id":1,"revision":2},
                 "kvs":[{"key":"L2EvYg==","create_revision":2,"mod_revision":2,"version":1,"value":"eA=="},
                        {"key":"L2M=","lease":0}],"count":2}
                """;
        FileContents read = read("dump.txt", text);
        assertThat(read)
                .isEqualTo(new FileContents(
                        List.of(new FileEntry("/a/b", "x"), new FileEntry("/c", "")),
                        FileContents.Naming.WHOLE,
                        Losses.NONE,
                        List.of()));
        assertRejected("x.json", "{\"kvs\":[{\"key\":\"L2E=\",\"value\":\"?\"}]}", Fault.UNCLEAR_VALUES, 1);
        assertRejected("x.json", "{\"a\":1,,}", Fault.SYNTAX, 1);
        assertRejected("x.json", "{\n\"a\":NaN}", Fault.SYNTAX, 2, 8, "Non-standard token 'NaN'");
        assertRejected("x.json", "[1]", Fault.NO_NAMES);
        assertRejected("x.json", " \n", Fault.EMPTY_FILE);
        assertRejected("x.json", "```json\n{}\n```", Fault.CODE_FENCE);
        assertRejected("x.csv", "```csv\nkey,value\na,1\n```", Fault.CODE_FENCE);
    }

    @Test
    void rejectsDuplicateProperties() {
        assertRejected("x.properties", "a=1\na=2\n", Fault.DUPLICATE_KEY, "a", 2);
        assertRejected("x.properties", "a=\\u00\n", Fault.ESCAPE, 1);
        assertRejected("x.conf", "a 1\n", Fault.UNKNOWN, "x.conf");
        assertRejected("seed.sh", "$CTL put a 1\n", Fault.SCRIPT);
        assertRejected("seed", "set -e\netcdctl --endpoints a:1 put a 1\n", Fault.SCRIPT);
        assertRejected("seed.json", "#!/bin/sh\n", Fault.SCRIPT);
    }

    @Test
    void readsExportedBase64CellThatLooksLikeAFormula() throws Exception {
        String table = "\uFEFFkey,value,ttl,encoding\n\"k\",\"'+AAA\",,base64\n\"z\",\"1\",,\n";
        assertThat(read("own-export.csv", table).entries())
                .containsExactly(
                        new FileEntry(Bytes.of("k"), Bytes.of(new byte[] {(byte) 0xf8, 0, 0})),
                        new FileEntry("z", "1"));
    }

    @Test
    void keepsWhitespaceOnlyKey() throws Exception {
        assertThat(read("t.csv", "key,value\n\" \",\"\"\n , \n\"\",\"\"\n").entries())
                .containsExactly(new FileEntry(" ", ""));
    }

    @Test
    void emptyKeyNameAndMaxTtlRoundTripThroughCsv() throws Exception {
        List<FileEntry> entries = List.of(
                new FileEntry("", ""),
                new FileEntry(Bytes.of("a"), Bytes.EMPTY, Optional.of(Duration.ofSeconds(9_000_000_000L))));
        StringWriter table = new StringWriter();
        CsvFile.write(entries, table);
        assertThat(read("t.csv", table.toString()).entries()).isEqualTo(entries);
        assertRejected("t.csv", "\"key\",\"value\"\n\"\",\"b\"\n", Fault.CELLS, 2);
    }

    @Test
    void ignoresCommentAfterEmptyValueInEnvFile() throws Exception {
        assertThat(read("empty-with-comment.env", "PASSWORD= # fill in\nPORT=80\n")
                        .entries())
                .containsExactly(new FileEntry("PASSWORD", ""), new FileEntry("PORT", "80"));
        assertRejected(".env", "A='1\n2'\n\nA=3\n", Fault.DUPLICATE_KEY, "A", 4);
    }

    @Test
    void warnsOfBackslashesParsedAsEscapes() throws Exception {
        FileContents variables = read("windows-path.env", """
                DIR="C:\\new\\temp"
                DOUBLED="C:\\\\new"
                SINGLE='C:\\new'
                """);
        assertThat(variables.entries())
                .containsExactly(
                        new FileEntry("DIR", "C:\new\temp"),
                        new FileEntry("DOUBLED", "C:\\new"),
                        new FileEntry("SINGLE", "C:\\new"));
        assertThat(variables.losses().names()).isEqualTo(Map.of(Loss.ESCAPES, List.of("DIR")));
        assertThat(read("x.properties", "dir=C:\\temp\nuser=CORP\\tom\ndoubled=C:\\\\new\nadmin=CORP\\nick\n")
                        .losses()
                        .names())
                .isEqualTo(Map.of(Loss.ESCAPES, List.of("dir", "user", "admin")));
    }

    @Test
    void namesEveryBackslashThatPropertiesDrop() throws Exception {
        FileContents found = read("x.properties", """
                pattern=^\\d{6}\\.\\d+$
                dir=C:\\data
                my\\ folder=My\\ Files
                logs=logs\\
                port=1
                stored\\ name = \\ a\\:b\\=c\\#\\!\\\\d\\u4f60
                quoted="a\\"
                list=a,\\
                  b
                last=\\
                """);

        assertThat(found.losses().names().values())
                .containsExactly(List.of(
                        "pattern (\\d \\.)", "dir (\\d)", "my folder (\\ )", "logs (\\\u21b5)", "last (\\\u21b5)"));
    }

    @Test
    void warnsOfQuotesThatPropertiesKeep() throws Exception {
        assertThat(read("x.properties", "a=\"1\"\nb='2'\nc=\"3\" or 4\n")
                        .losses()
                        .names())
                .isEqualTo(Map.of(Loss.QUOTES, List.of("a", "b")));
    }

    @Test
    void rejectsAVariableInBackticks() throws Exception {
        assertThatThrownBy(() -> read("x.env", "A=1\nTUNING=`\nheap=2g`\n")).hasMessage("BACKTICKS");
        assertThat(read("x.env", "A='`a`'").entries()).containsExactly(new FileEntry("A", "`a`"));
    }

    @Test
    void warnsOfCommentAfterUnusualSpace() throws Exception {
        for (String space : List.of("\u00a0", "\u2003", "\u2007", "\u202f", "\u3000", " \u200b")) {
            FileContents variables = read("x.env", """
                    PORT=80_# web
                    EMPTY=_# none
                    QUOTED='a_#b'_# c
                    COMMENTED=a # b_# c
                    URL=a_b#c
                    """.replace("_", space));

            assertThat(variables.entries())
                    .contains(
                            new FileEntry("PORT", "80" + space + "# web"), new FileEntry("QUOTED", "a" + space + "#b"));
            assertThat(variables.losses().names()).isEqualTo(Map.of(Loss.APPARENT_COMMENT, List.of("PORT", "EMPTY")));
        }
    }

    @Test
    void propertiesFileSupportsLineContinuations() throws Exception {
        assertThat(read("x.properties", "# comment \\\na=1\\\n  # 2\n\nb=\\\\\nc 3\\")
                        .entries())
                .containsExactly(new FileEntry("a", "1# 2"), new FileEntry("b", "\\"), new FileEntry("c", "3"));
        assertRejected("path.properties", "a=1\nb=2\ndir=C:\\users\\me\n", Fault.ESCAPE, 3);
    }

    @Test
    void recognizesAllYamlNullSpellings() throws Exception {
        FileContents read = read("nulls.yaml", "a: ~\nb: null\nc:\nd: Null\ne: NULL\nf: '~'\ng: !!str Null\n");
        assertThat(read.entries()).containsExactly(new FileEntry("f", "~"), new FileEntry("g", "Null"));
        assertThat(read.losses().names()).isEqualTo(Map.of(Loss.NO_VALUE, List.of("a", "b", "c", "d", "e")));
    }

    @Test
    void rejectsSecondYamlDocumentWithLineNumber() {
        assertRejected(
                "two-documents.yaml",
                "server:\n  port: 8080\n---\nserver:\n  port: 80\n",
                Fault.DOCUMENTS,
                "server/port",
                1,
                2,
                2,
                5,
                "1, 4");
    }

    @Test
    void yamlAnchorMayHaveManyAliases() throws Exception {
        String aliases =
                IntStream.range(0, 60).mapToObj(i -> "s" + i + ": *b\n").collect(Collectors.joining());
        assertThat(read("aliases.yaml", "base: &b {x: 1}\n" + aliases).entries())
                .hasSize(61)
                .endsWith(new FileEntry("s59/x", "1"));
    }

    @Test
    void yamlMergeKeysAreApplied() throws Exception {
        assertThat(read("merge.yaml", "default: &d\n  pool: 5\n  host: a\nprod:\n  <<: *d\n  host: b\n")
                        .entries())
                .containsExactlyInAnyOrder(
                        new FileEntry("default/pool", "5"),
                        new FileEntry("default/host", "a"),
                        new FileEntry("prod/pool", "5"),
                        new FileEntry("prod/host", "b"));
        assertRejected("x.yaml", "a: 1\nb:\n  <<: text\n", Fault.MERGE_KEY, 3);
        assertRejected("x.yaml", "<<: {b: 1}\na: 1\na: 2\n", Fault.DUPLICATE_KEY, "a", 3);
    }

    @Test
    void yamlMergeIsShallowAndPrefersExplicitThenEarlierKeys() throws Exception {
        String text = """
                db: {port: 1}
                <<: [{a: first, <<: {c: nested}}, {a: second, b: second, db: {host: h}}]
                "<<": quoted
                """;
        assertThat(read("x.yaml", text).entries())
                .containsExactlyInAnyOrder(
                        new FileEntry("db/port", "1"),
                        new FileEntry("a", "first"),
                        new FileEntry("b", "second"),
                        new FileEntry("c", "nested"),
                        new FileEntry("<<", "quoted"));
    }

    @Test
    void emptyGatewayResponseHasNoKeys() throws Exception {
        String text = """
                {"header":{"cluster_id":"14841639068965178418","member_id":"10276657743932975437","revision":"1","raft_term":"2"}}
                """;
        assertThat(read("range.json", text))
                .isEqualTo(new FileContents(List.of(), FileContents.Naming.WHOLE, Losses.NONE, List.of()));
    }

    @Test
    void csvErrorLineNumbersAccountForMultilineCells() {
        assertRejected("t.csv", "key,value\r\na,\"1\r\n2\"\r\n\r\n,b\r\n", Fault.CELLS, 5);
        assertRejected("t.csv", "key, value\r\na, \"1\r\n2\"\r\nb, \"c", Fault.UNCLOSED, 4);
        assertRejected("t.csv", "key, value\na, 1\nb, \"c\"d\n", Fault.UNCLOSED, 3);
        assertRejected("t.csv", "key,value\n\"a\nb\",\"c\nd,e", Fault.UNCLOSED, 3);
        assertRejected("t.csv", "key,value\na,b\nc,\"", Fault.UNCLOSED, 3);
        assertRejected("t.csv", "key,value\na,\"b\"\"", Fault.UNCLOSED, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ", ", ";", "\t"})
    void csvRejectsUndoubledQuotesInQuotedCell(String separator) {
        for (String cell : List.of("\"{\"host\":\"db1\"}\"", "\"say \"hi\"\"", "\"a\" b", "\"a\" \"b\"")) {
            assertRejected("t.csv", "key%1$svalue\na%1$s1\nb%1$s%2$s\n".formatted(separator, cell), Fault.UNCLOSED, 3);
        }
    }

    @Test
    void csvKeepsSpacesAndQuotesInsideCells() throws Exception {
        assertThat(read("t.csv", "key,value\na, 5\" disk \nb,\" \"\"x\"\"\r\n\"")
                        .entries())
                .containsExactly(new FileEntry("a", " 5\" disk "), new FileEntry("b", " \"x\"\r\n"));
        assertThat(read("t.csv", "key, value\na,1\nb,  2\nc, \" 3, 4\"\n").entries())
                .containsExactly(new FileEntry("a", "1"), new FileEntry("b", " 2"), new FileEntry("c", " 3, 4"));
        assertThat(read("t.csv", "key, value\n a, 1\n").entries()).containsExactly(new FileEntry(" a", "1"));
    }

    @Test
    void emptyEtcdctlOutputHasNoKeys() throws Exception {
        String text = """
                {"header":{"cluster_id":14841639068965178418,"member_id":10276657743932975437,"revision":1,"raft_term":2}}
                """;
        assertThat(read("etcdctl-nothing-found.json", text))
                .isEqualTo(new FileContents(List.of(), FileContents.Naming.WHOLE, Losses.NONE, List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "\"2\""})
    void reportsTruncatedEtcdctlOutput(String count) throws Exception {
        FileContents read = read("etcdctl-limit.json", """
                {"header":{"revision":3},"kvs":[{"key":"L2E=","value":"MQ=="}],"more":true,"count":%s}
                """.formatted(count));
        assertThat(read.entries()).containsExactly(new FileEntry("/a", "1"));
        assertThat(read.losses()).isEqualTo(new Losses(Map.of(Loss.PARTIAL, List.of("1")), Map.of(Loss.PARTIAL, 2)));
    }

    @Test
    void readsJsonWithEtcdLikeFieldNamesAsOrdinaryKeys() throws Exception {
        FileContents read = read("own-kvs.json", "{\"name\":\"shop\",\"kvs\":[],\"port\":80}");
        assertThat(read.entries()).containsExactly(new FileEntry("name", "shop"), new FileEntry("port", "80"));
        assertThat(read.losses().names()).isEqualTo(Map.of(Loss.EMPTY_LIST, List.of("kvs")));
        assertThat(read("x.json", "{\"header\":{\"revision\":\"1\"}}").entries())
                .containsExactly(new FileEntry("header/revision", "1"));
        assertThat(read("x.json", "{\"action\":\"get\",\"node\":{\"dir\":\"true\"}}")
                        .entries())
                .hasSize(2);
    }

    @Test
    void identifiesUnsupportedFormatInError() {
        assertRejected("v2-listing.json", """
                {"action":"get","node":{"key":"/app","dir":true,
                 "nodes":[{"key":"/app/a","value":"1","modifiedIndex":4,"createdIndex":4}],"modifiedIndex":4,"createdIndex":4}}
                """, Fault.V2_RESPONSE);
        assertRejected("etcdctl-plain.txt", "/app/a\n1\n/app/b\n2\n", Fault.UNKNOWN, "etcdctl-plain.txt");
    }

    @Test
    void folderImportSkipsMetadataAndReportsIt(@TempDir Path folder) throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve(".git")).resolve("HEAD"), "ref");
        Files.writeString(Files.createDirectory(folder.resolve("d")).resolve(".DS_Store"), "");
        Files.createDirectory(folder.resolve("empty"));
        Files.writeString(folder.resolve(".gitignore"), "\uFEFFx\r\n");
        FileContents read = KeyFiles.read(ImportSource.of(folder), '/', ReadOptions.DEFAULT);
        assertThat(read.entries()).containsExactly(new FileEntry(".gitignore", "\uFEFFx\r\n"));
        assertThat(read.losses().names())
                .isEqualTo(
                        Map.of(Loss.METADATA, List.of(".git", "d/.DS_Store"), Loss.EMPTY_DIRECTORY, List.of("empty")));
    }

    @Test
    void deepFolderExportCanBeImported(@TempDir Path home) throws Exception {
        List<FileEntry> deep = List.of(new FileEntry("d/".repeat(20) + "k", "v"));
        try (Export export = Exports.of(deep, FileFormat.FOLDER)) {
            export.write(home.resolve("keys"), _ -> {});
        }
        assertThat(KeyFiles.read(ImportSource.of(home.resolve("keys")), '/', ReadOptions.DEFAULT)
                        .entries())
                .isEqualTo(deep);
    }

    @Test
    void rejectsFileWithTooManyKeys() throws Exception {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < FileLimits.MAX_KEYS; i++) {
            text.append('k').append(i).append("=1\n");
        }
        assertThat(read(".env", text.toString()).entries()).hasSize(FileLimits.MAX_KEYS);
        assertRejected(".env", text + "more=1\n", Fault.TOO_MANY, FileLimits.MAX_KEYS);
    }

    @Test
    void pointInATtlIsDecimalIfCommasSeparateTheCells(@TempDir Path folder) throws Exception {
        assertThat(CsvFile.parseTtl("300.000", 1)).contains(Duration.ofSeconds(300));
        assertThat(Imports.of(Files.writeString(folder.resolve("ttl.csv"), "key,value,ttl\na,b,300.000\n"), "", '/'))
                .hasSize(1);
    }
}
