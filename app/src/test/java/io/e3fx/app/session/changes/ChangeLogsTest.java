package io.e3fx.app.session.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.keyspace.task.WrittenKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeLogsTest {

    private static final ChangeLogId SHOP = ChangeLogId.ofSaved("商店/live");
    private static final Instant NOW = Instant.parse("2027-01-04T09:00:00Z");

    private final AtomicInteger warningCount = new AtomicInteger();
    private Path folder;
    private Path file;
    private ChangeLogs logs;

    @BeforeEach
    void create(@TempDir Path home) {
        folder = home.resolve("changes");
        file = folder.resolve(SHOP.fileName());
        logs = new ChangeLogs(folder, Runnable::run);
    }

    @Test
    void readsAndWritesFormat1() throws IOException {
        add(SHOP, "/键\t\n");

        assertThat(Files.readString(file))
                .isEqualTo("e3fx changes 1\n2027-01-04T09:00:00Z\troot\tV3\tDELETE\t/键\\u0009\\u000a\t2\t7\tAPPLIED");
        assertThat(read(SHOP)).isEqualTo(new ChangeLogs.Content(List.of(line("/键\t\n")), Optional.empty()));
    }

    @Test
    void storesWrittenKeysInTheSubjectOfFormat1() throws IOException {
        Key binary = new Key(Bytes.of("/键/").concat(Bytes.of(new byte[] {-1, '\t', '"', ';', ' '})));
        LoggedChange line =
                written(WrittenKeys.NONE.plus(5, List.of(Key.of("/键/a"))).plus(7, List.of(binary)));
        logs.begin(SHOP, () -> {}).accept(line);

        assertThat(Files.readAllLines(file))
                .containsExactly(
                        "e3fx changes 1",
                        "2027-01-04T09:00:00Z\t\tV3\tCOPY\tc1 from 5, 2 in \"/键/\": \"a\" \"\\xff\\t\\\"; \"; from staging\t2\t7\tAPPLIED");
        assertThat(read(SHOP).changes()).containsExactly(line);
        assertThat(line.keys().named()).containsExactly(Key.of("/键/a"), binary);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40, 2000})
    void namesAsManyKeysAsFitAndKeepsTheirDirectoryAndCount(int nameLength) throws IOException {
        String start = "/shop/" + "d".repeat(nameLength) + "/item";
        List<Key> keys =
                IntStream.range(0, 500).mapToObj(i -> Key.of(start + i)).toList();
        LoggedChange line = written(WrittenKeys.NONE.plus(7, keys));
        logs.begin(SHOP, () -> {}).accept(line);

        assertThat(read(SHOP).changes()).containsExactly(line);
        assertThat(Files.readString(file).split("\t")[4]).hasSizeLessThanOrEqualTo(LoggedChange.MAX_TEXT_LENGTH);
        assertThat(line.keys().count()).isEqualTo(500);
        assertThat(line.keys().prefix().text()).isEqualTo(nameLength > 40 ? "/shop/" : start.replace("item", ""));
        assertThat(line.keys().named()).isSubsetOf(keys).hasSizeBetween(nameLength > 40 ? 0 : 80, 120);
    }

    @Test
    void unknownFirstRevisionStaysUnknown() {
        WrittenKeys keys = WrittenKeys.NONE.plus(0, List.of(Key.of("/a"))).plus(7, List.of(Key.of("/b")));

        assertThat(written(keys).keys().firstRevision()).isZero();
    }

    private static LoggedChange written(WrittenKeys keys) {
        ConnectionSettings access =
                ConnectionSettings.of(Endpoint.parseList("http://127.0.0.1:1")).with(ApiVersion.V3);
        ChangeResult result =
                ChangeResult.of(ChangeResult.Outcome.APPLIED, keys).naming("from staging");
        return LoggedChange.of(NOW, access, "c1", ChangeKind.COPY, "/attempted", result);
    }

    @Test
    void keepsTheNewestLinesWithinItsBound() throws IOException {
        for (int i = 0; i < 1100; i++) {
            add(SHOP, i + "x".repeat(2 * LoggedChange.MAX_TEXT_LENGTH));
            assertThat(Files.size(file)).isLessThanOrEqualTo(ChangeLogFile.MAX_BYTES);
        }

        assertThat(subjects(SHOP))
                .hasSizeBetween(500, 1000)
                .last()
                .asString()
                .startsWith("1099x")
                .hasSize(LoggedChange.MAX_TEXT_LENGTH);
    }

    @Test
    void skipsCorruptLinesAndContinuesAfterThem() throws IOException {
        add(SHOP, "/a");
        Files.write(file, new byte[] {'\r', '\n', -1, 0, '\t'}, StandardOpenOption.APPEND);
        add(SHOP, "/b");

        assertThat(subjects(SHOP)).containsExactly("/a", "/b");
        assertThat(read(SHOP).problem()).contains(ChangeLogs.Problem.CORRUPT);
    }

    @Test
    void holdsLinesUntilTheFileIsWritableAndWarnsOnce() throws IOException {
        Files.writeString(folder, "not a folder");
        add(SHOP, "/a");
        add(SHOP, "/b");
        assertThat(warningCount).hasValue(1);
        assertThat(subjects(SHOP)).containsExactly("/a", "/b");
        assertThat(read(SHOP).problem()).contains(ChangeLogs.Problem.NOT_SAVED);

        Files.delete(folder);
        add(SHOP, "/c");
        logs = new ChangeLogs(folder, Runnable::run);
        assertThat(subjects(SHOP)).containsExactly("/a", "/b", "/c");
    }

    @Test
    void leavesANewerFormatAsItIs() throws IOException {
        Files.createDirectories(folder);
        Files.writeString(file, "e3fx changes 2\nnew");
        add(SHOP, "/a");

        assertThat(file).hasContent("e3fx changes 2\nnew");
        assertThat(read(SHOP).problem()).contains(ChangeLogs.Problem.NEWER_FORMAT);
    }

    @Test
    void runningChangeFollowsARenameAndADelete() {
        ChangeLogId renamed = ChangeLogId.ofSaved("shop");
        add(SHOP, "/a");
        Consumer<LoggedChange> first = logs.begin(SHOP, () -> {});
        Consumer<LoggedChange> second = logs.begin(SHOP, () -> {});
        logs.move(SHOP, renamed);
        first.accept(line("/b"));
        assertThat(subjects(renamed)).containsExactly("/a", "/b");

        var _ = logs.delete(renamed);
        second.accept(line("/c"));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void onlyLogsOfUnsavedConnectionsExpire() throws IOException {
        ChangeLogId unsaved = unsaved("127.0.0.1:1");
        for (ChangeLogId id : List.of(SHOP, unsaved)) {
            add(id, "/a");
            Files.setLastModifiedTime(folder.resolve(id.fileName()), FileTime.from(NOW));
        }
        logs.sweep(NOW.plus(ChangeLogs.MAX_UNUSED));
        assertThat(subjects(unsaved)).hasSize(1);

        logs.sweep(NOW.plus(ChangeLogs.MAX_UNUSED).plusSeconds(1));
        assertThat(subjects(unsaved)).isEmpty();
        assertThat(subjects(SHOP)).hasSize(1);
    }

    @Test
    void unsavedClusterHasOneLogForLocalhostAndItsAddress() {
        // The names that release 1.9.0 gave these logs.
        add(new ChangeLogId("address-c412f2b46ad577f8aac0d7cf.tsv"), "/by-name");
        add(new ChangeLogId("address-cde7a2791e6b3e345ed40ca5.tsv"), "/by-number");
        add(new ChangeLogId("address-8b1cd2e2bca477dda4f6f2ac.tsv"), "/in-capitals");

        assertThat(subjects(unsaved("127.0.0.1:1"))).containsExactlyInAnyOrder("/by-name", "/by-number");
        add(unsaved("LOCALHOST:1"), "/new");
        logs.move(unsaved("LOCALHOST:1"), SHOP);

        assertThat(subjects(SHOP)).containsExactlyInAnyOrder("/by-name", "/by-number", "/in-capitals", "/new");
        assertThat(unsaved("localhost:1"))
                .isEqualTo(unsaved("127.0.0.1:1"))
                .isNotIn(unsaved("localhost:2"), unsaved("127.0.0.2:1"));
    }

    private static ChangeLogId unsaved(String address) {
        return ChangeLogId.of(ConnectionSettings.of(Endpoint.parseList(address)));
    }

    private void add(ChangeLogId id, String subject) {
        logs.begin(id, warningCount::incrementAndGet).accept(line(subject));
    }

    private static LoggedChange line(String subject) {
        return new LoggedChange(
                NOW, "root", ApiVersion.V3, ChangeKind.DELETE, subject, 2, 7, ChangeResult.Outcome.APPLIED);
    }

    private List<String> subjects(ChangeLogId id) {
        return read(id).changes().stream().map(LoggedChange::subject).toList();
    }

    private ChangeLogs.Content read(ChangeLogId id) {
        List<ChangeLogs.Content> found = new ArrayList<>();
        logs.read(id, found::add);
        return found.getFirst();
    }
}
