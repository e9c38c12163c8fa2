package io.e3fx.keyspace.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import java.io.ByteArrayInputStream;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An export that ends early must never look complete to the import. */
class PipeTest {

    private final List<FileEntry> entries = List.of(
            new FileEntry(Bytes.of("/a"), Bytes.EMPTY), new FileEntry(Bytes.of(new byte[] {-1, 0}), Bytes.EMPTY));
    private final StringWriter out = new StringWriter();

    @Test
    void rejectsEveryTruncation() throws InvalidFileException {
        JsonFile.writeEtcdctl(entries, out);
        String whole = out.toString().strip();
        assertThat(keyCount(whole)).isEqualTo(2);
        for (int length = 0; length < whole.length(); length++) {
            String part = whole.substring(0, length);
            assertThatThrownBy(() -> keyCount(part))
                    .isInstanceOf(InvalidFileException.class)
                    .hasMessageNotContaining("byte offset");
        }
    }

    @Test
    void rejectsExportWhoseSourceFailed() {
        Iterable<FileEntry> failing = () -> Stream.of(0, 1, 2).map(entries::get).iterator();
        assertThatThrownBy(() -> JsonFile.writeEtcdctl(failing, out)).isInstanceOf(IndexOutOfBoundsException.class);
        assertThat(out.toString()).contains("L2E=");
        assertThatThrownBy(() -> keyCount(out.toString())).isInstanceOf(InvalidFileException.class);
    }

    private static long keyCount(String input) throws InvalidFileException {
        try (SpooledFile keys = new SpooledFile(
                new ByteArrayInputStream(input.getBytes(UTF_8)), Optional.empty(), "", '/', ReadOptions.DEFAULT)) {
            return keys.keyCount();
        }
    }
}
