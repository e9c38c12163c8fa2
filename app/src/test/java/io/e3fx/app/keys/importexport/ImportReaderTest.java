package io.e3fx.app.keys.importexport;

import static io.e3fx.keyspace.formats.TextFormat.COMMANDS;
import static io.e3fx.keyspace.formats.TextFormat.CSV;
import static io.e3fx.keyspace.formats.TextFormat.ENV;
import static io.e3fx.keyspace.formats.TextFormat.JSON;
import static io.e3fx.keyspace.formats.TextFormat.PROPERTIES;
import static io.e3fx.keyspace.formats.TextFormat.YAML;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyFiles;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.PastedNames;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.Readings;
import io.e3fx.keyspace.formats.TextFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportReaderTest {

    private static final Texts TEXTS = Texts.load();

    static ImportReader reader(char separator) {
        return new ImportReader(Optional.empty(), new KeyNaming(false, separator), new TabAddresses(List.of()), TEXTS);
    }

    private static Readings readings(String text) throws InvalidFileException {
        return reader('/').readings(text, ReadOptions.DEFAULT);
    }

    static List<Arguments> certainTexts() {
        return List.of(
                arguments(JSON, "{\"a/b\": \"etcdctl put c d\"}"),
                arguments(CSV, "key,value\na/b,etcdctl put c d"),
                arguments(YAML, "a:\n  b: curl -f x\n  c: put it here\n"),
                arguments(YAML, "a: 1\nb: c=d\n"),
                arguments(YAML, "description:\n  Use curl to call the API\nport: 80"),
                arguments(YAML, "install curl and jq: a\nport: 80"),
                arguments(YAML, "check: |\n  curl -f x\ntools:\n  curl: 8\n"),
                arguments(ENV, "# db\r\nHOST=db\r\n\r\nPORT = 1\r\nURL=http://a/?b=c#d"),
                arguments(ENV, "export HOST=\"a b\" # first\nDIR=C:\\new"),
                arguments(YAML, "tokens:\n  alice: a\n  YQ==: b\n"),
                arguments(YAML, "  # a=b\n  tasks:\n    install curl and jq: a\n  env:\n  - A=1\n"),
                arguments(ENV, "NOTE=Error: try again"),
                arguments(ENV, "export ETCDCTL_API=3 # for etcdctl only"),
                arguments(COMMANDS, "ETCDCTL_API=3 \\\r\n  etcdctl \\\r\n  put a 1\r\n"),
                arguments(COMMANDS, "P=/a\nETCDCTL_USER='a:b' etcdctl put $P 1\n"),
                arguments(COMMANDS, "etcdctl put a 'b:\n  c: 1'\n"),
                arguments(ENV, "DIR=C:\\users"),
                arguments(ENV, "APP_NAME=\"My Shop\"\nTIMEOUT=30 # seconds\nhttp_proxy=a"),
                arguments(ENV, "USER=CORP\\tom"),
                arguments(ENV, "PKGS=git curl wget"),
                arguments(ENV, "CMD=etcdctl get a\nNOTE=see etcdctl"),
                arguments(ENV, "ETCDCTL_API=3\nNOTE=read it with etcdctl get"),
                arguments(COMMANDS, "ETCDCTL_API=3 etcdctl put /a 'unclosed"),
                arguments(PROPERTIES, "db.url=a\\:b\nname=shop"),
                arguments(YAML, "run: cd a && curl -f x\nnote:\n  a long text\nsteps:\n- curl -f y"),
                arguments(PROPERTIES, "log.level=info\n"),
                arguments(PROPERTIES, "! db\nlog.level = info # all\ndb/hosts=a,\\\n  b\n"),
                arguments(COMMANDS, "    etcdctl put a/b 1\n"),
                arguments(COMMANDS, "etcdctl put a '{\"b\": 1}'\netcdctl put c 'd: 2'\n"),
                arguments(COMMANDS, "ETCDCTL_API=2 etcdctl set a 1\n"),
                arguments(COMMANDS, "no_proxy=a etcdctl put a 1\nno_proxy=a etcdctl put b 2"),
                arguments(COMMANDS, "Seed:\netcdctl put a/b 'x: 1'\n"),
                arguments(COMMANDS, "```sh\ne3fx ctl put a 1\n```"),
                arguments(COMMANDS, "{ etcdctl put a 1; }"));
    }

    @ParameterizedTest
    @MethodSource("certainTexts")
    void asksNothingIfTheReadersAgree(TextFormat format, String text) throws Exception {
        assertThat(readings(text)).isEqualTo(Readings.only(format));
    }

    static List<Arguments> doubtfulTexts() {
        return List.of(
                arguments("user=CORP\\tom\nPORT=1 # default", "1 | .env: CORP\\tom | Properties: CORP\u21e5om"),
                arguments("Z=1\nPORT = 2\nwait=30 # s\nA='x'", "3 | .env: 30 | Properties: 30 # s"),
                arguments("a=1 \n", "1 | .env: 1 | Properties: 1\u2423"),
                arguments(
                        "a=" + "x".repeat(99) + " #",
                        "1 | .env: \u2026%1$s | Properties: \u2026%1$s #".formatted("x".repeat(16))),
                arguments("db/url=a\\:b", "1 | Properties: a:b | .env: a\\:b"),
                arguments("A=1\nb='open", "2 | Properties: b = 'open | .env: an error"),
                arguments("A=1\nb=`a`", "2 | Properties: b = `a` | .env: an error"),
                arguments("Run:\n    etcdctl put a 1\n", "1 | Commands: a = 1 | YAML: Run = etcdctl put a 1"),
                arguments("Run:\r\n\r\n  $ curl -XPUT h/a", "1 | YAML: Run = $ curl -XPUT h/a | Commands: no key"),
                arguments(
                        "Run:\n  docker exec a curl h/b", "1 | YAML: Run = docker exec a curl h/b | Commands: no key"),
                arguments("Run:\n  curl -H 'a: b'", "2 | YAML: Run/curl -H 'a = b' | Commands: no key"),
                arguments("Check:\n  etcdctl get a", "1 | YAML: Check = etcdctl get a | Commands: no key"),
                arguments("Run:\n  strace curl a:1", "1 | YAML: Run = strace curl a:1 | Commands: no key"),
                arguments("Set:\n  A=1\n  B=2", "1 | YAML: Set = A=1 B=2 | .env: an error"),
                arguments("Run:\n  put a 1", "1 | Commands: a = 1 | YAML: Run = put a 1"),
                arguments("Run:\n  etcdctl put a $X", "1 | YAML: Run = etcdctl put a $X | Commands: no key"),
                arguments("a:\n  b: |-\n    etcdctl put c d\n", "2 | YAML: a/b = etcdctl put c d | Commands: c = d"),
                arguments("K=1 etcdctl get a", "1 | .env: K = 1 etcdctl get a | Commands: no key"),
                arguments("K=1 etcdctl put a 1", "1 | Commands: a = 1 | .env: K = 1 etcdctl put a 1"));
    }

    @ParameterizedTest
    @MethodSource("doubtfulTexts")
    void showsTheFirstLineOnWhichTheReadersDiffer(String text, String expected) throws Exception {
        Readings readings = readings(text);
        List<String> labels = readings.all().stream()
                .map(reading -> ReadingTexts.label(reading, readings, TEXTS))
                .toList();

        assertThat(readings.line() + " | " + String.join(" | ", labels)).isEqualTo(expected);
    }

    @Test
    void comparesTextsOfAnyLength() throws Exception {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 12_000; i++) {
            text.append("K").append(i).append("=1\n");
        }

        assertThat(readings(text + "last='a'").line()).isEqualTo(12_001);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "A=1~A=2 | DUPLICATE_KEY",
                "export A='open | UNCLOSED",
                "a: 1~---~a: 2 | DOCUMENTS",
                "a: 1~b: [~c: 2 | SYNTAX",
                "{\"a\": tru} | SYNTAX",
                "key,value~a | CELLS",
                "[db]~host=a | UNKNOWN_TEXT",
                "a=Error: x~b: y | UNKNOWN_TEXT",
                "curl -H 'Accept: a' h/v2/keys | UNKNOWN_TEXT",
                "ETCDCTL_API=3 etcdctl get a | UNKNOWN_TEXT",
                "ETCDCTL_API=3 strace -f etcdctl get /a | UNKNOWN_TEXT",
                "ETCDCTL_API=3 etcdctl get 'unclosed | UNKNOWN_TEXT",
                "export ETCDCTL_API=3 && etcdctl member list | UNKNOWN_TEXT",
                "https://example.com/?a=1 | UNKNOWN_TEXT",
                "user=a~url:jdbc:h2:mem;MODE=a | UNKNOWN_TEXT",
                "\"port\": 5432, | UNKNOWN_TEXT",
                "Note: call me back~ | UNKNOWN_TEXT",
                "A=1~B='open | UNCLOSED",
                "a:~\u00a0 b: 1 | FALSE_INDENT",
                "hello | UNKNOWN_TEXT"
            })
    void explainsATextThatNoReaderAccepts(String lines, String fault) {
        PasteReading paste = new PasteReading(lines.replace('~', '\n'), TreePath.ROOT);

        assertThatThrownBy(() -> KeyFiles.read(paste.read(reader('/'), ReadOptions.DEFAULT), '/', ReadOptions.DEFAULT))
                .hasMessage(fault);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/shop/mode\nlive\n/shop/limit\n10\n",
                "foo\r\nbar",
                "/shop/config\nhost: a\nport: 1\nuser: b\n",
                "$ etcdctl get --prefix /shop\n/shop/mode\nlive\n"
            })
    void recognizesThePlainOutputOfGet(String text) {
        assertThatThrownBy(() -> readings(text))
                .isInstanceOfSatisfying(
                        InvalidFileException.class,
                        e -> assertThat(e.describe(TEXTS)).contains("-w json"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/ | /app/db | /web/host=1 | Full",
                "/ | /app/db | web/host=1 | Relative",
                "/ | /app/db | etcdctl put host 1 | Full",
                "/ | /app/db | {\"kvs\": [{\"key\": \"YS9i\", \"value\": \"MQ==\"}], \"count\": 1} | Full",
                "/ | app/db | app/db/host=1 | Full",
                "/ | app/db | {\"app\": {\"cache\": {\"size\": 1}}} | Full",
                "/ | app/db | app=1 | Relative",
                "/ | app/db | web/host=1 | Unclear",
                "/ | app | {\"app/a\": 1, \"web/a\": 1} | Unclear",
                ": | app:db | {\"app:db:host\": 1} | Full",
                ": | app:db | host=1 | Relative",
                ": | app:db | web:host=1 | Unclear",
                ": | app:db | /web/host=1 | Unclear",
                ". | app.db | app.db.host=1 | Full",
                ". | app.db | log.level=1 | Unclear"
            })
    void putsOnlyNamesThatAreCertainlyRelativeIntoTheDirectory(
            char separator, String directory, String text, String expected) throws Exception {
        PasteReading paste = new PasteReading(text, TreePath.of(Bytes.of(directory), separator));
        paste.read(reader(separator), ReadOptions.DEFAULT);

        assertThat(paste.names().getClass().getSimpleName()).isEqualTo(expected);
        assertThat(paste.isInDoubt()).isEqualTo(paste.names() instanceof PastedNames.Unclear);
    }
}
