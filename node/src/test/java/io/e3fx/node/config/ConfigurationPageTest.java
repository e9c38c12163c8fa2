package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.config.Flag.Treatment.OtherVersion;
import io.e3fx.node.config.Flag.Treatment.Rejected;
import io.e3fx.node.config.Flag.Treatment.Used;
import io.e3fx.node.config.Flag.Treatment.WithoutEffect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Checks that docs/members.md lists the unsupported flags. {@link FlagsTest} checks the help text of the
 * supported flags.
 */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("../docs/members.md");

    @Test
    void documentedTableMatchesFlags() throws Exception {
        List<String> onPage = Files.readAllLines(PAGE).stream()
                .dropWhile(line -> !line.equals("| flags | treatment |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .toList();

        Map<String, List<String>> namesByTreatment = new LinkedHashMap<>();
        for (Flag<?> flag : Flags.ALL) {
            treatment(flag)
                    .ifPresent(text -> namesByTreatment
                            .computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(flag.name()));
        }

        assertThat(onPage)
                .containsExactlyElementsOf(namesByTreatment.entrySet().stream()
                        .map(row -> "| `%s` | %s. |".formatted(String.join("`, `", row.getValue()), row.getKey()))
                        .toList());
    }

    private static Optional<String> treatment(Flag<?> flag) {
        return switch (flag.treatment()) {
            case WithoutEffect without -> Optional.of("Ignored: " + without.reason());
            case Rejected rejected -> Optional.of("Rejected: " + rejected.reason());
            case Used _, OtherVersion _ -> Optional.empty();
        };
    }
}
