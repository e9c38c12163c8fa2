package io.e3fx.launcher.recovery;

import io.e3fx.snapshot.Wal;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The content of a killed member's files. Each kind of damage returns a changed copy.
 *
 * @param database null if it is missing
 * @param segments by name; the last one has only a little of its padding
 */
record MemberFiles(byte[] database, NavigableMap<String, byte[]> segments) {
    private static final int PADDING_BYTES = 4096;
    private static final int SECTOR_BYTES = 512;

    static MemberFiles read(Path directory) throws IOException {
        NavigableMap<String, byte[]> segments = new TreeMap<>();
        List<Path> files = Wal.files(directory.resolve("member/wal"));
        for (Path file : files) {
            try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
                long end = 0;
                while (end + Long.BYTES <= in.length()) {
                    in.seek(end);
                    long header = Long.reverseBytes(in.readLong());
                    if (header == 0) {
                        break;
                    }
                    end += frameBytes(header);
                }
                byte[] bytes = new byte[(int) Math.min(in.length(), end + PADDING_BYTES)];
                in.seek(0);
                in.readFully(bytes);
                segments.put(file.getFileName().toString(), bytes);
            }
        }
        return new MemberFiles(Files.readAllBytes(directory.resolve("member/snap/db")), segments);
    }

    private static int frameBytes(long header) {
        return Long.BYTES + (((int) header + 7) & ~7);
    }

    /** Writes a data directory, in place of the one that is there. */
    void write(Path directory) throws IOException {
        Path wal = Files.createDirectories(directory.resolve("member/wal"));
        for (Path old : Wal.files(wal)) {
            Files.delete(old);
        }
        for (var segment : segments.entrySet()) {
            Files.write(wal.resolve(segment.getKey()), segment.getValue());
        }
        Path file = Files.createDirectories(directory.resolve("member/snap")).resolve("db");
        Files.deleteIfExists(file);
        if (database != null) {
            Files.write(file, database);
        }
    }

    MemberFiles withoutDatabase() {
        return new MemberFiles(null, segments);
    }

    MemberFiles withZeroedDatabase() {
        return new MemberFiles(new byte[database.length], segments);
    }

    MemberFiles withTruncatedDatabase(Random random) {
        return new MemberFiles(Arrays.copyOf(database, random.nextInt(usedBytes())), segments);
    }

    MemberFiles withoutMetaPage(boolean isNewer, Random random) {
        return withoutPage(isNewer ? newerMeta() : 1 - newerMeta(), random);
    }

    MemberFiles withoutRootPage(Random random) {
        return withoutPage((int) numbers(database).getLong(newerMeta() * pageBytes() + 32), random);
    }

    /** Destroys a page that has a header, because the continuation of a long value cannot be verified. */
    MemberFiles withoutTreePage(Random random) {
        int[] pages = IntStream.range(2, usedBytes() / pageBytes())
                .filter(page -> numbers(database).getLong(page * pageBytes()) == page)
                .toArray();
        return withoutPage(pages[random.nextInt(pages.length)], random);
    }

    private MemberFiles withoutPage(int page, Random random) {
        byte[] content = new byte[pageBytes()];
        if (random.nextBoolean()) {
            random.nextBytes(content);
        }
        byte[] changed = database.clone();
        System.arraycopy(content, 0, changed, page * content.length, content.length);
        return new MemberFiles(changed, segments);
    }

    /** Gives up to three pages the content that they have in another image, as if later writes of them were lost. */
    MemberFiles withPagesOf(byte[] image, Random random) {
        byte[] other = Arrays.copyOf(image, database.length);
        int size = pageBytes();
        int[] different = IntStream.range(2, usedBytes() / size)
                .map(page -> page * size)
                .filter(at -> !Arrays.equals(database, at, at + size, other, at, at + size))
                .toArray();
        byte[] changed = database.clone();
        random.ints(random.nextInt(1, 4), 0, different.length)
                .forEach(i -> System.arraycopy(other, different[i], changed, different[i], size));
        return new MemberFiles(changed, segments);
    }

    /** Gives the leaf that has a text the content of the leaf that had it in an earlier image. */
    MemberFiles withEarlierLeaf(byte[] image, String text) {
        int size = pageBytes();
        int earlier = new String(image, StandardCharsets.ISO_8859_1).indexOf(text) / size * size;
        String now = new String(database, StandardCharsets.ISO_8859_1);
        byte[] changed = database.clone();
        for (int at = now.indexOf(text); at >= 0; at = now.indexOf(text, at + 1)) {
            System.arraycopy(image, earlier + Long.BYTES, changed, at / size * size + Long.BYTES, size - Long.BYTES);
        }
        return new MemberFiles(changed, segments);
    }

    MemberFiles withoutMetaPages() {
        byte[] changed = database.clone();
        Arrays.fill(changed, 0, 2 * pageBytes(), (byte) 0);
        return new MemberFiles(changed, segments);
    }

    /** Makes the root a leaf without buckets, which etcd takes for a new database. */
    MemberFiles withEmptyRoot() {
        byte[] changed = database.clone();
        numbers(changed)
                .putShort((int) numbers(database).getLong(newerMeta() * pageBytes() + 32) * pageBytes() + 10, (short)
                        0);
        return new MemberFiles(changed, segments);
    }

    /** Replaces the top branch of the keys with its first or last child, which is a valid but smaller tree. */
    MemberFiles withSubtree(boolean isLast) {
        byte[] changed = database.clone();
        ByteBuffer file = numbers(changed);
        int root = (int) file.getLong(newerMeta() * pageBytes() + 32) * pageBytes();
        int bucket = new String(database, StandardCharsets.ISO_8859_1).indexOf("key", root) + "key".length();
        int top = (int) file.getLong(bucket) * pageBytes();
        file.putLong(bucket, file.getLong(top + 16 * (isLast ? file.getShort(top + 10) : 1) + Long.BYTES));
        return new MemberFiles(changed, segments);
    }

    MemberFiles withoutLastTenth() {
        return new MemberFiles(Arrays.copyOf(database, usedBytes() / 10 * 9), segments);
    }

    /** Changes a few bytes, mostly near the start or the end of a page's content. */
    MemberFiles withMutatedDatabase(Random random) {
        byte[] changed = database.clone();
        for (int count = random.nextInt(1, 12); count > 0; ) {
            int at = random.nextInt(usedBytes() / pageBytes()) * pageBytes()
                    + random.nextInt(random.nextInt(4) == 0 ? 64 : pageBytes());
            if (changed[at] != 0 || random.nextInt(8) == 0) {
                changed[at] ^= (byte) (random.nextBoolean() ? 1 << random.nextInt(8) : random.nextInt(1, 256));
                count--;
            }
        }
        return new MemberFiles(changed, segments);
    }

    private int pageBytes() {
        return numbers(database).getInt(24);
    }

    private int newerMeta() {
        return numbers(database).getLong(64) > numbers(database).getLong(pageBytes() + 64) ? 0 : 1;
    }

    private int usedBytes() {
        return (int) numbers(database).getLong(newerMeta() * pageBytes() + 56) * pageBytes();
    }

    MemberFiles withoutWal() {
        return new MemberFiles(database, new TreeMap<>());
    }

    MemberFiles withoutFirstSegment() {
        return new MemberFiles(database, new TreeMap<>(segments.tailMap(segments.firstKey(), false)));
    }

    MemberFiles withoutLastSegment() {
        return new MemberFiles(database, new TreeMap<>(segments.headMap(segments.lastKey(), false)));
    }

    /** Zeroes the log from within one of its last records, if possible from a sector's boundary. */
    MemberFiles withTornTail(Random random) {
        List<Integer> frames = frames();
        int frame = frames.size() - 2 - random.nextInt(6);
        int inside = frames.get(frame) + Long.BYTES + 1;
        int boundary = Math.ceilDiv(inside, SECTOR_BYTES) * SECTOR_BYTES;
        byte[] changed = lastSegment();
        Arrays.fill(
                changed, boundary + Long.BYTES < frames.get(frame + 1) ? boundary : inside, changed.length, (byte) 0);
        return withLastSegment(changed);
    }

    /** Changes one byte of a record, often its length, type or checksum. */
    MemberFiles withFlippedWalByte(Random random) {
        List<Integer> frames = frames();
        int frame = random.nextInt(random.nextInt(5) == 0 ? 10 : frames.size() - 1);
        int length = frames.get(frame + 1) - frames.get(frame);
        byte[] changed = lastSegment();
        changed[frames.get(frame) + random.nextInt(random.nextBoolean() ? 16 : length)] ^=
                (byte) (random.nextBoolean() ? 1 << random.nextInt(8) : random.nextInt(1, 8));
        return withLastSegment(changed);
    }

    /** Truncates the log, or overwrites a part with zeros, noise or another part of it. */
    MemberFiles withMutatedWal(Random random) {
        byte[] changed = lastSegment();
        List<Integer> frames = frames();
        int at = random.nextBoolean()
                ? frames.get(random.nextInt(frames.size() - 2))
                : random.nextInt(frames.getLast() / 2);
        byte[] part = new byte[random.nextInt(1, Math.min(600, frames.getLast() - at - Long.BYTES))];
        switch (random.nextInt(4)) {
            case 0 -> {
                return withLastSegment(Arrays.copyOf(changed, at));
            }
            case 1 -> random.nextBytes(part);
            case 2 -> System.arraycopy(changed, frames.get(random.nextInt(frames.size())), part, 0, part.length);
            default -> {}
        }
        System.arraycopy(part, 0, changed, at, part.length);
        return withLastSegment(changed);
    }

    /** Returns the offsets of the last segment's frames, and that of their end. */
    private List<Integer> frames() {
        ByteBuffer segment = numbers(segments.lastEntry().getValue());
        List<Integer> offsets = new ArrayList<>(List.of(0));
        while (segment.getLong(offsets.getLast()) != 0) {
            offsets.add(offsets.getLast() + frameBytes(segment.getLong(offsets.getLast())));
        }
        return offsets;
    }

    private byte[] lastSegment() {
        return segments.lastEntry().getValue().clone();
    }

    private MemberFiles withLastSegment(byte[] content) {
        NavigableMap<String, byte[]> changed = new TreeMap<>(segments);
        changed.put(segments.lastKey(), content);
        return new MemberFiles(database, changed);
    }

    private static ByteBuffer numbers(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the branch pages and the pages that list the buckets, live or free. */
    int[] branchesAndRoots() {
        return IntStream.range(2, database.length / pageBytes())
                .filter(this::isBranchOrRoot)
                .toArray();
    }

    private boolean isBranchOrRoot(int page) {
        ByteBuffer file = numbers(database);
        int start = page * pageBytes();
        if (file.getLong(start) != page) {
            return false;
        }
        short kind = file.getShort(start + 8);
        boolean startsWithBucket = kind == 2 && file.getInt(start + 16) == 1;
        return kind == 1 || startsWithBucket;
    }

    /** Returns the pages from the top branch of the keys down to their first leaf. */
    List<Integer> pathToFirstLeaf() {
        ByteBuffer file = numbers(database);
        int root = (int) file.getLong(newerMeta() * pageBytes() + 32) * pageBytes();
        int bucket = new String(database, StandardCharsets.ISO_8859_1).indexOf("key", root) + "key".length();
        List<Integer> pages = new ArrayList<>(List.of((int) file.getLong(bucket)));
        while (file.getShort(pages.getLast() * pageBytes() + 8) == 1) {
            pages.add((int) file.getLong(pages.getLast() * pageBytes() + 24));
        }
        return pages;
    }

    /** Gives a page the content of another, as if an earlier commit had put that there and the last write was lost. */
    MemberFiles withPageReplaced(int page, int source) {
        int size = pageBytes();
        byte[] changed = database.clone();
        System.arraycopy(database, source * size + Long.BYTES, changed, page * size + Long.BYTES, size - Long.BYTES);
        return new MemberFiles(changed, segments);
    }
}
