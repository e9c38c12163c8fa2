package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of what the window does names tests that there are. */
class FeaturesTest {

    private static final Path TABLE = Path.of("..", "docs", "features.md");
    private static final Path TESTS = Path.of("src", "test", "java");
    private static final Pattern NAMED = Pattern.compile("`(\\w+)\\.(\\w+)` \\|\n");
    private static final Pattern ROW = Pattern.compile("\n\\| (?!you can)");

    @Test
    void eachRowNamesATestThatThereIs() throws IOException {
        String table = Files.readString(TABLE);
        List<MatchResult> named = NAMED.matcher(table).results().toList();
        assertThat(named).isNotEmpty().hasSize((int)
                ROW.matcher(table).results().count());
        for (MatchResult test : named) {
            assertThat(source(test.group(1))).as(test.group()).contains("void " + test.group(2) + "(");
        }
    }

    private static String source(String className) throws IOException {
        try (Stream<Path> found = Files.find(TESTS, 20, (path, _) -> path.endsWith(className + ".java"))) {
            List<Path> files = found.toList();
            assertThat(files).as(className).hasSize(1);
            return Files.readString(files.getFirst());
        }
    }
}
