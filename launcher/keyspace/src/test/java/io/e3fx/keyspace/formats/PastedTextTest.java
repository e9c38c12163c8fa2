package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PastedTextTest {

    private static final List<String> VALUES = List.of(
            "",
            "80",
            "http://db:5432/a?b=c#d",
            "two words # and more",
            "it's",
            "'open",
            "\"quoted\"",
            "C:\\new\\data",
            "first\nlog.level=info\nkey,value\n",
            "Error: try again",
            "{\"a\": [1]}",
            "\u4f60\u597d",
            " $HOME",
            "etcdctl put a 1",
            "x".repeat(100_000) + "\n");

    private static List<FileEntry> paste(String text) throws InvalidFileException {
        assertThat(PastedText.isData(text)).as(text).isTrue();
        return KeyFiles.read(new ImportSource.Text(text, Optional.empty()), '/', ReadOptions.DEFAULT)
                .entries();
    }

    @ParameterizedTest
    @EnumSource(names = {"ENV", "PROPERTIES", "YAML"})
    void readsWhatAnExportCopies(FileFormat format) throws Exception {
        for (String first : VALUES) {
            for (String second : VALUES) {
                List<FileEntry> entries = List.of(new FileEntry("a", first), new FileEntry("b", second));
                try (Export export = Exports.of(entries, format)) {
                    assertThat(paste(export.text(Integer.MAX_VALUE).orElseThrow()))
                            .isEqualTo(entries);
                }
            }
        }
    }

    @Test
    void readsAHandWrittenEnvFile() throws Exception {
        assertThat(paste("# db\r\nexport HOST=\"a b\" # first\r\n\r\nDIR=C:\\new\r\nNOTE=Error: x"))
                .containsExactly(
                        new FileEntry("HOST", "a b"),
                        new FileEntry("DIR", "C:\\new"),
                        new FileEntry("NOTE", "Error: x"));
    }

    @Test
    void tellsAQuotedCommandFromOneThatRuns() {
        assertThat(PastedText.isData("SEED='sudo etcdctl put a 1'")).isTrue();
        assertThat(PastedText.isData("ETCDCTL_API='3' etcdctl put a 1")).isFalse();
        assertThat(PastedText.isData("ETCDCTL_API=3 etcdctl.exe put a 1")).isFalse();
        assertThat(PastedText.isData("ETCDCTL_API=3 \"$BIN/etcdctl\" put a 1")).isFalse();
        assertThat(PastedText.isData("no_proxy=10.0.0.5 etcdctl put a 1")).isFalse();
        assertThat(PastedText.isData("ep=1 etcdctl put a 1")).isFalse();
        assertThat(PastedText.isData("seed=sudo etcdctl put a 1")).isTrue();
        assertThat(PastedText.isData("K8S=1 etcdctl put a 1")).isFalse();
        assertThat(PastedText.isData("key=/a; etcdctl put $key 1")).isFalse();
        assertThat(PastedText.isData("key=/a && etcdctl put $key 1")).isFalse();
        assertThat(PastedText.isData("seed=cd /srv && etcdctl put a 1")).isTrue();
    }

    @Test
    void takesABulletedListOfCommandsForNoYaml() {
        assertThat(PastedText.isData("- etcdctl put a 1\n- etcdctl put b 2")).isFalse();
        assertThat(PastedText.isData("Run these:\n- etcdctl put a 1")).isFalse();
        assertThat(PastedText.isData("script:\n- etcdctl put a 1")).isTrue();
    }

    @Test
    void readsVeryLongLinesAndTexts() {
        assertThat(PastedText.isData("x ".repeat(500_000))).isFalse();
        assertThat(PastedText.isData("a:\n" + "  b: 1\n\n".repeat(100_000))).isTrue();
        assertThat(PastedText.isData("# x\n".repeat(100_000) + "a.b=1\n".repeat(100_000)))
                .isTrue();
    }

    @Test
    void readsHandWrittenProperties() throws Exception {
        assertThat(paste("! db\nlog.level = info # all\ndb/hosts=a,\\\n  b\n"))
                .containsExactly(new FileEntry("log.level", "info # all"), new FileEntry("db/hosts", "a,b"));
    }
}
