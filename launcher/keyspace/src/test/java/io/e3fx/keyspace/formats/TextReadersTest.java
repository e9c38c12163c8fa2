package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TextReadersTest {

    private static final List<String> VALUES = List.of(
            "",
            "80",
            "http://db:5432/a?b=c#d",
            "two words # and more",
            "it's",
            "'open",
            "\"quoted\"",
            "`ticks`",
            "C:\\new\\data",
            "first\nlog.level=info\nkey,value\n",
            "Error: try again",
            "{\"a\": [1]}",
            "\u4f60\u597d",
            " $HOME");

    private record NoCommands() implements TextReaders.Commands {
        @Override
        public ImportSource.Parsed read() {
            return new ImportSource.Parsed(List.of(), Losses.NONE);
        }

        @Override
        public TextReaders.Calls calls() {
            return TextReaders.Calls.NONE;
        }

        @Override
        public boolean namesProgram(String part) {
            return false;
        }
    }

    private static Readings read(String text) throws InvalidFileException {
        return TextReaders.read(text, new NoCommands(), '/', ReadOptions.DEFAULT);
    }

    @ParameterizedTest
    @EnumSource(names = {"ENV", "PROPERTIES", "YAML", "CSV", "NESTED_JSON"})
    void oneReadingHasTheKeysOfACopiedExport(FileFormat format) throws Exception {
        for (String first : VALUES) {
            for (String second : VALUES) {
                List<FileEntry> entries = List.of(new FileEntry("a", first), new FileEntry("b", second));
                try (Export export = Exports.of(entries, format)) {
                    String text = export.text(Integer.MAX_VALUE).orElseThrow();

                    assertThat(keysOfEachReading(text)).as(text).contains(entries);
                }
            }
        }
    }

    private static List<List<FileEntry>> keysOfEachReading(String text) throws InvalidFileException {
        List<List<FileEntry>> keys = new ArrayList<>();
        for (Readings.Reading reading : read(text).all()) {
            if (reading.fault().isEmpty()) {
                ImportSource source = new ImportSource.Text(
                        text, reading.format().fileFormat().orElseThrow());
                keys.add(KeyFiles.read(source, '/', ReadOptions.DEFAULT).entries());
            }
        }
        return keys;
    }

    @Test
    void nameOfAPropertyMayHaveAnEscapedEqualsSign() throws Exception {
        assertThat(keysOfEachReading("a\\=b=c=1")).contains(List.of(new FileEntry("a=b", "c=1")));
    }

    @Test
    void onlyAnOutermostEqualsSignRulesOutYaml() throws Exception {
        assertThat(read("a=Error: x\nb=Error: y\n")).isEqualTo(Readings.only(TextFormat.ENV));
        assertThat(read("url: a=b\nhashes:\n  YQ==: 1\n")).isEqualTo(Readings.only(TextFormat.YAML));
    }

    @Test
    void tableBelowOtherLinesIsNotCertain() throws Exception {
        assertThat(read("a='1\nkey,value\nb,2'\n").all())
                .extracting(Readings.Reading::format)
                .contains(TextFormat.ENV, TextFormat.CSV);
        assertThat(read("a='1\nkey,value\nb,2'\n").differ()).isTrue();
        assertThat(read("key,value\nb,2\n").differ()).isFalse();
    }

    @Test
    void readsVeryLongLines() throws Exception {
        assertThat(read("a=" + "x".repeat(100_000)).shown()).isEqualTo(TextFormat.ENV);
        assertThatThrownBy(() -> read("x ".repeat(100_000))).hasMessage("UNKNOWN_TEXT");
    }
}
