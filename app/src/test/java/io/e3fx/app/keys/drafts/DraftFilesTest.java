package io.e3fx.app.keys.drafts;

import static io.e3fx.app.keys.tree.KeyNodes.expiring;
import static io.e3fx.app.keys.tree.KeyNodes.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.session.RecordedFiles;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.app.ui.diff.MergeProgress;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DraftFilesTest {

    private static final Draft DRAFT =
            new Draft(key("/a/b", "old", 5), Bytes.of("new \u00e9\r\n\uD800\u0000"), Optional.empty());

    @TempDir
    Path folder;

    @Test
    void readsSavesAndRemovesFormat1Drafts(@TempDir Path recorded) throws Exception {
        RecordedFiles.copy("format-1/drafts", recorded);
        DraftFiles files = new DraftFiles(recorded, DraftLimits.DEFAULTS);
        List<Draft> drafts = files.load().drafts();
        assertThat(drafts).extracting(Draft::key).containsExactlyInAnyOrderElementsOf(RecordedFiles.KEYS);
        for (Draft draft : drafts) {
            assertThat(draft.base().value()).contains(Bytes.of("old \u00fc"));
            assertThat(draft.base().modRevision()).isEqualTo(7);
            assertThat(draft.text().toArray()).containsExactly('n', 0x80, 0xc3, 0xbc);
            files.save(draft);
        }
        assertThat(files.load().drafts()).containsExactlyInAnyOrderElementsOf(drafts);
        for (Draft draft : drafts) {
            files.remove(draft);
        }
        assertThat(recorded).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({
        "format-1/all-fields/drafts, 1",
        "format-2/drafts, 9",
        "format-3/drafts, 1",
        "format-4/drafts, 2",
        "release-1.6.0/drafts, 2"
    })
    void loadsAndResavesDraftsOfEachFormatWithoutLoss(
            String recording, int count, @TempDir Path recorded, @TempDir Path loaded, @TempDir Path saved)
            throws Exception {
        RecordedFiles.copy(recording, recorded);
        RecordedFiles.copy(recording, loaded);
        List<Path> originals;
        try (Stream<Path> all = Files.list(recorded)) {
            originals = all.toList();
        }

        for (Draft draft : new DraftFiles(loaded, DraftLimits.DEFAULTS).load().drafts()) {
            new DraftFiles(saved, DraftLimits.DEFAULTS).save(draft);
        }

        assertThat(originals).hasSize(count);
        for (Path original : originals) {
            Map<String, Object> expected =
                    new HashMap<>(JsonObject.parse(Files.readString(original)).fields());
            expected.remove("version");
            Path folder = expected.containsKey("connection") ? saved.resolve("connections") : saved;
            String written = Files.readString(folder.resolve(original.getFileName()));
            assertThat(JsonObject.parse(written).fields()).containsAllEntriesOf(expected);
        }
    }

    @Test
    void roundTripsDraft() throws IOException {
        files().save(DRAFT);
        assertThat(files().load()).isEqualTo(new DraftFiles.Found(List.of(DRAFT), List.of()));
        files().remove(DRAFT);
        assertThat(files().load().drafts()).isEmpty();
    }

    @Test
    void findsDraftByItsConnection() throws IOException {
        files().save(DRAFT.with(Origin.at("a:1")));
        assertThat(files().hasDraftFrom(Origin.at("a:1")::equals)).isTrue();
        assertThat(files().hasDraftFrom(Origin.at("b:1")::equals)).isFalse();
    }

    @Test
    void persistsLease() throws IOException {
        KeyRow leased = new KeyRow(
                TreePath.of("/a"),
                new KeyEntry(
                        TreePath.of("/a").key(),
                        Optional.of(Bytes.of("old")),
                        Optional.of(Instant.EPOCH),
                        Optional.empty(),
                        5,
                        5,
                        Long.MIN_VALUE + 1,
                        0));
        Draft draft = new Draft(leased, Bytes.of("new"), Optional.empty());
        files().save(draft);
        assertThat(files().load().drafts()).containsExactly(draft);
    }

    @Test
    void savesMergeStateWithDraft() throws IOException {
        Draft merging = withMerge("a\nb\n", "0-2 2-4-BY_HAND");
        files().save(merging);
        assertThat(files().load().drafts()).isEqualTo(List.of(merging));
        files().remove(DRAFT);
        assertThat(files().load().drafts()).as("another one").isEqualTo(List.of(merging));
        files().remove(merging);
        assertThat(files().load().drafts()).isEmpty();
    }

    @Test
    void savesDraftWithoutItsMergeStateIfThatIsTooLarge() throws IOException {
        int maximum = (int) (DraftFiles.MAX_FILE_BYTES / 6);
        Draft merging = withMerge("x".repeat(maximum), "");
        files().save(merging);

        assertThat(files().load().drafts()).isEqualTo(List.of(DRAFT));
        files().remove(merging);
        assertThat(files().load().drafts()).isEmpty();
    }

    @Test
    void rejectsInvalidMergeConflictRanges() {
        for (String wrong : List.of("0-9", "2-1", "0-2 1-3", "x", "0-1-PERHAPS", "0")) {
            assertThatThrownBy(() -> MergeProgress.parse("abcd", wrong, false))
                    .as(wrong)
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void removesDraftOfKeyWithTtl() throws IOException {
        Draft draft = new Draft(
                expiring("/a/b", "old", 5, Instant.parse("2030-01-01T00:00:00Z")), Bytes.of("x"), Optional.empty());
        files().save(draft);
        files().remove(draft);
        assertThat(files().load().drafts()).isEmpty();
    }

    @Test
    void doesNotRemoveDraftOfAnotherAppInstance() throws IOException {
        Draft other = new Draft(key("/a/b", "old", 5), Bytes.of("typed elsewhere"), Optional.empty());
        files().save(other);
        files().remove(DRAFT);
        assertThat(files().load().drafts()).isEqualTo(List.of(other));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions")
    void fileIsReadableOnlyByOwner() throws IOException {
        files().save(DRAFT);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file())))
                .isEqualTo("rw-------");
    }

    @Test
    void quarantinesTruncatedFileAndLoadsOthers() throws IOException {
        Draft other = new Draft(key("/other", "x", 6), Bytes.of("y"), Optional.empty());
        files().save(DRAFT);
        Path cut = file();
        String whole = Files.readString(cut);
        for (int length = 0; length < whole.length(); length += 7) {
            Files.writeString(cut, whole.substring(0, length));
            files().save(other);
            DraftFiles.Found found = files().load();
            assertThat(found.drafts()).isEqualTo(List.of(other));
            assertThat(found.corrupt()).hasSize(1);
        }
    }

    @Test
    void onlyAMergeByFieldNeedsFormat3() throws IOException {
        Draft byLine = withMerge("abcd", "0-2");
        Draft byField = new Draft(
                DRAFT.base(),
                DRAFT.text(),
                byLine.merge()
                        .map(merge -> new UnfinishedMerge(merge.theirs(), MergeProgress.parse("abcd", "0-2", true))));
        assertThat(DraftJson.render(byLine)).contains("\"version\":2");
        assertThat(DraftJson.render(byField)).contains("\"version\":3");
        assertThat(DraftJson.parse(DraftJson.render(byField))).isEqualTo(byField);
    }

    private static Draft withMerge(String merged, String conflicts) {
        return new Draft(
                DRAFT.base(),
                DRAFT.text(),
                Optional.of(new UnfinishedMerge(
                        key("/a/b", "theirs \u00e9", 6), MergeProgress.parse(merged, conflicts, false))));
    }

    private DraftFiles files() {
        return new DraftFiles(folder.resolve("cluster"), DraftLimits.DEFAULTS);
    }

    private Path file() throws IOException {
        try (Stream<Path> all = Files.list(folder.resolve("cluster"))) {
            return all.findFirst().orElseThrow();
        }
    }
}
