package io.e3fx.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a randomly mutated file is either read or rejected, within a small heap and a time limit. {@code
 * -De3fx.fuzz.seed} repeats a run.
 */
class SnapshotFuzzTest {
    private static final int PAGE_BYTES = 4096;
    private static final int[] EDGE_VALUES = {0, 1, 2, -1, 0xffff, Integer.MAX_VALUE, Integer.MIN_VALUE};

    @Test
    void readsOrRejectsMutatedDatabase(@TempDir Path folder) throws Exception {
        long seed = Long.getLong("e3fx.fuzz.seed", System.nanoTime());
        System.out.println("SnapshotFuzzTest seed: " + seed);
        var random = new Random(seed);
        byte[] sample = Samples.gunzip(Samples.FEATURES);
        // Strip the SHA-256, because the hash check would reject every mutated file.
        byte[] good = Arrays.copyOf(sample, sample.length - 32);
        Path path = Files.write(folder.resolve("db"), good);
        int rejected = 0;
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            for (int round = 0; round < Integer.getInteger("e3fx.fuzz.rounds", 600); round++) {
                int[] offsets = random.ints(1 + random.nextInt(8), 0, good.length / PAGE_BYTES)
                        .map(page -> page * PAGE_BYTES + 4 * random.nextInt(random.nextBoolean() ? 12 : PAGE_BYTES / 4))
                        .toArray();
                for (int offset : offsets) {
                    file.seek(offset);
                    file.write(ByteBuffer.allocate(4)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .putInt(number(random, good))
                            .array());
                }
                rejected += assertTimeoutPreemptively(Duration.ofSeconds(30), () -> isRejected(path)) ? 1 : 0;
                for (int offset : offsets) {
                    file.seek(offset);
                    file.write(good, offset, 4);
                }
            }
        }
        assertThat(rejected).isPositive();
        assertThat(isRejected(path)).isFalse();
    }

    /**
     * Returns a random number to write into the database. Some results are valid page numbers, so that the mutated file
     * can have cycles and shared pages.
     */
    private static int number(Random random, byte[] database) {
        return switch (random.nextInt(3)) {
            case 0 -> EDGE_VALUES[random.nextInt(EDGE_VALUES.length)];
            case 1 -> random.nextInt(database.length / PAGE_BYTES);
            default -> random.nextInt();
        };
    }

    private static boolean isRejected(Path path) throws Exception {
        try (SnapshotFile file = Samples.open(path)) {
            SnapshotIndex index = SnapshotIndex.of(file, 16 << 20, _ -> {});
            for (SnapshotIndex.Row row : index.changesFrom(file.info().revision())) {
                assertThat(index.read(row).getKey()).isEqualTo(row.key());
            }
            return false;
        } catch (SnapshotException _) {
            return true;
        }
    }
}
