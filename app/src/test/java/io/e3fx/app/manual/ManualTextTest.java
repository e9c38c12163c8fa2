package io.e3fx.app.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the manual with the app's labels, and the Chinese README with the English one. */
class ManualTextTest {
    private static final Path DOCS = Path.of("../docs");
    private static final Path ENGLISH = Path.of("../README.md");
    private static final Path CHINESE = DOCS.resolve("README.zh-Hans.md");

    /** Bold text is a label or a menu path, unless it is a sentence. */
    private static final Pattern BOLD = Pattern.compile("(?s)\\*\\*(.+?)\\*\\*");

    private static final Pattern ITALIC = Pattern.compile(" \\*([^*]+)\\*");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]*`");
    private static final Pattern PAGE_LINK = Pattern.compile("]\\(([^):#]+\\.md)");

    /** {@link DocumentedCommandsIT} finds the tutorial's labels in the window. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "../README.md",
                "connecting.md",
                "keys.md",
                "find-and-replace.md",
                "move-and-copy.md",
                "leases.md",
                "undo.md",
                "files.md",
                "users.md",
                "health.md",
                "backup.md",
                "recovery.md",
                "kubernetes.md",
                "local-clusters.md",
                "test-your-program.md",
                "troubleshooting.md"
            })
    void boldLabelsAreInTheEnglishBundles(String page) throws IOException {
        assertThat(labels(DOCS.resolve(page), BOLD)).isNotEmpty().allMatch(texts(Locale.ROOT)::contains);
    }

    @Test
    void chineseReadmeHasChineseLabelsInBoldAndEnglishOnesInItalics() throws IOException {
        assertThat(labels(CHINESE, BOLD)).isNotEmpty().allMatch(texts(Locale.SIMPLIFIED_CHINESE)::contains);
        assertThat(labels(CHINESE, ITALIC)).isNotEmpty().allMatch(texts(Locale.ROOT)::contains);
    }

    @Test
    void chineseReadmeHasEveryCommandOfTheEnglishOne() throws IOException {
        assertThat(commands(CHINESE)).containsAll(commands(ENGLISH));
    }

    @Test
    void bothReadmesLinkToEveryPage() throws IOException {
        try (Stream<Path> files = Files.walk(DOCS)) {
            List<Path> pages =
                    files.filter(file -> file.toString().endsWith(".md")).toList();

            assertThat(withLinkedPages(ENGLISH)).containsAll(pages);
            assertThat(withLinkedPages(CHINESE)).containsAll(pages);
        }
    }

    private static Set<Path> withLinkedPages(Path page) throws IOException {
        Set<Path> pages = new HashSet<>(Set.of(page));
        PAGE_LINK
                .matcher(Files.readString(page))
                .results()
                .forEach(link -> pages.add(page.resolveSibling(link.group(1))));
        return pages;
    }

    private static List<String> commands(Path page) throws IOException {
        return ManualPage.examples(page).stream()
                .flatMap(example -> example.commands().stream())
                .toList();
    }

    private static List<String> labels(Path page, Pattern markup) throws IOException {
        return markup.matcher(CODE.matcher(Files.readString(page)).replaceAll(""))
                .results()
                .map(match -> match.group(1))
                .filter(text -> !text.endsWith("."))
                .flatMap(path -> Stream.of(path.split(" > ")))
                .toList();
    }

    /** Returns the app's texts without their mnemonics. */
    private static List<String> texts(Locale locale) {
        return Stream.of("io.e3fx.app.messages", "io.e3fx.launcher.health.findings")
                .map(name -> ResourceBundle.getBundle(name, locale))
                .flatMap(bundle -> bundle.keySet().stream().map(bundle::getString))
                .map(text -> text.replaceAll("\\(_.\\)|_", ""))
                .toList();
    }
}
