package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports the samples of docs/files.md. A block's language is the file's extension, or "text" for a folder. */
class DocumentedFormatsTest {
    private static final Pattern SAMPLE = Pattern.compile("```(\\w+)\\n([^`]*)```\\n\\n"
            + "With (?:an empty destination|the destination `(.*)`), it gives th.*:\\n\\n```\\n([^`]*)```");

    @TempDir
    private Path folder;

    @Test
    void everyFormatHasASampleThatGivesTheDocumentedKeys() throws IOException, InvalidFileException {
        List<MatchResult> samples = SAMPLE.matcher(Files.readString(Path.of("../../docs/files.md")))
                .results()
                .toList();
        assertThat(samples).hasSameSizeAs(EnumSet.complementOf(EnumSet.of(FileFormat.KUBERNETES)));
        for (MatchResult sample : samples) {
            Path file = write(sample.group(1), sample.group(2));
            assertThat(Imports.of(file, Objects.requireNonNullElse(sample.group(3), ""), '/')
                            .entrySet())
                    .as(sample.group(2))
                    .map(key -> key.getKey().text() + " = " + key.getValue().text())
                    .containsExactlyElementsOf(sample.group(4).lines().toList());
        }
    }

    private Path write(String language, String sample) throws IOException {
        Path path = folder.resolve("sample." + language);
        if (!language.equals("text")) {
            return Files.writeString(path, sample);
        }
        for (String line : sample.lines().toList()) {
            String[] nameAndContent = line.split(": ", 2);
            Path file = path.resolve(nameAndContent[0]);
            Files.createDirectories(file.getParent());
            Files.writeString(file, nameAndContent[1]);
        }
        return path;
    }
}
