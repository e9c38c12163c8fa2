package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.MessageJson;
import io.e3fx.snapshot.BoltWriter.Pair;
import io.e3fx.snapshot.SnapshotException.Reason;
import io.e3fx.snapshot.SnapshotIndex.Row;
import io.e3fx.snapshot.SnapshotInfo.Lease;
import io.e3fx.snapshot.SnapshotInfo.User;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotFileTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[1]);
    private static final SnapshotInfo.Auth NO_AUTH = new SnapshotInfo.Auth(false, 1, List.of(), List.of());

    @TempDir
    private Path folder;

    @Test
    void readsRevisionsLeasesAndUsers() throws Exception {
        try (SnapshotFile file = Samples.open(Samples.FEATURES)) {
            SnapshotInfo info = file.info();
            assertThat(List.of(info.revision(), info.compactedRevision(), file.databaseBytes()))
                    .containsExactly(34L, 20L, 1_110_016L);
            assertThat(file.hasHash()).isTrue();
            assertThat(info.leases())
                    .containsExactlyInAnyOrder(
                            new Lease(4660, 3600, 0), new Lease(-5, 7200, 0), new Lease(30583, 86400, 0));
            assertThat(info.auth().isEnabled()).isTrue();
            assertThat(info.auth().users())
                    .extracting(User::name, User::roles, User::noPassword)
                    .containsExactly(
                            tuple("alice", List.of("app", "idle"), false),
                            tuple("cert", List.of(), true),
                            tuple("root", List.of("root"), false));
            assertThat(info.auth().roles().getFirst().permissions())
                    .extracting(permission -> permission.getKey().toStringUtf8())
                    .containsExactly("/app/", "/old", "/z");
        }
    }

    @ParameterizedTest
    @CsvSource({"34, range-now.json.gz", "20, range-at-compaction.json.gz"})
    void keysMatchEtcdResponse(long revision, String response) throws Exception {
        String expected = new String(Samples.gunzip(Samples.FOLDER.resolve(response)), UTF_8).replaceAll("\\s", "");
        try (SnapshotFile file = Samples.open(Samples.FEATURES)) {
            SnapshotIndex index = SnapshotIndex.of(file, Long.MAX_VALUE, _ -> {});
            List<String> keys = new ArrayList<>();
            for (Row row : index.range(ALL, ALL, revision).toList()) {
                keys.add(MessageJson.text(index.read(row)));
            }
            assertThat(expected)
                    .contains(
                            "\"kvs\":[" + String.join(",", keys) + "]",
                            "\"count\":\"" + index.count(ALL, ALL, revision) + '"');
        }
    }

    @Test
    void interpretsRangeEndLikeEtcd() throws Exception {
        try (SnapshotFile file = Samples.open(Samples.FEATURES)) {
            SnapshotIndex index = SnapshotIndex.of(file, Long.MAX_VALUE, _ -> {});
            assertThat(index.count(text("/leased/a"), ByteString.EMPTY, 34)).isEqualTo(1);
            assertThat(index.count(text("/leased/"), ByteString.EMPTY, 34)).isZero();
            assertThat(index.range(text("/leased/"), text("/leased0"), 34).map(Row::lease))
                    .containsExactly(4660L, -5L, 0L);
            assertThat(index.range(text("/z"), text("/a"), 34)).isEmpty();
            assertThat(index.count(text("/z"), text("/a"), 34)).isZero();
            assertThat(index.changesFrom(34)).extracting(Row::modRevision).containsOnly(34L);
            assertThatThrownBy(() -> SnapshotIndex.of(file, 10_000, _ -> {})).hasMessageContaining("does not fit");
        }
    }

    @Test
    void rewritingSnapshotPreservesItsStatusHash() throws Exception {
        Path copy = write(new SnapshotStream(new TreeMap<>(buckets(Samples.FEATURES))).readAllBytes());
        var crc = new CRC32C();
        buckets(copy).forEach((name, pairs) -> {
            crc.update(name.getBytes(UTF_8));
            for (Pair pair : pairs) {
                crc.update(pair.key());
                crc.update(pair.value());
            }
        });
        assertThat(crc.getValue()).isEqualTo(2_346_140_940L);
    }

    @Test
    void contentRoundTripsThroughFile() throws Exception {
        try (SnapshotFile file = Samples.open(Samples.FEATURES);
                SnapshotFile copy =
                        Samples.open(write(new SnapshotStream(file.info(), Samples.changes(file)).readAllBytes()))) {
            assertThat(copy.info())
                    .usingRecursiveComparison()
                    .withEqualsForType(Object::equals, List.class)
                    .ignoringFields("clusterVersion")
                    .isEqualTo(file.info());
            assertThat(Samples.changes(copy)).isEqualTo(Samples.changes(file));
        }
    }

    /**
     * Each value in this test fills one bbolt leaf page, and 100 leaf pages fill one branch page. The counts cover the
     * points at which the tree needs another page or level.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 100, 101, 201})
    void writesBoltTreesOfAnySize(int count) throws Exception {
        List<Change> changes = LongStream.range(2, 2 + count)
                .mapToObj(revision -> KeyValue.newBuilder()
                        .setKey(text("k"))
                        .setModRevision(revision)
                        .setVersion(1)
                        .setValue(ByteString.copyFrom(new byte[3000])))
                .map(kv -> new Change(kv.build(), 't', false))
                .toList();
        var stream = new SnapshotStream(new SnapshotInfo(1 + count, 0, List.of(), NO_AUTH, 0, 0, ""), changes);
        byte[] bytes = stream.readAllBytes();
        assertThat(bytes).hasSize((int) stream.databaseBytes() + 32);
        try (SnapshotFile file = Samples.open(write(bytes))) {
            assertThat(file.info().revision()).isEqualTo(1 + count);
            assertThat(Samples.changes(file)).isEqualTo(changes);
        }
    }

    @Test
    void snapshotWithoutKeysUsesCompactedRevisionAsCurrentRevision() throws Exception {
        var info = new SnapshotInfo(9, 9, List.of(), NO_AUTH, 0, 0, "");
        try (SnapshotFile file = Samples.open(write(new SnapshotStream(info, List.of()).readAllBytes()))) {
            assertThat(file.info()).isEqualTo(info);
        }
    }

    @Test
    void opensADataDirectoryAndNoticesWhenItsDatabaseChanges() throws Exception {
        byte[] database = Arrays.copyOf(Arrays.copyOf(Samples.gunzip(Samples.FEATURES), 1_110_016), 2 << 20);
        Path db = Files.write(
                Files.createDirectories(folder.resolve("member/snap")).resolve("db"), database);
        try (SnapshotFile file = Samples.open(folder)) {
            assertThat(file.hasHash()).isFalse();
            SnapshotIndex index = SnapshotIndex.of(file, Long.MAX_VALUE, _ -> {});
            Files.write(db, new byte[database.length]);
            assertThatThrownBy(() ->
                            index.read(index.range(ALL, ALL, 34).findFirst().orElseThrow()))
                    .hasMessage("the file has changed since it was opened");
        }
    }

    @Test
    void rejectsInvalidFilesWithSpecificReason() throws Exception {
        byte[] good = Samples.gunzip(Samples.FEATURES);
        byte[] flipped = good.clone();
        flipped[500_000] ^= 1;
        assertRejected(flipped, Reason.CORRUPT, "SHA-256 does not match");
        assertRejected(Arrays.copyOf(good, 8192), Reason.TRUNCATED, "8192 of 1110016 bytes");
        assertRejected(Arrays.copyOf(good, good.length - 1), Reason.TRUNCATED, "SHA-256 is incomplete");
        assertRejected(Arrays.copyOf(good, good.length + 1), Reason.CORRUPT, "extra bytes");
        assertRejected(Arrays.copyOf(Files.readAllBytes(Samples.FEATURES), 9000), Reason.TRUNCATED, "gzip");
        assertRejected(new byte[0], Reason.FOREIGN, "empty");
        assertRejected("{\"kvs\":[]}".getBytes(UTF_8), Reason.FOREIGN, "no bbolt database header");
        assertRejected("PK\3\4".getBytes(UTF_8), Reason.ARCHIVE, "zip archive");
        assertRejected("e3fx-snap".getBytes(UTF_8), Reason.E3FX_SAVE, "e3fx save");
        assertRejected(
                new SnapshotStream(new TreeMap<>(Map.of("logs", List.of()))).readAllBytes(),
                Reason.FOREIGN,
                "another program");
    }

    @Test
    void stopsWhenInterrupted() {
        assertThatThrownBy(() -> SnapshotFile.open(
                        Samples.FEATURES, _ -> Thread.currentThread().interrupt()))
                .isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    private void assertRejected(byte[] content, Reason reason, String words) {
        assertThatThrownBy(() -> Samples.open(write(content)))
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        SnapshotException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private static SortedMap<String, List<Pair>> buckets(Path path) throws Exception {
        try (DatabaseFile file = DatabaseFile.open(path, _ -> {})) {
            var reader = new BoltReader(file);
            SortedMap<String, List<Pair>> buckets = new TreeMap<>();
            for (var bucket : reader.buckets().entrySet()) {
                buckets.put(bucket.getKey(), SnapshotFile.pairs(reader, bucket.getValue()));
            }
            return buckets;
        }
    }

    private Path write(byte[] content) throws IOException {
        return Files.write(Files.createTempFile(folder, "", ".db"), content);
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
