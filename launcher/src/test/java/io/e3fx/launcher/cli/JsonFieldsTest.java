package io.e3fx.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.AwkwardFolder;
import io.e3fx.launcher.cluster.files.ClusterFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the {@code --json} output for stopped clusters against docs/commands.md. {@link JsonFieldsIT} covers running
 * clusters.
 */
class JsonFieldsTest {

    @TempDir(factory = AwkwardFolder.class)
    private Path home;

    private Path folder;

    @BeforeEach
    void createCluster() throws Exception {
        folder = ClusterFixture.prepare(home.resolve("clusters").resolve("default"));
    }

    /**
     * Returns the commands that support {@code --json} and work on a stopped cluster. The other {@code --json} commands
     * are tested by {@link BenchIT}, {@link DuIT} and {@code ExperimentIT}.
     */
    static List<String> listings() {
        return CommandHelpTest.commands().stream()
                .filter(command ->
                        !Set.of("bench", "du", "experiment", "recover").contains(command))
                .filter(command -> CommandHelpTest.line()
                                .getSubcommands()
                                .get(command)
                                .getCommandSpec()
                                .findOption("--json")
                        != null)
                .toList();
    }

    @Test
    void allListingCommandsSupportJson() {
        assertThat(listings()).containsExactlyInAnyOrder("ps", "status", "ls", "doctor");
    }

    @ParameterizedTest
    @MethodSource("listings")
    void printsDocumentedFieldsForStoppedCluster(String command) throws Exception {
        Map<String, Set<String>> documented = CommandDocument.json(command).types();
        CommandRun runResult = CommandRun.of(home, command, "--json");

        assertThat(runResult.err()).isEmpty();
        Map<String, Set<String>> reported = JsonShape.of(runResult.out()).types();
        assertThat(reported).isNotEmpty();
        assertThat(reported)
                .allSatisfy((field, types) -> assertThat(documented.getOrDefault(field, Set.of()))
                        .as(field)
                        .containsAll(types));
        // Every documented field must be printed, except the fields of a fault, because a stopped member has no faults.
        assertThat(documented.keySet())
                .allSatisfy(field -> assertThat(field.contains("faults[]")
                                || field.contains("clientFaults[]")
                                || reported.containsKey(field))
                        .as(field)
                        .isTrue());
        assertThat(CommandDocument.section(command))
                .contains(runResult.out().startsWith("[") ? "prints an array" : "prints one object");
    }

    @Test
    void lsPrintsNullFieldsForCorruptCluster() throws Exception {
        Files.writeString(folder.resolve("cluster.json"), "{\"form");
        Files.delete(folder.resolve("cluster.json.copy"));

        assertThat(CommandRun.of(home, "ls", "--json").out())
                .startsWith(
                        "[{\"name\":\"default\",\"state\":\"damaged\",\"ownerPid\":null,\"members\":null,\"up\":null,"
                                + "\"clientUrls\":null,\"folder\":\"")
                .hasLineCount(1);
    }
}
