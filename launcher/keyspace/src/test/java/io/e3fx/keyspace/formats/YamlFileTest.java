package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.io.StringWriter;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class YamlFileTest {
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
