package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileEntry;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.KeyFiles;
import io.e3fx.keyspace.formats.ReadOptions;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImportReaderTest {

    private static List<FileEntry> detect(String text) throws InvalidFileException {
        var reader = new ImportReader(ImportReader.Format.DETECT, false, new TabAddresses(List.of()), Texts.load());
        return KeyFiles.read(reader.read(text), '/', ReadOptions.DEFAULT).entries();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"a/b\": \"etcdctl put c d\"}",
                "a:\n  b: |-\n    etcdctl put c d\n",
                "a:\n  b: run etcdctl put c d\n",
                "a/b: >\n  etcdctl put c d\n",
                "    etcdctl put a/b 1\n",
                "key,value\na/b,etcdctl put c d",
                "a/b=run etcdctl put c d\n",
                "ETCDCTL_API=3 etcdctl put a/b 1\n",
                "Run:\n    etcdctl put a/b 1\n",
                "  a:\n    b: run etcdctl put c d\n",
                "# seed\n---\na:\n\n  b: |\n    x\n\n    etcdctl put c d\n",
                "Seed:\netcdctl put a/b 'x: 1'\n"
            })
    void detectsTheFormatOfText(String text) throws Exception {
        assertThat(detect(text)).extracting(FileEntry::name).containsExactly(Bytes.of("a/b"));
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
        assertThatThrownBy(() -> detect(text))
                .isInstanceOfSatisfying(
                        InvalidFileException.class,
                        e -> assertThat(e.describe(Texts.load())).contains("-w json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[db]\nhost=a", "a=Error: x\nb: y", "hello"})
    void doesNotGuess(String text) {
        assertThatThrownBy(() -> detect(text)).hasMessage("UNKNOWN_TEXT");
    }
}
