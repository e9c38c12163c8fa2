import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/**
 * Converts README.md and docs to HTML, because few systems can display Markdown. The result has the layout of the
 * sources, so relative links keep working. The arguments are the project's root and the output directory.
 */
public class ManualPages {
    private static final List<Extension> EXTENSIONS =
            List.of(TablesExtension.create(), HeadingAnchorExtension.create());

    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="%s">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>%s</title>
            <style>
            :root { color-scheme: light dark; }
            body { font: 16px/1.5 system-ui, sans-serif; max-width: 56em; margin: 1em auto; padding: 0 1em; }
            img { max-width: 100%%; }
            code, pre { background: #8882; border-radius: 4px; }
            code { font-size: 0.9em; padding: 0.1em 0.3em; }
            pre { overflow-x: auto; padding: 0.8em; }
            pre code { background: none; padding: 0; }
            table { border-collapse: collapse; margin: 1em 0; }
            th, td { border: 1px solid #8886; padding: 0.3em 0.7em; vertical-align: top; }
            </style>
            <nav><a href="%sREADME.html#documentation">e3fx manual</a></nav>
            %s</html>
            """;

    public static void main(String[] args) throws IOException {
        // The library derives anchors from headings in the default locale, and Turkish has another lower-case I.
        Locale.setDefault(Locale.ROOT);
        Path root = Path.of(args[0]);
        Path output = Path.of(args[1]);
        try (Stream<Path> docs = Files.walk(root.resolve("docs"))) {
            for (Path source : Stream.concat(Stream.of(root.resolve("README.md"), root.resolve("LICENSE")), docs)
                    .filter(Files::isRegularFile)
                    .toList()) {
                Path name = root.relativize(source);
                Path target = output.resolve(name.toString().replaceFirst("\\.md$", ".html"));
                Files.createDirectories(target.getParent());
                if (name.toString().endsWith(".md")) {
                    Files.writeString(target, page(Files.readString(source), name));
                } else {
                    Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    private static String page(String markdown, Path name) {
        String body = HtmlRenderer.builder()
                .extensions(EXTENSIONS)
                .attributeProviderFactory(_ -> (_, _, attributes) -> attributes.computeIfPresent(
                        "href", (_, url) -> url.replaceFirst("^([^:#]+)\\.md(#|$)", "$1.html$2")))
                .build()
                .render(Parser.builder().extensions(EXTENSIONS).build().parse(markdown));
        String title = body.lines().findFirst().orElse("").replaceAll("<[^>]*>", "");
        // Browsers select the font by the language, and could otherwise show the Japanese forms of Chinese characters.
        String language = name.toString().endsWith(".zh-Hans.md") ? "zh-Hans" : "en";
        return PAGE.formatted(language, title, "../".repeat(name.getNameCount() - 1), body);
    }
}
