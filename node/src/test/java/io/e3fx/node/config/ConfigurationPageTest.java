package io.e3fx.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.config.Flag.Treatment.OtherVersion;
import io.e3fx.node.config.Flag.Treatment.Rejected;
import io.e3fx.node.config.Flag.Treatment.Used;
import io.e3fx.node.config.Flag.Treatment.WithoutEffect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that docs/configuration.md matches the flags. */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("../docs/configuration.md");

    @Test
    void documentedTableMatchesFlags() throws Exception {
        List<String> onPage = Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| `"))
                .toList();

        assertThat(onPage)
                .containsExactlyElementsOf(Flags.ALL.stream()
                        .filter(flag -> !(flag.treatment() instanceof OtherVersion))
                        .map(ConfigurationPageTest::row)
                        .toList());
    }

    private static String row(Flag<?> flag) {
        String defaultText = flag.defaultText().isEmpty() ? "" : "`" + flag.defaultText() + "`";
        String meaningAndStatus = switch (flag.treatment()) {
            case Used used -> used.help() + " | supported";
            case WithoutEffect without -> "No effect: " + without.reason() + ". | accepted with a warning";
            case OtherVersion _ -> throw new IllegalArgumentException(flag.name());
            case Rejected rejected -> "Unavailable: " + rejected.reason() + ". | rejected";
        };
        return "| `%s` | %s | %s |".formatted(flag.name(), defaultText, meaningAndStatus);
    }
}
