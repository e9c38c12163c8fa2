package io.e3fx.launcher.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TerminalTextTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(printed, true, UTF_8);
    private final Console console = FakeTerminal.of(InputStream.nullInputStream(), stream, stream);

    @Test
    void escapesDataEvenInsideOurColours() {
        console.out().println(AnsiColours.of(console, Map.of()).paint(AnsiColours.Tone.BAD, "a\033[0m"));
        console.err().printf("%s%n", "\r\7\233\t键");
        assertThat(printed.toString(UTF_8)).isEqualTo("\033[31ma\\x1b[0m\033[0m\n\\r\\x07\\u009b\t键\n");
    }

    @Test
    void sendsNoSequencesToConsoleThatWouldPrintThem() {
        Console legacy = FakeTerminal.withoutAnsi(InputStream.nullInputStream(), stream, stream);
        legacy.out().println(AnsiColours.of(legacy, Map.of()).paint(AnsiColours.Tone.GOOD, "healthy"));

        assertThat(printed.toString(UTF_8)).isEqualTo("healthy\n");
        assertThat(AnsiColours.canMoveCursor(legacy, Map.of())).isFalse();
    }

    @Test
    void keepsRowsWholeAndAligned() {
        Table table = new Table("A", "B");
        table.row(List.of(Table.Cell.of("\n\033"), Table.Cell.of("b")));
        assertThat(table.lines(AnsiColours.NONE)).containsExactly("A        B", "----------", "\\n\\x1b   b");
    }

    @Test
    void leavesDataExact() throws IOException {
        console.rawOut().print("\033\r");
        console.checkedOut().write(7);
        assertThat(printed.toString(UTF_8)).isEqualTo("\033\r\7");
    }

    @Test
    void keepsTheValuesOfJson() throws IOException {
        String name = "\033\r\n\\\177\233";
        console.out().println(JsonStyle.PLAIN.write(JsonObject.EMPTY.with("name", name)));
        assertThat(JsonObject.parse(printed.toString(UTF_8)).text("name")).isEqualTo(name);
    }
}
