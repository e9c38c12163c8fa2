package io.e3fx.app.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the Chinese quick start with the app's labels, and with the tutorial, whose commands a test runs. */
class ChineseQuickStartTest {
    private static final Path PAGE = Path.of("../docs/quick-start.zh-Hans.md");

    @Test
    void boldLabelsAreInTheChineseBundle() throws IOException {
        assertThat(labels("\\*\\*(.+?)\\*\\*")).isNotEmpty().allMatch(texts(Locale.SIMPLIFIED_CHINESE)::contains);
    }

    @Test
    void italicLabelsAreInTheEnglishBundle() throws IOException {
        assertThat(labels(" \\*([^*]+)\\*")).isNotEmpty().allMatch(texts(Locale.ROOT)::contains);
    }

    @Test
    void commandsAreInTheTutorial() throws IOException {
        assertThat(commands(PAGE)).isNotEmpty().isSubsetOf(commands(PAGE.resolveSibling("tutorial.md")));
    }

    private static List<String> commands(Path page) throws IOException {
        return ManualPage.BLOCK
                .matcher(Files.readString(page))
                .results()
                .flatMap(block -> block.group(1).lines())
                .toList();
    }

    private static List<String> labels(String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(PAGE))
                .results()
                .flatMap(path -> Stream.of(path.group(1).split(" > ")))
                .toList();
    }

    /** Returns the app's texts without their mnemonics. */
    private static List<String> texts(Locale locale) {
        ResourceBundle bundle = ResourceBundle.getBundle("io.e3fx.app.messages", locale);
        return bundle.keySet().stream()
                .map(key -> bundle.getString(key).replaceAll("\\(_.\\)|_", ""))
                .toList();
    }
}
