package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class YamlFileTest {
    private static String yaml(FileEntry... entries) throws IOException {
        try (Export export = Exports.of(List.of(entries), FileFormat.YAML)) {
            return export.text(Integer.MAX_VALUE).orElseThrow();
        }
    }

    @Test
    void writesMultiLineValuesAsBlocks() throws Exception {
        assertThat(yaml(new FileEntry("a", "x\ny"), new FileEntry("b", " x\ny\n"), new FileEntry("c", "x \ny")))
                .isEqualTo("a: |-\n  x\n  y\nb: |2\n   x\n  y\nc: \"x \\ny\"\n");
    }

    @Test
    void quotesMultiLineValuesThatNeedEscapes() throws Exception {
        assertThat(yaml(new FileEntry("a", "x\u2028y\nz"), new FileEntry("b", "x\177\ny"), new FileEntry("c", "\r\nx")))
                .isEqualTo("a: \"x\\u2028y\\nz\"\nb: \"x\\x7f\\ny\"\nc: \"\\r\\nx\"\n");
    }

    @Test
    void readsEveryBlockBack() throws Exception {
        List<String> parts = List.of("\n", "\n", "\n", " ", "\t", "x", "x", "#", "---", "...", "- ", ": ", "\u00a0");
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            String value = random.ints(random.nextInt(8), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            FileEntry[] entries = {new FileEntry("a", value), new FileEntry("b/0", value), new FileEntry("c/0/d", value)
            };
            ImportSource text = new ImportSource.Text(yaml(entries), FileFormat.YAML);

            assertThat(KeyFiles.read(text, '/', ReadOptions.DEFAULT).entries())
                    .as("%s", text)
                    .containsExactly(entries);
        }
    }

    @Test
    void escapesWhatOtherParsersRejectOrFold() {
        StringWriter text = new StringWriter();
        try (Spool<FileEntry> entries = Export.newEntries()) {
            entries.add(Bytes.EMPTY, 0, new FileEntry(Bytes.of("a\177"), Bytes.of("b\u2028 c"), Optional.empty()));
            YamlFile.write(entries, "", '/', text);
        }
        assertThat(text).hasToString("\"a\\x7f\": \"b\\u2028 c\"\n");
    }
}
