package io.e3fx.node.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.RandomRequests;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Store;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class V3StoreCodecTest {
    @Test
    void encodingIsStable() throws IOException {
        V3Store store = V3Store.EMPTY
                .apply(new V3Request.LeaseGrant(-1, 60))
                .next()
                .apply(new V3Request.LeaseRestart())
                .next()
                .apply(put("a", "x", -1))
                .next()
                .apply(put("a", "y", 0))
                .next()
                .apply(new V3Request.DeleteRange(KeyRange.ALL, Set.of()))
                .next()
                .apply(new V3Request.Compact(3))
                .next()
                .apply(new V3Request.SetQuota(5, 100))
                .next()
                .apply(new V3Request.Arm(new Alarm(6, Alarm.Kind.NOSPACE)))
                .next();

        assertThat(HexFormat.of().formatHex(written(store)))
                .isEqualTo(String.join(
                        "",
                        "01" + "06" + "07" + "4e4f5350414345",
                        "01" + "05" + "64",
                        "02" + "02" + "01" + "01" + "78" + "01",
                        "04" + "06" + "00",
                        "03",
                        "00" + "0161" + "02" + "01" + "02" + "01" + "0178",
                        "01" + "03" + "02" + "02" + "00" + "0179",
                        "01" + "04" + "00",
                        "03" + "00" + "01" + "02"));
        assertThat(read(written(store))).isEqualTo(store);
    }

    @Test
    void roundTripsEmptyStore() throws IOException {
        assertThat(read(written(V3Store.EMPTY))).isEqualTo(V3Store.EMPTY);
    }

    /** The encoding must not depend on the shape of the B+ trees, which changes when a store is restored. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void repeatedlyRestoredStoreStaysByteIdentical(long seed) throws IOException {
        Random random = new Random(seed);
        RandomRequests requests = new RandomRequests(random);
        V3Store live = V3Store.EMPTY;
        V3Store restored = live;
        for (int step = 0; step < 1000; step++) {
            V3Request<?> request = requests.next(live.revision());
            V3Store.Transition<?> expected = live.apply(request);
            V3Store.Transition<?> actual = restored.apply(request);

            assertThat(actual).as("seed %d, step %d", seed, step).isEqualTo(expected);
            int swept = random.nextInt(3);
            live = expected.next().swept(swept);
            restored = read(written(actual.next().swept(swept)));
            assertThat(written(restored)).containsExactly(written(live));
        }
    }

    @Test
    void rejectsInvalidContent() throws IOException {
        byte[] good = written(V3Store.EMPTY.apply(put("a", "x", 0)).next());
        byte[] noVersion = good.clone();
        noVersion[good.length - 1] = 1;
        assertThatThrownBy(() -> read(noVersion)).isInstanceOf(CorruptDataException.class);

        byte[] sameTwice =
                HexFormat.of().parseHex("0000" + "000000" + "020100" + "02" + "00016102" + "00" + "010200" + "00");
        assertThatThrownBy(() -> read(sameTwice)).isInstanceOf(IllegalArgumentException.class);
    }

    private static V3Request.Put put(String key, String value, long lease) {
        return new V3Request.Put(ByteString.of(key), ByteString.of(value), lease, Set.of());
    }

    private static byte[] written(V3Store store) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        V3StoreCodec.write(new Encoder(bytes), store, DataFormat.TWO);
        return bytes.toByteArray();
    }

    private static V3Store read(byte[] bytes) throws IOException {
        Decoder in = new Decoder(new ByteArrayInputStream(bytes));
        V3Store store = V3StoreCodec.read(in, DataFormat.TWO);
        in.requireEnd();
        return store;
    }
}
