package io.e3fx.keyspace.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.files.TemporaryPath;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DiskListTest {
    private static final Codec<Bytes> BYTES = new Codec<>() {
        @Override
        public void write(DataOutput out, Bytes value) throws IOException {
            if (value.isEmpty()) {
                throw new IOException("No space left on device");
            }
            Codec.writeBytes(out, value);
        }

        @Override
        public Bytes read(DataInput in) throws IOException {
            return Codec.readBytes(in);
        }
    };

    @Test
    void readsElementsOfAnySizeInAnyOrderWhileItGrows() {
        Random random = new Random(1);
        List<Bytes> expected = new ArrayList<>();
        try (DiskList<Bytes> list = new DiskList<>(BYTES)) {
            for (int i = 0; i < 600; i++) {
                byte[] value = new byte[i % 250 == 100 ? 2 << 20 : 1 + random.nextInt(10_000)];
                random.nextBytes(value);
                expected.add(Bytes.of(value));
                list.add(expected.getLast());
                int index = random.nextInt(list.size());
                assertThat(list.get(index)).isEqualTo(expected.get(index));
            }
            assertThat(List.copyOf(list)).isEqualTo(expected);
        }
    }

    @Test
    void fullDiskNamesTheFolderAndReleasesTheFiles() {
        List<List<Bytes>> created = new ArrayList<>();
        assertThatThrownBy(() -> DiskLists.fill(files -> {
                    created.add(files.create(BYTES));
                    return created.getFirst().addAll(List.of(Bytes.of(new byte[2 << 20]), Bytes.EMPTY));
                }))
                .isInstanceOfSatisfying(
                        EtcdException.class,
                        failure -> assertThat(DiskLists.isDiskFailure(failure)).isTrue())
                .hasMessageContainingAll(TemporaryPath.root().toString(), "No space left");
        assertThatThrownBy(() -> assertThat(created.getFirst().getFirst()).isNull())
                .isInstanceOf(UncheckedIOException.class);
    }
}
