import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the licences and notices of a package's jars to one file, and fails if a library has no licence. The arguments
 * are the index of the texts that jars lack, the output file, and the folders of the jars.
 */
final class LicenceTexts {

    /** A jar's own licence. A notice, or the licence of something that the jar embeds, is not enough. */
    private static final Pattern LICENCE = Pattern.compile("(?i)(META-INF/)?(LICEN[CS]E(\\.txt|\\.md)?|AL2\\.0)");

    private static final Pattern LEGAL_TEXT = Pattern.compile(
            "(?i)(?!.*\\.class$).*(LICEN[CS]E|NOTICE|COPYING|/AL2\\.0|/LGPL|META-INF/DEPENDENCIES)[^/]*");

    private static final String INTRODUCTION = """
            Third-party licences and notices

            Each text follows the names of the jars to which it applies. The licence of e3fx itself is in LICENSE.
            If this package has a Java runtime, the runtime's licences and notices are in its "legal" folder.
            """;

    private static final String RULE = "=".repeat(100);

    private record Supplement(PathMatcher jars, String text, String heading, boolean isOwnLicence) {}

    private final List<Supplement> supplements = new ArrayList<>();
    private final Map<String, List<String>> headingsByText = new LinkedHashMap<>();

    private LicenceTexts(Path index) throws IOException {
        for (String line : Files.readAllLines(index)) {
            if (!line.isBlank() && !line.startsWith("#")) {
                String[] fields = line.split(" +", 3);
                supplements.add(new Supplement(
                        index.getFileSystem().getPathMatcher("glob:" + fields[0]),
                        Files.readString(index.resolveSibling(fields[1].replace("+", "") + ".txt")),
                        fields[2],
                        !fields[1].startsWith("+")));
            }
        }
    }

    public static void main(String[] arguments) throws IOException {
        LicenceTexts texts = new LicenceTexts(Path.of(arguments[0]));
        List<Path> unlicensed = new ArrayList<>();
        for (Path jar : jars(List.of(arguments).subList(2, arguments.length))) {
            if (!texts.collect(jar)) {
                unlicensed.add(jar.getFileName());
            }
        }
        if (!unlicensed.isEmpty()) {
            System.err.println("These jars have no licence text: " + unlicensed + ". Add it to " + arguments[0] + ".");
            System.exit(1);
        }
        texts.write(Path.of(arguments[1]));
    }

    private static Set<Path> jars(List<String> folders) throws IOException {
        Set<Path> jars = new TreeSet<>(Comparator.comparing(Path::getFileName));
        for (String folder : folders) {
            // A build without the portable archive lacks the folder of its jars.
            if (Files.notExists(Path.of(folder))) {
                continue;
            }
            try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(folder), "*.jar")) {
                files.forEach(jars::add);
            }
        }
        return jars;
    }

    /** Collects the texts for a jar, and returns whether it has a licence or is part of e3fx. */
    private boolean collect(Path jar) throws IOException {
        boolean isLicensed = false;
        for (Supplement supplement : supplements) {
            if (supplement.jars().matches(jar.getFileName())) {
                add(jar, supplement.heading(), supplement.text());
                isLicensed |= supplement.isOwnLicence();
            }
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                String name = entry.getName();
                if (LEGAL_TEXT.matcher(name).matches()) {
                    add(jar, name, new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
                isLicensed |=
                        name.startsWith("io/e3fx/") || LICENCE.matcher(name).matches();
            }
        }
        return isLicensed;
    }

    private void add(Path jar, String heading, String text) {
        String trimmed = text.replace("\r\n", "\n").replaceFirst("^\n+", "").stripTrailing();
        headingsByText.computeIfAbsent(trimmed, _ -> new ArrayList<>()).add(jar.getFileName() + ": " + heading);
    }

    private void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>(List.of(INTRODUCTION));
        headingsByText.forEach(
                (text, headings) -> lines.addAll(List.of(RULE, String.join("\n", headings), RULE, "", text, "")));
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, String.join("\n", lines));
    }
}
