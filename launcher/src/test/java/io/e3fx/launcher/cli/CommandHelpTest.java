package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.e3fx.launcher.cli.terminal.Console;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Every command has help with examples, and docs/commands.md has an example, its options and its exit statuses. */
class CommandHelpTest {

    /** Shared, because building all commands is slow. Parsing resets the options. */
    private static final CommandLine LINE = newLine();

    static List<String> commands() {
        return allCommands().stream()
                .filter(name -> !List.of("ctl", "etcdctl", "help", "version").contains(name))
                .toList();
    }

    static List<String> allCommands() {
        return line().getSubcommands().values().stream()
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();
    }

    static CommandLine line() {
        return LINE;
    }

    private static CommandLine newLine() {
        Console console = new Console(
                InputStream.nullInputStream(),
                new PrintStream(OutputStream.nullOutputStream()),
                new PrintStream(OutputStream.nullOutputStream()));
        return Main.commandLine(console, Map.of());
    }

    /**
     * A picocli description is an array of strings. Command lists and shell completion show only the first string, so a
     * sentence must not continue in the next one.
     */
    @Test
    void descriptionsConsistOfWholeSentences() {
        assertThat(descriptions(line()))
                .contains("Delete a member's data and re-add the member with a new ID.", "Grant a lease.")
                .allSatisfy(paragraph -> assertThat(paragraph).endsWith("."));
    }

    @Test
    void redirectedHelpHasNoColoursEvenIfPicocliDetectsTerminal() {
        System.setProperty("picocli.ansi", "true");
        try {
            for (String command : allCommands()) {
                assertThat(CommandRun.of(Map.of(), command, "--help").out())
                        .isNotEmpty()
                        .doesNotContain("\033");
            }
            assertThat(CommandRun.onTerminal(Map.of(), "", "--help").out()).contains("\033[");
        } finally {
            System.clearProperty("picocli.ansi");
        }
    }

    private static Stream<String> descriptions(CommandLine command) {
        CommandLine.Model.CommandSpec spec = command.getCommandSpec();
        Stream<String> own = Stream.concat(
                Arrays.stream(spec.usageMessage().description()),
                spec.args().stream().flatMap(argument -> Arrays.stream(argument.description())));
        return Stream.concat(own, command.getSubcommands().values().stream().flatMap(CommandHelpTest::descriptions));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void helpHasExamples(String command) {
        CommandRun runResult = CommandRun.of(Map.of(), command, "--help");

        runResult.assertStatus(0);
        assertThat(runResult.err()).isEmpty();
        assertThat(runResult.out()).startsWith("Usage: e3fx " + command + " ").contains("Examples:");
        assertThat(runResult.out()).contains("  e3fx " + command);
        assertThat(CommandRun.of(Map.of(), "help", command).out()).isEqualTo(runResult.out());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void reportsUnknownOptionWithHint(String command) {
        CommandRun runResult = CommandRun.of(Map.of(), command, "--nosuch");

        runResult.assertStatus(2);
        assertThat(runResult.out()).isEmpty();
        assertThat(runResult.err())
                .startsWith("e3fx " + command + ": ")
                .endsWith("Try: e3fx " + command + " --help\n")
                .hasLineCount(2);
    }

    @ParameterizedTest
    @MethodSource("allCommands")
    void sectionStartsWithExamplesThatParse(String command) throws Exception {
        assertThat(CommandDocument.examples(command))
                .as("examples of " + command)
                .isNotEmpty()
                .allSatisfy(arguments ->
                        assertThatNoException().isThrownBy(() -> line().parseArgs(arguments.toArray(String[]::new))));
    }

    @Test
    void generatedTablesMatchHelp() throws Exception {
        String page = Files.readString(CommandDocument.DOCUMENT).replace("\r\n", "\n");
        String current = CommandTables.update(page, line(), commands());

        if (Boolean.getBoolean("e3fx.docs.update")) {
            Files.writeString(CommandDocument.DOCUMENT, current);
        } else {
            assertThat(page.lines())
                    .as("docs/commands.md; to update it, run .ci/test CommandHelpTest -De3fx.docs.update=true")
                    .containsExactlyElementsOf(current.lines().toList());
        }
    }

    @ParameterizedTest
    @MethodSource("commands")
    void documentsOptionsAndExitStatuses(String command) throws Exception {
        CommandLine.Model.CommandSpec spec =
                line().getSubcommands().get(command).getCommandSpec();
        String options = CommandDocument.options(command);

        for (OptionSpec option : spec.options()) {
            if (!option.usageHelp()) {
                for (String name : option.names()) {
                    assertThat(options).as(command).contains("`" + name);
                }
            }
        }
        for (String code : spec.usageMessage().exitCodeList().keySet()) {
            String row = CommandTables.COMMON_STATUSES.contains(code)
                    ? "| " + code + " |"
                    : "| " + code + " | `" + command + "` |";
            assertThat(CommandDocument.section("Exit")).contains(row);
        }
    }
}
