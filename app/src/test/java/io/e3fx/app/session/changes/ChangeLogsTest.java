package io.e3fx.app.session.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.files.Folders;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.WrittenKeys;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void storesAChangeWhenItBeginsAndAgainWhenItEnds() throws IOException {
        ChangeRecord begun = begun("/键\t");
        OpenChange change = begin(SHOP, begun);
        assertThat(readAfterRestart()).containsExactly(begun);
        assertThat(begun.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(read(SHOP).running()).containsExactly(begun.id());

        Key binary = new Key(Bytes.of("/键/").concat(Bytes.of(new byte[] {-1, '"'})));
        WrittenKeys keys = WrittenKeys.of(List.of(
                new KeyWrite(Key.of("/键/a"), EventType.PUT, OptionalLong.of(5), OptionalLong.of(3)),
                KeyWrite.of(binary, EventType.DELETE, 7)));
        var result = new ChangeResult(
                Outcome.PARTIAL, 2, new LeftKeys(3, 0, 1), keys, Optional.of("a.json"), false, List.of());
        change.accept(result);

        assertThat(Files.readAllLines(file))
                .hasSize(3)
                .startsWith("{\"format\":\"e3fx changes\",\"version\":2}")
                .endsWith("""
                        {"id":"%s","at":"2027-01-04T09:00:00Z","user":"root","api":"V3","kind":"DELETE",\
                        "subject":"a.json","outcome":"PARTIAL","changed":2,"kept":3,"failed":1,"cluster":"c1",\
                        "firstRevision":5,"lastRevision":7,"keys":{"count":2,"directory":"/键/","types":["PUT","DELETE"],\
                        "writes":[{"key":"/键/a","type":"PUT","revision":5,"version":3},\
                        {"key":"\\"/键/\\\\xff\\\\\\"\\"","type":"DELETE","revision":7}]}}""".formatted(begun.id()));
        assertThat(readAfterRestart()).containsExactly(completed(begun, result));
        assertThat(read(SHOP).running()).isEmpty();
    }

    @Test
    void keepsTheCommandsOfALocalCluster() {
        var commands = List.of(new LoggedCommand(LoggedCommand.Action.KILL, "etcd1"));

        begin(SHOP, begun("etcd1: Kill"))
                .accept(ChangeResult.of(Outcome.APPLIED).naming("etcd1: Kill", commands));

        assertThat(readAfterRestart()).extracting(ChangeRecord::commands).containsExactly(commands);
    }

    @Test
    void continuedTaskStaysOneChangeWhoseLatestPassCounts() {
        ChangeRecord begun = begun("/a");
        OpenChange settlement = begin(SHOP, begun);
        OpenChange continuation = begin(
                SHOP, ChangeRecord.begun(begun.id(), NOW.plusSeconds(60), "", ApiVersion.V3, ChangeKind.DELETE, "/a"));
        settlement.accept(ChangeResult.of(Outcome.PARTIAL));
        continuation.accept(ChangeResult.of(Outcome.APPLIED));

        assertThat(readAfterRestart())
                .extracting(ChangeRecord::at, ChangeRecord::user, ChangeRecord::outcome)
                .containsExactly(tuple(NOW, "root", Outcome.APPLIED));
    }

    @Test
    void logThatHangsDoesNotBlockAWrite() throws InterruptedException {
        List<Runnable> hanging = new ArrayList<>();
        logs = new ChangeLogs(folder, hanging::add);

        begin(SHOP, begun("/a")).awaitBegun();

        assertThat(hanging).hasSize(1);
        assertThat(file).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"10, 1", "11, 1", "2, 3000", "100000, 1"})
    void keepsEveryWriteAndAShortLine(int count, int nameLength) throws IOException {
        List<KeyWrite> writes = deletes(count, nameLength);
        begin(SHOP, begun("/jobs")).accept(ChangeResult.of(Outcome.APPLIED, WrittenKeys.of(writes)));
        logs.sweep(NOW);

        assertThat(Files.size(file)).isLessThan(2000);
        assertThat(keysOfOnlyChange().writes()).isEqualTo(writes);
    }

    @Test
    void listThatIsCutOffIsNotTakenForAllKeys() throws IOException {
        begin(SHOP, begun("/jobs")).accept(ChangeResult.of(Outcome.APPLIED, WrittenKeys.of(deletes(50, 1))));
        Path list = Folders.children(folder.resolve("keys")).getFirst();
        Files.write(list, Files.readAllLines(list).subList(0, 49));

        assertThat(keysOfOnlyChange().writes()).isEmpty();
        assertThat(keysOfOnlyChange().count()).isEqualTo(50);
    }

    @Test
    void listsOfADeletedLogGoAtTheNextStart() {
        begin(SHOP, begun("/jobs")).accept(ChangeResult.of(Outcome.APPLIED, WrittenKeys.of(deletes(50, 1))));
        var _ = logs.delete(SHOP);
        logs.sweep(NOW);

        assertThat(folder.resolve("keys")).isEmptyDirectory();
    }

    @Test
    void listsKeepTheNewestWithinTheirBound() throws IOException {
        KeyLists lists = new KeyLists(folder, 1);
        ChangeId newest = ChangeId.random();
        lists.write(ChangeId.random(), deletes(50, 1));
        lists.write(newest, deletes(50, 1));

        assertThat(lists.files()).singleElement().asString().contains(newest.toString());
    }

    private static List<KeyWrite> deletes(int count, int nameLength) {
        return IntStream.range(0, count)
                .mapToObj(
                        i -> KeyWrite.of(Key.of("/jobs/" + "j".repeat(nameLength) + i), EventType.DELETE, 2 + i / 128))
                .toList();
    }

    private WrittenKeys keysOfOnlyChange() {
        List<WrittenKeys> found = new ArrayList<>();
        logs.readKeys(readAfterRestart().getFirst(), found::add);
        return found.getFirst();
    }

    @Test
    void migratesALogOfRelease1100Once() throws IOException {
        Path former = installFormat1("/changes-1.10.0.tsv");
        List<ChangeRecord> migrated = read(SHOP).changes();

        assertThat(former).doesNotExist();
        assertThat(migrated)
                .extracting(
                        ChangeRecord::kind, ChangeRecord::subject, ChangeRecord::isKeyInSubject, ChangeRecord::keyCount)
                .containsExactly(
                        tuple(ChangeKind.WRITE, "", false, 1),
                        tuple(ChangeKind.MOVE, "/limit → /max", true, 1),
                        tuple(ChangeKind.DELETE, "", false, 1),
                        tuple(ChangeKind.DELETE, "", false, 300),
                        tuple(ChangeKind.UNDO, "", false, 300));
        assertThat(migrated).allMatch(change -> change.clusterId().equals(Optional.of("d372c7c3f031d79b")));
        assertThat(migrated.get(2).keys())
                .isEqualTo(new WrittenKeys(
                        List.of(Key.of("/motd")),
                        1,
                        Bytes.of("/"),
                        Set.of(EventType.DELETE),
                        OptionalLong.of(10),
                        OptionalLong.of(10),
                        List.of()));
        assertThat(migrated.get(3).keys().named())
                .startsWith(Key.of("/jobs/000"))
                .hasSizeGreaterThan(100);
        assertThat(readAfterRestart()).isEqualTo(migrated);

        // As after a crash before the old file was deleted.
        installFormat1("/changes-1.10.0.tsv");
        assertThat(read(SHOP)).isEqualTo(new ChangeLogs.Content(migrated, Set.of(), Optional.empty()));
    }

    @Test
    void migratesALogOfRelease190BeforeItAddsAChange() throws IOException {
        Path former = installFormat1("/changes-1.9.0.tsv");
        add(SHOP, "/new");

        assertThat(former).doesNotExist();
        assertThat(readAfterRestart())
                .extracting(
                        ChangeRecord::subject,
                        ChangeRecord::keyCount,
                        change -> change.keys().lastRevision())
                .containsExactlyInAnyOrder(
                        tuple("/", 2, OptionalLong.of(4)),
                        tuple("6603a2e22a711805", 1, OptionalLong.empty()),
                        tuple("/new", 0, OptionalLong.empty()));
    }

    @Test
    void logThatCannotBeMigratedIsShownAndStays() throws IOException {
        Path former = installFormat1("/changes-1.10.0.tsv");
        Files.createDirectories(folder.resolve(SHOP.fileName() + ".tmp").resolve("in the way"));

        assertThat(read(SHOP).changes()).hasSize(5);
        assertThat(former).exists();
    }

    private Path installFormat1(String resource) throws IOException {
        Path former = Files.createDirectories(folder).resolve(SHOP.name() + ".tsv");
        try (InputStream recorded = getClass().getResourceAsStream(resource)) {
            return Files.write(former, recorded.readAllBytes());
        }
    }

    @Test
    void keepsTheNewestLinesWithinItsBound() throws IOException {
        for (int i = 0; i < 700; i++) {
            add(SHOP, i + "键".repeat(2 * ChangeRecord.MAX_TEXT_LENGTH));
            assertThat(Files.size(file)).isLessThanOrEqualTo(ChangeLogFile.MAX_BYTES);
        }
        assertThat(Files.size(file)).isLessThan(ChangeLogFile.MAX_BYTES * 3 / 4);
        assertThat(subjects(SHOP))
                .hasSizeBetween(600, 699)
                .last()
                .asString()
                .startsWith("699键")
                .hasSize(ChangeRecord.MAX_TEXT_LENGTH);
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
        String newer = "{\"format\":\"e3fx changes\",\"version\":3}\nnew";
        Files.writeString(file, newer);
        add(SHOP, "/a");

        assertThat(file).hasContent(newer);
        assertThat(read(SHOP).problem()).contains(ChangeLogs.Problem.NEWER_FORMAT);
    }

    @Test
    void runningChangeFollowsARenameAndADelete() {
        ChangeLogId renamed = ChangeLogId.ofSaved("shop");
        add(SHOP, "/a");
        OpenChange first = begin(SHOP, begun("/running"));
        OpenChange second = begin(SHOP, begun("/c"));
        logs.move(SHOP, renamed);
        first.accept(ChangeResult.applied("/b"));
        assertThat(subjects(renamed)).containsExactly("/a", "/b", "/c");

        var _ = logs.delete(renamed);
        second.accept(ChangeResult.applied("/c"));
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
        add(new ChangeLogId("address-c412f2b46ad577f8aac0d7cf"), "/by-name");
        add(new ChangeLogId("address-cde7a2791e6b3e345ed40ca5"), "/by-number");
        add(new ChangeLogId("address-8b1cd2e2bca477dda4f6f2ac"), "/in-capitals");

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
        begin(id, begun(subject)).accept(ChangeResult.of(Outcome.APPLIED));
    }

    private OpenChange begin(ChangeLogId id, ChangeRecord begun) {
        return logs.begin(id, begun, result -> completed(begun, result), warningCount::incrementAndGet);
    }

    private static ChangeRecord begun(String subject) {
        return ChangeRecord.begun(ChangeId.random(), NOW, "root", ApiVersion.V3, ChangeKind.DELETE, subject);
    }

    private static ChangeRecord completed(ChangeRecord begun, ChangeResult result) {
        return begun.completed(result, Optional.of("c1"), '/');
    }

    private List<ChangeRecord> readAfterRestart() {
        List<ChangeLogs.Content> found = new ArrayList<>();
        new ChangeLogs(folder, Runnable::run).read(SHOP, found::add);
        return found.getFirst().changes();
    }

    private List<String> subjects(ChangeLogId id) {
        return read(id).changes().stream().map(ChangeRecord::subject).toList();
    }

    private ChangeLogs.Content read(ChangeLogId id) {
        List<ChangeLogs.Content> found = new ArrayList<>();
        logs.read(id, found::add);
        return found.getFirst();
    }
}
