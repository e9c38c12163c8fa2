package io.e3fx.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each message in the tables of docs/troubleshooting.md is still in a bundle, a class or a script. */
class TroubleshootingPageTest {

    private static final Path ROOT = Path.of("..");
    private static final List<String> SOURCES = List.of(
            "app/src/main/java/io/e3fx/app/Main.java",
            "app/src/main/resources",
            "launcher/src/main",
            "node/src/main/java",
            "node/base/src/main/java",
            "e3fx",
            "packaging/start.sh");
    private static final Pattern QUOTED = Pattern.compile("(?m)^\\| `([^`]+)` \\|");

    @Test
    void quotedMessagesExist() throws IOException {
        String texts = String.join("\n", texts());
        List<String> quoted = QUOTED.matcher(Files.readString(ROOT.resolve("docs/troubleshooting.md")))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(quoted).isNotEmpty();
        assertThat(quoted.stream()
                        .filter(message -> !pattern(message).matcher(texts).find()))
                .as("messages that no longer exist")
                .isEmpty();
    }

    /** An ellipsis matches any part of one line. */
    private static Pattern pattern(String message) {
        return Pattern.compile(Arrays.stream(message.split("…", -1))
                .filter(part -> !part.isEmpty())
                .map(Pattern::quote)
                .collect(Collectors.joining(".+")));
    }

    private static List<String> texts() throws IOException {
        List<String> texts = new ArrayList<>();
        for (String source : SOURCES) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(source))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (file.toString().endsWith(".properties")) {
                        texts.addAll(bundleTexts(file));
                    } else if (file.toString().endsWith(".java") || file.endsWith(source)) {
                        texts.addAll(linesWithStrings(file));
                    }
                }
            }
        }
        return texts;
    }

    private static List<String> bundleTexts(Path file) throws IOException {
        Properties bundle = new Properties();
        bundle.load(new StringReader(Files.readString(file)));
        return bundle.stringPropertyNames().stream().map(bundle::getProperty).toList();
    }

    /** Joins the lines of a concatenation, because the formatter may wrap it anywhere. */
    private static List<String> linesWithStrings(Path file) throws IOException {
        return Files.readString(file)
                .replaceAll("\\R *\\+ ", " + ")
                .replace("\" + \"", "")
                .lines()
                .filter(line -> line.contains("\""))
                .toList();
    }
}
