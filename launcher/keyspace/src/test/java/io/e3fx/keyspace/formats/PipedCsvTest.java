package io.e3fx.keyspace.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PipedCsvTest {

    /** Rows of 16 bytes after a first one of 6 end at every multiple of 16, where a buffer would be written. */
    @ParameterizedTest
    @ValueSource(strings = {"1234567", "a\n\nb\n", "值"})
    void importRejectsWhatAnExportHasWrittenBeforeItWasKilled(String value) throws Exception {
        List<FileEntry> entries = new ArrayList<>(List.of(new FileEntry("a", "1")));
        IntStream.range(1_000, 2_500).forEach(i -> entries.add(new FileEntry("k" + i, value)));
        List<byte[]> soFar = new ArrayList<>();
        try (Export export = Exports.of(entries, FileFormat.CSV)) {
            export.write(new ByteArrayOutputStream() {
                @Override
                public synchronized void write(byte[] bytes, int offset, int length) {
                    super.write(bytes, offset, length);
                    soFar.add(toByteArray());
                }
            });
        }

        assertThat(keyCount(soFar.removeLast())).isEqualTo(entries.size());
        assertThat(soFar)
                .isNotEmpty()
                .allSatisfy(part ->
                        assertThatExceptionOfType(InvalidFileException.class).isThrownBy(() -> keyCount(part)));
    }

    @Test
    void otherCsvNeedsNoFinalNewline() throws Exception {
        assertThat(keyCount("key,value,ttl,encoding\na,1,,".getBytes(UTF_8))).isOne();
        assertThat(keyCount("\uFEFFkey,value,ttl,encoding\r\na,1,,".getBytes(UTF_8)))
                .isOne();
    }

    private static long keyCount(byte[] input) throws InvalidFileException {
        try (SpooledFile file = new SpooledFile(
                new ByteArrayInputStream(input), Optional.of(FileFormat.CSV), "", '/', ReadOptions.DEFAULT)) {
            return file.keyCount();
        }
    }
}
