package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnpackingTest {
    private static final String WAL_NAME = "wal/0000000000000000-0000000000000000.wal";

    /** A WAL that contains one put, at Raft index 16,383. */
    private static final byte[] WAL =
            new WalWriter().entry(2, 16_383, WalWriter.PUT).cut();

    private final byte[] snapshot;
    private final byte[] database;

    @TempDir
    private Path folder;

    UnpackingTest() throws IOException {
        snapshot = Samples.gunzip(Samples.FEATURES);
        database = Arrays.copyOf(snapshot, snapshot.length - 32);
    }

    @Test
    void findsSnapshotInArchiveRegardlessOfFileName() throws Exception {
        byte[] tar = tar(entry("README", '0', new byte[3]), entry("nightly", '0', snapshot));
        for (byte[] archive : List.of(zip("nightly", snapshot), tar, gzip(tar))) {
            assertThat(open(archive)).isEqualTo(new LaterWrites.None());
        }
    }

    @Test
    void checksOnlyWalInSameMemberFolderAsDatabase() throws Exception {
        byte[] db = entry("a/snap/db", '0', database);
        byte[] leftover = entry("a/snap/db.tmp.123", '0', database);
        byte[] gnuName = entry("long", 'L', ("a/" + WAL_NAME + "\0").getBytes(ISO_8859_1));
        byte[] paxName = entry("long", 'x', ("52 path=a/" + WAL_NAME + "\n").getBytes(ISO_8859_1));
        for (byte[] name : List.of(gnuName, paxName)) {
            assertThat(open(tar(name, entry("cut", '0', WAL), leftover, db))).isEqualTo(new LaterWrites.InWal(1));
        }
        assertThat(open(tar(db, entry("b/" + WAL_NAME, '0', WAL)))).isEqualTo(new LaterWrites.Unknown());
    }

    @Test
    void neverUnpacksOutsideTemporaryFolderAndDeletesItAfterwards() throws Exception {
        Path outside = folder.resolve("outside");
        Path archive = Files.write(folder.resolve("zip"), zip("../".repeat(9) + outside, snapshot));
        var unpacking = new Unpacking(_ -> {});
        Path unpacked = unpacking.unpack(archive, "PK\3\4");
        assertThat(unpacked).hasSize(snapshot.length);
        unpacking.delete();
        assertThat(unpacked.getParent().getParent()).doesNotExist();
        assertThat(outside).doesNotExist();
    }

    @Test
    void rejectsArchivesThatAreAmbiguousOversizedOrCorrupt() throws Exception {
        byte[] db = entry("db", '0', database);
        assertRejected(tar(db, db), "several snapshots");
        assertRejected(zip("README", new byte[9]), "without an uncompressed etcd database");
        assertRejected(header("big", '0', Unpacking.MAX_BYTES + 1), "more than 64 GiB");
        assertRejected(header("big", '0', Unpacking.MAX_BYTES), "tar data ends early");
        assertRejected(db, "tar data ends early");
        assertRejected(tar(sparse("big", Unpacking.MAX_BYTES + 1, "0\n", new byte[0]), db), "more than 64 GiB");
        assertRejected(tar(sparse("db", 512, "1\n0\n1024\n", new byte[1024])), "tar header is invalid");
        assertRejected(tar(sparse("db", 4096, "2\n512\n512\n0\n512\n", new byte[1024])), "tar header is invalid");
        assertRejected(tar(sparse("db", 4096, "1\n0\n1024\n", new byte[512]), db), "tar header is invalid");
        assertRejected(tar(entry("name", 'L', new byte[TarEntries.MAX_HEADER_BYTES]), db), "tar header is invalid");
        assertRejected(tar(Collections.nCopies(2_000, pax("path=db")).toArray(byte[][]::new)), "tar header is invalid");
        byte[] gzip = gzip(tar(db));
        gzip[gzip.length - 6] ^= 1;
        assertRejected(gzip, "gzip data is invalid");
        byte[] zip = zip("db", database);
        zip[new String(zip, ISO_8859_1).lastIndexOf("PK\1\2") + 16] ^= 1;
        assertRejected(zip, "wrong CRC");
        db[0] ^= 1;
        assertRejected(tar(db), "tar header is invalid");
    }

    @Test
    void findsWalFromAnyFolderOfDataDirectory() throws Exception {
        Files.write(Files.createDirectories(folder.resolve("member/snap")).resolve("db"), database);
        Files.write(Files.createDirectories(folder.resolve("member/wal")).resolveSibling(WAL_NAME), WAL);
        for (String name : List.of("", "member", "member/snap", "member/wal", "member/wal/.")) {
            assertThat(LaterWrites.of(folder.resolve(name))).as(name).isEqualTo(new LaterWrites.InWal(1));
        }
    }

    @Test
    void readsSparseEntriesOfEveryFormat() throws Exception {
        // The database has a hole after each meta page's content, and preallocated space at its end.
        long bytes = 2 << 20;
        byte[] stored = concat(
                Arrays.copyOf(database, 512),
                Arrays.copyOfRange(database, 4096, 4608),
                Arrays.copyOfRange(database, 8192, database.length));
        String map = "0,512,4096,512,8192," + (database.length - 8192) + "," + bytes + ",0";
        String lines = "4\n" + map.replace(',', '\n') + "\n";
        String name = "a/snap/db";
        List<byte[]> formats = List.of(
                sparse(name, bytes, lines, stored),
                // This map fills its block exactly.
                sparse(name, bytes, "0".repeat(512 - lines.length()) + lines, stored),
                concat(
                        pax("GNU.sparse.size=" + bytes, "GNU.sparse.name=" + name, "GNU.sparse.map=" + map),
                        entry("a/snap/GNUSparseFile.1/db", '0', stored)));
        byte[] wal = sparse("a/" + WAL_NAME, 1 << 20, "1\n0\n512\n", Arrays.copyOf(WAL, 512));
        byte[] appleDouble = entry("a/snap/._db", '0', HexFormat.of().parseHex("0005160700020000"));
        for (byte[] db : formats) {
            assertThat(open(gzip(tar(appleDouble, db, wal)))).isEqualTo(new LaterWrites.InWal(1));
        }
    }

    @Test
    void readsSizeOfSparseEntryAboveTwoGibibytes() throws Exception {
        byte[] archive = tar(sparse("db", 5L << 30, "0\n", new byte[0]));
        assertThat(new TarEntries(new ByteArrayInputStream(archive)).next())
                .map(TarEntries.Entry::bytes)
                .contains(5L << 30);
    }

    @Test
    void selectsSameSnapshotInFolderAndInArchive() throws Exception {
        byte[] v2Backup = new SnapshotStream(new TreeMap<>(Map.of("meta", List.of()))).readAllBytes();
        var none = new LaterWrites.None();
        assertOpens(Map.of("nightly/x", snapshot, "README", new byte[3], "._x", new byte[99]), none);
        assertOpens(Map.of("member/snap/db", v2Backup, "snapshot.db", snapshot), none);
        assertOpens(Map.of("snap/db.tmp.1", database, "x", snapshot), none);
        assertOpens(
                Map.of("etcd/a.db", snapshot, "etcd/member/snap/db", database, "etcd/member/" + WAL_NAME, WAL),
                new LaterWrites.InWal(1));

        // A truncated snapshot counts, so that an older one does not silently take its place.
        for (Path backup : backups(Map.of("mon.db", snapshot, "new/tue.db", Arrays.copyOf(snapshot, 9000)))) {
            assertThatThrownBy(() -> Samples.open(backup))
                    .hasMessageContaining("several snapshots (mon.db, new/tue.db)");
        }
        for (Path backup : backups(Map.of("member/snap/db", v2Backup))) {
            assertThatThrownBy(() -> Samples.open(backup)).hasMessageContaining("without v3 keys");
        }
    }

    @Test
    void opensOnlyArchiveInFolderAndCountsLinkedFileOnce() throws Exception {
        Path file = Files.write(folder.resolve("snapshot.db.gz"), gzip(snapshot));
        Files.createLink(folder.resolve("latest"), file);
        assertThat(SnapshotFile.locate(folder)).hasSameBinaryContentAs(file);
        Files.write(folder.resolve("older.zip"), zip("db", snapshot));
        assertThatThrownBy(() -> SnapshotFile.locate(folder)).hasMessageContaining("older.zip");
    }

    @Test
    void compressedSnapshotBesideAnotherIsAmbiguous() throws Exception {
        Path file = Files.write(folder.resolve("mon.db"), snapshot);
        Files.write(folder.resolve("mon.db.gz"), gzip(snapshot));
        Files.write(folder.resolve("certificates.zip"), zip("ca.pem", new byte[99]));
        assertThat(SnapshotFile.locate(folder)).isEqualTo(file);

        Files.write(folder.resolve("tue.db.gz"), gzip(snapshot));
        assertThatThrownBy(() -> SnapshotFile.locate(folder)).hasMessageContaining("(mon.db, tue.db.gz)");
    }

    @Test
    void dataDirectoryDoesNotReplaceASnapshotBesideIt() throws Exception {
        for (Path backup : backups(Map.of("snapshot.db", snapshot, "old/member/" + WAL_NAME, WAL))) {
            assertThatThrownBy(() -> DataDirectory.open(backup, _ -> {})).hasMessageContaining("snapshot.db");
        }
    }

    @Test
    void databaseWithoutKeysIsAV2BackupOnlyIfTheWalHasNoV3Writes() throws Exception {
        byte[] keyless = new SnapshotStream(new TreeMap<>(Map.of("meta", List.of()))).readAllBytes();
        Files.write(Files.createDirectories(folder.resolve("member/snap")).resolve("db"), keyless);
        assertThat(DataDirectory.open(folder, _ -> {})).isEmpty();

        Files.write(Files.createDirectories(folder.resolve("member/wal")).resolveSibling(WAL_NAME), WAL);
        assertThat(DataDirectory.open(folder, _ -> {})).isPresent();
    }

    @Test
    void stopsSearchingFolderWithTooManyFiles() throws Exception {
        Path file = Files.write(folder.resolve("snapshot.db"), snapshot);
        for (int i = 1; i < BackupFolder.MAX_ENTRIES; i++) {
            Files.createFile(folder.resolve("log" + i));
        }
        assertThat(SnapshotFile.locate(folder)).isEqualTo(file);
        Files.createFile(folder.resolve("log"));
        assertThatThrownBy(() -> SnapshotFile.locate(folder)).hasMessageContaining("more than 10000 files");
    }

    private void assertOpens(Map<String, byte[]> files, LaterWrites expected) throws Exception {
        for (Path backup : backups(files)) {
            try (SnapshotFile file = Samples.open(backup)) {
                assertThat(file.laterWrites()).as(backup.toString()).isEqualTo(expected);
            }
        }
    }

    /** Returns a folder with the files, and an archive of it. */
    private List<Path> backups(Map<String, byte[]> files) throws IOException {
        Path root = Files.createTempDirectory(folder, "backup");
        List<byte[]> entries = new ArrayList<>();
        for (var file : new TreeMap<>(files).entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.write(root.resolve(file.getKey()), file.getValue());
            entries.add(entry(file.getKey(), '0', file.getValue()));
        }
        return List.of(root, Files.write(Path.of(root + ".tar"), tar(entries.toArray(byte[][]::new))));
    }

    private void assertRejected(byte[] archive, String words) {
        assertThatThrownBy(() -> open(archive))
                .isInstanceOf(SnapshotException.class)
                .hasMessageContaining(words);
    }

    private LaterWrites open(byte[] archive) throws Exception {
        try (SnapshotFile file = Samples.open(Files.write(folder.resolve("backup"), archive))) {
            assertThat(Samples.changes(file).getLast().kv().getModRevision()).isEqualTo(34);
            return file.laterWrites();
        }
    }

    private static byte[] zip(String name, byte[] content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ZipOutputStream(bytes)) {
            out.putNextEntry(new ZipEntry(name));
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] tar(byte[]... entries) {
        return concat(concat(entries), new byte[1024]);
    }

    private static byte[] concat(byte[]... parts) {
        var bytes = new ByteArrayOutputStream();
        List.of(parts).forEach(bytes::writeBytes);
        return bytes.toByteArray();
    }

    /** Returns an entry in the sparse format 1.0, which bsdtar writes. */
    private static byte[] sparse(String name, long bytes, String map, byte[] stored) {
        return concat(
                pax("GNU.sparse.major=1", "GNU.sparse.name=" + name, "GNU.sparse.realsize=" + bytes),
                entry("GNUSparseFile.0/x", '0', concat(Arrays.copyOf(map.getBytes(ISO_8859_1), 512), stored)));
    }

    /** Returns a pax header. Each record must have a length of two digits. */
    private static byte[] pax(String... records) {
        String text = Stream.of(records)
                .map(record -> (record.length() + 4) + " " + record + "\n")
                .collect(Collectors.joining());
        return entry("PaxHeader", 'x', text.getBytes(ISO_8859_1));
    }

    private static byte[] entry(String name, char type, byte[] content) {
        byte[] entry = Arrays.copyOf(header(name, type, content.length), 512 + Math.ceilDiv(content.length, 512) * 512);
        System.arraycopy(content, 0, entry, 512, content.length);
        return entry;
    }

    private static byte[] header(String name, char type, long bytes) {
        byte[] header = Arrays.copyOf(name.getBytes(ISO_8859_1), 512);
        ByteBuffer fields =
                ByteBuffer.wrap(header).put(156, (byte) type).put(257, ("ustar\0" + "00").getBytes(ISO_8859_1));
        if (bytes < 8L << 30) {
            fields.put(124, Long.toOctalString(bytes).getBytes(ISO_8859_1));
        } else {
            fields.put(124, (byte) 0x80).putLong(128, bytes);
        }
        int checksum = new String(header, ISO_8859_1).chars().sum() + 8 * ' ';
        fields.put(148, Integer.toOctalString(checksum).getBytes(ISO_8859_1));
        return header;
    }
}
