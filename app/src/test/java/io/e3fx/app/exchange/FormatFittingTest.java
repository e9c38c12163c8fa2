package io.e3fx.app.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.Bytes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a format can not have is told before anything is written. */
class FormatFittingTest {

    private static final Bytes BYTES = Bytes.of(new byte[] {(byte) 0xff});

    private static FileContents fit(FileFormat format, FileEntry... entries) {
        return FormatFitting.fit(new FileContents(List.of(entries), Losses.NONE), format, '/');
    }

    private static List<String> names(FileContents contents) {
        return contents.entries().stream().map(entry -> entry.name().text()).toList();
    }

    @Test
    void aKeyThatIsADirectoryTooGetsANameThatIsFree() {
        FileContents fitted = fit(
                FileFormat.NESTED_JSON, new FileEntry("a", "1"), new FileEntry("a/b", "2"), new FileEntry("a_", "3"));
        assertThat(names(fitted)).containsExactly("a__", "a/b", "a_");
        assertThat(fitted.losses().names()).isEqualTo(Map.of(Loss.RENAMED, List.of("a \u2192 a__")));
        assertThat(names(fit(FileFormat.FLAT_JSON, new FileEntry("a", "1"), new FileEntry("a/b", "2"))))
                .containsExactly("a", "a/b");
    }

    @Test
    void variablesHaveNamesOfVariables() {
        FileContents fitted = fit(
                FileFormat.ENV,
                new FileEntry("db/host", "1"),
                new FileEntry("db_host", "2"),
                new FileEntry("1st", "3"));
        assertThat(names(fitted)).containsExactly("db_host_", "db_host", "_1st");
        assertThat(fitted.losses().names().get(Loss.RENAMED)).hasSize(2);
    }

    @Test
    void bytesAndTimesAreToldWhereTheyStay() {
        FileEntry bytes = new FileEntry(Bytes.of("bytes"), BYTES);
        FileEntry timed = new FileEntry(Bytes.of("timed"), Bytes.of("1"), Optional.of(Duration.ofSeconds(9)));
        assertThat(fit(FileFormat.PROPERTIES, bytes, timed).losses().names())
                .isEqualTo(Map.of(Loss.BYTES, List.of("bytes"), Loss.TIME, List.of("timed")));
        assertThat(fit(FileFormat.CSV, bytes, timed).losses()).isEqualTo(Losses.NONE);
        assertThat(names(fit(FileFormat.ENV, new FileEntry("nul", "a\0b")))).isEmpty();
    }

    @Test
    void filesDifferInMoreThanTheSizeOfTheirLetters() {
        FileContents fitted =
                fit(FileFormat.FOLDER, new FileEntry("A", "1"), new FileEntry("a", "2"), new FileEntry("x:y/..", "3"));
        assertThat(names(fitted)).containsExactly("A", "a_", "x_y/_");
    }
}
