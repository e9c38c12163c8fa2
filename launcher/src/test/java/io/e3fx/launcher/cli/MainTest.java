package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.cluster.UpReport;
import io.e3fx.launcher.cli.eject.Programs;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.os.OperatingSystem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MainTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "help", "--help", "-h"})
    void helpListsCommandsAndPrograms(String argument) {
        CommandRun runResult = argument.isEmpty() ? run() : run(argument);

        runResult.assertStatus(0);
        assertThat(runResult.out()).contains("up ", "run ", "ctl ", "e3fx etcdctl put ", "node ", "app ", "Examples:");
        assertThat(runResult.err()).isEmpty();
    }

    @Test
    void helpListsEveryCommandOnceInItsGroup() {
        String help = run("help").out();
        List<String> names = new ArrayList<>(List.of("app", "node"));
        CommandHelpTest.line().getSubcommands().values().stream()
                .distinct()
                .forEach(command -> names.add(command.getCommandName()));

        assertThat(Pattern.compile("(?m)^  ([a-z]+)  +[A-Z]")
                        .matcher(help)
                        .results()
                        .map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(names);
        assertThat(help).containsSubsequence("Get started:", "  up ", "  etcdctl ", "Inject faults", "  kill ");
    }

    @Test
    void helpPrintsUsageOfNamedCommand() {
        CommandRun help = run("help", "ctl", "set");

        help.assertStatus(0);
        assertThat(help.out())
                .contains("--swap-with-index")
                .isEqualTo(run("ctl", "set", "--help").out());
        assertThat(run("help", "up").out()).contains("Ctrl+C");
        assertThat(run("help", "app").out()).startsWith("Usage: e3fx app [FILE]");
        assertThat(run("help", "nosuch"))
                .isEqualTo(new CommandRun(2, "", "e3fx: unknown command 'nosuch'\nTry: e3fx help\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "--version", "-V"})
    void printsProductAndJavaVersions(String argument) {
        CommandRun runResult = run(argument);

        runResult.assertStatus(0);
        assertThat(runResult.out()).startsWith("e3fx ").contains("\nJava ");
    }

    @Test
    void reportsInvalidArgumentsWithHintAndStatus2() {
        assertThat(run("nosuch")).isEqualTo(new CommandRun(2, "", "e3fx: unknown command 'nosuch'\nTry: e3fx help\n"));
        assertThat(run("env", "--api", "4")).isEqualTo(new CommandRun(2, "", "e3fx: --api must be 2 or 3, not 4\n"));
        assertThat(run("up", "--nosuch"))
                .isEqualTo(new CommandRun(2, "", "e3fx up: Unknown option: '--nosuch'\nTry: e3fx up --help\n"));
    }

    @Test
    void reportsUnencodableDataDirectoryInOneLine() {
        // NUL stands in for a character that the locale cannot encode: Java rejects both with the same exception.
        CommandRun runResult = CommandRun.of(Map.of("E3FX_HOME", "/data\0"), "ps");

        runResult.assertStatus(1);
        assertThat(runResult.err())
                .startsWith("e3fx: cannot access the data directory /data")
                .endsWith(" in this locale: set LC_ALL to a UTF-8 locale, such as C.UTF-8\n");
    }

    @Test
    void examplesUseSyntaxOfGivenShell() {
        assertThat(UpReport.examples(
                        Endpoint.parseList("http://127.0.0.1:2379"),
                        Programs.UNKNOWN,
                        Shell.CMD,
                        OperatingSystem.WINDOWS))
                .startsWith("  set \"ETCDCTL_API=3\" & etcdctl put foo \"Hello foo\"")
                .endsWith("  curl.exe -L http://127.0.0.1:2379/v2/members")
                .noneMatch(line -> line.contains("'"));
    }

    @Test
    void usageExamplesOfUpCommandUseAllThreeMembers() {
        assertThat(UpReport.examples(
                        Endpoint.parseList("http://127.0.0.1:2379,http://127.0.0.1:2,http://127.0.0.1:3"),
                        Programs.UNKNOWN,
                        Shell.SH,
                        OperatingSystem.LINUX))
                .containsExactly(
                        "  ETCDCTL_API=3 etcdctl put foo \"Hello foo\"",
                        "  curl http://127.0.0.1:2379/v3/kv/put -d '{\"key\":\"Zm9v\",\"value\":\"SGVsbG8gZm9v\"}'",
                        "  curl -L http://127.0.0.1:2379/v2/keys/foo -XPUT -d value=\"Hello foo\"",
                        "  curl -L http://127.0.0.1:2/v2/keys/foo",
                        "  curl -L http://127.0.0.1:3/v2/members");
        assertThat(UpReport.examples(
                                Endpoint.parseList("http://127.0.0.1:4001"),
                                Programs.UNKNOWN,
                                Shell.SH,
                                OperatingSystem.LINUX)
                        .getFirst())
                .isEqualTo("  ETCDCTL_API=3 etcdctl --endpoints http://127.0.0.1:4001 put foo \"Hello foo\"");
    }

    private static CommandRun run(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                new ByteArrayInputStream(new byte[0]),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        int status = Main.run(console, Map.of(), arguments);
        return new CommandRun(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
