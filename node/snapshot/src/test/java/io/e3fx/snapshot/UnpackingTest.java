package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnpackingTest {
    private static final String WAL_NAME = "wal/0000000000000000-0000000000000000.wal";

    /** A WAL that contains one put, at Raft index 16,383. */
    private static final byte[] WAL = HexFormat.of().parseHex("0b00000000000000" + "08021a07" + "18ff7f22022200");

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
        assertRejected(tar(db, db), "several databases");
        assertRejected(zip("README", new byte[9]), "without an uncompressed etcd database");
        assertRejected(header("big", '0', Unpacking.MAX_BYTES + 1), "more than 64 GiB");
        assertRejected(header("big", '0', Unpacking.MAX_BYTES), "tar data ends early");
        assertRejected(header("db", 'S', 0), "sparse");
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
        var bytes = new ByteArrayOutputStream();
        List.of(entries).forEach(bytes::writeBytes);
        bytes.writeBytes(new byte[1024]);
        return bytes.toByteArray();
    }

    private static byte[] entry(String name, char type, byte[] content) {
        byte[] entry = Arrays.copyOf(header(name, type, content.length), 512 + Math.ceilDiv(content.length, 512) * 512);
        System.arraycopy(content, 0, entry, 512, content.length);
        return entry;
    }

    private static byte[] header(String name, char type, long bytes) {
        byte[] header = Arrays.copyOf(name.getBytes(ISO_8859_1), 512);
        ByteBuffer fields = ByteBuffer.wrap(header).put(156, (byte) type).put(257, "ustar".getBytes(ISO_8859_1));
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
