package io.e3fx.keyspace.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.disk.Spool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpoolTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 3000})
    void sortsEntriesInMemoryAndOnDisk(int count) {
        Random random = new Random(count);
        List<Spool.Item<FileEntry>> expected = new ArrayList<>();
        try (Spool<FileEntry> spool = FileEntryCodec.newSpool()) {
            for (int i = 0; i < count; i++) {
                Optional<Duration> ttl = i % 2 == 0 ? Optional.of(Duration.ofSeconds(i)) : Optional.empty();
                FileEntry entry = new FileEntry(bytes(random, 20), bytes(random, 10_000), ttl);
                Spool.Item<FileEntry> item = new Spool.Item<>(bytes(random, 3), random.nextLong(), entry);
                expected.add(item);
                spool.add(item.sortKey(), item.rank(), entry);
            }
            expected.sort(Comparator.comparing(Spool.Item<FileEntry>::sortKey).thenComparingLong(Spool.Item::rank));
            for (int pass = 0; pass < 2; pass++) {
                List<Spool.Item<FileEntry>> actual = new ArrayList<>();
                spool.forEach(actual::add);
                assertThat(actual).isEqualTo(expected);
            }
        }
    }

    private static Bytes bytes(Random random, int maxSize) {
        byte[] bytes = new byte[random.nextInt(maxSize)];
        random.nextBytes(bytes);
        return Bytes.of(bytes);
    }
}
