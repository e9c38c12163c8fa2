package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cli.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ManualPageTest {

    @Test
    void hasSectionForEveryTopLevelCommand() {
        PrintStream nowhere = new PrintStream(new ByteArrayOutputStream());
        Console console = new Console(InputStream.nullInputStream(), nowhere, nowhere);
        CommandLine line = Main.commandLine(console, Map.of("E3FX_HOME", "/nowhere"));

        String page = ManualPage.text(line);

        assertThat(page)
                .startsWith(".TH E3FX 1\n.SH NAME\ne3fx \\- ")
                .contains(".SH \"e3fx up\"\n.nf\n\\&Usage: e3fx up ", "\\-\\-base\\-port");
        assertThat(page.lines().filter(text -> text.startsWith(".SH \"e3fx ")))
                .hasSameSizeAs(
                        line.getSubcommands().values().stream().distinct().toList());
    }
}
