package io.e3fx.app.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the manual that the build has generated for the packages. */
class ManualIT {
    private static final Path MANUAL = Path.of("target/lib/manual");
    private static final Pattern LINK = Pattern.compile("<(?:a href|img src)=\"([^\"]*)\"");

    @Test
    void everyLinkLeadsToItsPageAndHeading() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(MANUAL.resolve("README.html")));
        try (Stream<Path> docs = Files.walk(Path.of("../docs"))) {
            docs.map(source -> Path.of("../docs").relativize(source).toString())
                    .filter(name -> name.endsWith(".md"))
                    .forEach(name -> pages.add(MANUAL.resolve("docs").resolve(name.replace(".md", ".html"))));
        }
        List<String> links = new ArrayList<>();
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (MatchResult link :
                    LINK.matcher(Files.readString(page)).results().toList()) {
                links.add(link.group(1));
                if (!exists(page, URI.create(link.group(1)))) {
                    broken.add(page.getFileName() + ": " + link.group(1));
                }
            }
        }

        assertThat(links).contains("docs/commands.html");
        assertThat(broken).isEmpty();
    }

    @Test
    void pagesDeclareTheirLanguage() throws IOException {
        assertThat(Files.readString(MANUAL.resolve("README.html"))).contains("<html lang=\"en\">");
        assertThat(Files.readString(MANUAL.resolve("docs/README.zh-Hans.html")))
                .contains("<html lang=\"zh-Hans\">", "<strong>")
                .doesNotContain("**");
    }

    private static boolean exists(Path page, URI link) throws IOException {
        if (link.isAbsolute()) {
            return true;
        }
        Path target = link.getPath().isEmpty() ? page : page.resolveSibling(link.getPath());
        return Files.isRegularFile(target)
                && (link.getFragment() == null
                        || Files.readString(target).contains(" id=\"" + link.getFragment() + "\""));
    }
}
