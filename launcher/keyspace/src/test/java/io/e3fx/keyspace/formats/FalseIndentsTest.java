package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.e3fx.keyspace.syntax.FalseIndents;
import io.e3fx.keyspace.syntax.FalseIndents.Space;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FalseIndentsTest {

    private static FileContents read(String yaml) throws InvalidFileException {
        return KeyFiles.read(new ImportSource.Text(yaml, FileFormat.YAML), '/', ReadOptions.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: 1\ncache:\n\u00a0 host: c\n",
                "a: 1\r\ncache:\r\n\u3000host: c\r\n",
                "cache:\n  a: '\uD83D\uDE00'\n  \u00a0 host: c\n",
                "a: 1\nlist:\n\u00a0 - x\n\u00a0 - y\n",
                "a: 1\ntext: |\n\u00a0 first\n",
                "text: |\n  first\n\u00a0 b: 2\n",
                "a: 1\nb: first\n \u2003second\n"
            })
    void importRejectsFalseIndentationWithItsLine(String yaml) {
        assertThatExceptionOfType(InvalidFileException.class)
                .isThrownBy(() -> read(yaml))
                .satisfies(e -> assertThat(e.fault()).isEqualTo(InvalidFileException.Fault.FALSE_INDENT))
                .satisfies(e -> assertThat(e.arguments()[0]).isEqualTo(3));
        assertThat(FalseIndents.find(yaml).getFirst().line()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: |\n  \u3000\u3000first\n  \u3000second",
                "a: >\r\n  \u00a0first\r\nb: 1\n",
                "a: \"first\n  \u00a0second\"\n",
                "'\u3000a': b\u00a0c # \u00a0\n"
            })
    void acceptsSuchSpacesInText(String yaml) throws InvalidFileException {
        assertThat(read(yaml).entries()).isNotEmpty();
        assertThat(FalseIndents.find(yaml)).isEmpty();
    }

    @Test
    void locatesEachSpace() {
        assertThat(FalseIndents.find("a:\n\u00a0 \u3000b: 1\n"))
                .containsExactly(new Space(3, 2, 1, '\u00a0'), new Space(5, 2, 3, '\u3000'));
    }
}
