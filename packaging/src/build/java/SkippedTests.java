import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints one line that says what to install for the tests that this build has skipped. The arguments are the project's
 * root and the build's start in UTC, as {@code yyyyMMddHHmmss}.
 */
final class SkippedTests {

    private static final Pattern SKIPPED = Pattern.compile("<skipped.*?</testcase>", Pattern.DOTALL);

    /** Matches the reasons that the test kit's ExternalProgram gives. */
    private static final Pattern REASON = Pattern.compile("needs ([^(\n]+) \\(Debian: ([^)]+)\\)");

    private static final DateTimeFormatter TIMESTAMP = DateTimeFormatter.ofPattern("yyyyMMddHHmmssX");

    /** The depth of node/base/target/surefire-reports/TEST-*.xml. */
    private static final int MAX_DEPTH = 5;

    public static void main(String[] arguments) throws IOException {
        Set<String> programs = new TreeSet<>();
        Set<String> packages = new TreeSet<>();
        Instant start = TIMESTAMP.parse(arguments[1] + "Z", Instant::from);
        for (String skipped : skipped(Path.of(arguments[0]), start)) {
            for (Matcher reason = REASON.matcher(skipped); reason.find(); ) {
                programs.add(reason.group(1));
                packages.addAll(List.of(reason.group(2).split(" ")));
            }
        }
        if (!programs.isEmpty()) {
            System.out.println("Some tests were skipped. To run them, install " + String.join(", ", programs)
                    + " (Debian: apt install " + String.join(" ", packages) + ").");
        }
    }

    private static List<String> skipped(Path root, Instant start) throws IOException {
        List<String> elements = new ArrayList<>();
        try (Stream<Path> reports = Files.find(
                root,
                MAX_DEPTH,
                (file, attributes) -> file.getFileName().toString().matches("TEST-.*\\.xml")
                        && attributes.lastModifiedTime().toInstant().isAfter(start))) {
            for (Path report : reports.toList()) {
                SKIPPED.matcher(Files.readString(report, StandardCharsets.ISO_8859_1))
                        .results()
                        .forEach(element -> elements.add(element.group()));
            }
        }
        return elements;
    }
}
