package io.e3fx.node.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.RandomRequests;
import io.e3fx.node.v3.RevisionFilter;
import io.e3fx.node.v3.Sort;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class V3RequestCodecTest {
    private static final KeyRange KEYS = new KeyRange(ByteString.of("a"), ByteString.of("b"));

    @Test
    void encodingIsStable() throws IOException {
        assertThat(hex(range()))
                .isEqualTo("0101610162"
                        + "01"
                        + "06"
                        + text("MOD")
                        + text("DESCEND")
                        + "02040608"
                        + "01"
                        + text("KEYS_ONLY"));
        assertThat(hex(new V3Request.Put(
                        ByteString.of("a"), ByteString.of("x"), -1, Set.of(Option.IGNORE_LEASE, Option.PREV_KV))))
                .isEqualTo("02" + "0161" + "0178" + "01" + "02" + text("PREV_KV") + text("IGNORE_LEASE"));
        assertThat(hex(new V3Request.DeleteRange(KEYS, Set.of()))).isEqualTo("030161016200");
        assertThat(hex(new V3Request.Txn(List.of(), List.of(), List.of()))).isEqualTo("04000000");
        assertThat(hex(new V3Request.Compact(1))).isEqualTo("0502");
        assertThat(hex(new V3Request.LeaseGrant(1, 2))).isEqualTo("060204");
        assertThat(hex(new V3Request.LeaseRevoke(-1))).isEqualTo("0701");
        assertThat(hex(new V3Request.Arm(new Alarm(5, Alarm.Kind.NOSPACE)))).isEqualTo("0805" + text("NOSPACE"));
        assertThat(hex(new V3Request.Disarm(0, Alarm.Kind.CORRUPT))).isEqualTo("0900" + text("CORRUPT"));
        assertThat(hex(new V3Request.SetQuota(5, 100))).isEqualTo("0a0564");
        assertThat(hex(new V3Request.LeaseRestart())).isEqualTo("0b");
        assertThat(hex(new V3Request.LeaseCheckpoint(List.of(new V3Leases.Checkpoint(new V3Leases.Run(7, 2), 60)))))
                .isEqualTo("0d" + "01" + "0e023c");
        assertThat(hex(new V3Request.LeaseExpire(List.of(new V3Leases.Run(-1, 2)))))
                .isEqualTo("0c010102");
    }

    @Test
    void roundTripsLeaseTimerRequests() throws IOException {
        for (V3Request<?> request : List.of(
                new V3Request.LeaseRestart(),
                new V3Request.LeaseExpire(List.of(new V3Leases.Run(-1, 2), new V3Leases.Run(5, 300))))) {
            assertThat(read(written(request))).isEqualTo(request);
        }
    }

    @Test
    void encodingOfCompareTargetsIsStableAndReversible() throws IOException {
        List<Compare> compares = Stream.of(
                        new Compare.Version(1),
                        new Compare.Create(1),
                        new Compare.Mod(1),
                        new Compare.Value(ByteString.of("x")),
                        new Compare.Lease(-1),
                        new Compare.Unknown())
                .map(target -> new Compare(KEYS, Compare.Result.LESS, target))
                .toList();
        V3Request.Txn txn = new V3Request.Txn(compares, List.of(), List.of(range()));
        String start = "01610162" + text("LESS");

        assertThat(hex(txn))
                .isEqualTo("0406"
                        + String.join(
                                "",
                                start + "0102",
                                start + "0202",
                                start + "0302",
                                start + "040178",
                                start + "0501",
                                start + "06")
                        + "00"
                        + "01"
                        + hex(range()));
        assertThat(read(written(txn))).isEqualTo(txn);
    }

    @Test
    void roundTripsRandomRequests() throws IOException {
        RandomRequests requests = new RandomRequests(new Random(1));
        for (int i = 0; i < 2000; i++) {
            V3Request<?> request = requests.next(100);

            assertThat(read(written(request))).isEqualTo(request);
        }
    }

    @Test
    void rejectsUnknownTagsAndInvalidTxnOperations() {
        for (String hex :
                List.of("00", "0e", "04" + "00" + "01" + "0502" + "00", "0401" + "01610162" + text("LESS") + "07")) {
            byte[] bytes = HexFormat.of().parseHex(hex);
            assertThatThrownBy(() -> read(bytes)).as(hex).isInstanceOf(CorruptDataException.class);
        }
    }

    private static V3Request.Range range() {
        return new V3Request.Range(
                KEYS,
                -1,
                3,
                new Sort(Sort.Target.MOD, Sort.Order.DESCEND),
                new RevisionFilter(1, 2, 3, 4),
                Set.of(Option.KEYS_ONLY));
    }

    private static String text(String text) {
        return "%02x".formatted(text.length()) + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String hex(V3Request<?> request) throws IOException {
        return HexFormat.of().formatHex(written(request));
    }

    private static byte[] written(V3Request<?> request) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        V3RequestCodec.write(new Encoder(bytes), request);
        return bytes.toByteArray();
    }

    private static V3Request<?> read(byte[] bytes) throws IOException {
        Decoder in = new Decoder(new ByteArrayInputStream(bytes));
        V3Request<?> request = V3RequestCodec.read(in);
        in.requireEnd();
        return request;
    }
}
