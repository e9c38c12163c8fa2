package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.everyKindOfCommand;
import static io.e3fx.node.machine.Samples.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BatchCodecTest {
    private static final Origin ORIGIN = new Origin(new MemberId(0xade526d28b1f92f7L), 3);

    /** An encoded batch: version, origin, sequence and count; then one line for each command. */
    private static final String ALL_COMMANDS = """
            01f7a5fed8a8dac9f2ad0103ac0215
            0180e2de8d0e959aef3a020161016201013101f8e2de8d0e959aef3a
            0109ff93ebdc03000200
            0280e2de8d0e959aef3a02016101620301f8e2de8d0e959aef3a
            0380e2de8d0e959aef3a0201610162010000
            0480e2de8d0e959aef3a02016101620301f8e2de8d0e959aef3a
            0580e2de8d0e959aef3a020161016201036f6c640701013200
            0580e2de8d0e959aef3a020161016200ffffffffffffffffff010301f8e2de8d0e959aef3a
            0680e2de8d0e959aef3a02016101620446494c45
            0680e2de8d0e959aef3a02016101620f454d5054595f4449524543544f5259
            0680e2de8d0e959aef3a020161016209524543555253495645
            0780e2de8d0e959aef3a020161016201036f6c6407
            0880e2de8d0e959aef3a
            0980e2de8d0e959aef3affffffffffffffffff0102c3a9020a687474703a2f2f683a310a687474703a2f2f683a32f9ffffffffffffffff01ffffffffffffffff7f
            0980e2de8d0e959aef3a010000f9ffffffffffffffff0100
            0c80e2de8d0e959aef3affffffffffffffffff01020a687474703a2f2f683a310a687474703a2f2f683a32
            0d80e2de8d0e959aef3a01010a687474703a2f2f683a31
            0e80e2de8d0e959aef3affffffffffffffffff01
            0f80e2de8d0e959aef3affffffffffffffffff01f9ffffffffffffffff01
            0a80e2de8d0e959aef3a05332e342e30
            0180e2de8d0e959aef3a02016101620401f8e2de8d0e959aef3a
            1080e2de8d0e959aef3a
            """;

    @ParameterizedTest
    @MethodSource("io.e3fx.node.machine.Samples#everyKindOfCommand")
    void roundTripsEveryCommand(Command<?> command) {
        assertRoundTrips(new Batch(ORIGIN, 9, List.of(command)));
    }

    @Test
    void commandsKeepTheirOrder() {
        assertRoundTrips(new Batch(ORIGIN, Long.MAX_VALUE, everyKindOfCommand()));
    }

    @Test
    void preservesArbitraryBytes() {
        byte[] all = new byte[256];
        for (int i = 0; i < all.length; i++) {
            all[i] = (byte) i;
        }
        Bytes value = Bytes.copyOf(all, 0, all.length);
        KeyPath key = KeyPath.parse(all);

        assertRoundTrips(new Batch(
                ORIGIN,
                1,
                List.of(new Command.V2Write(
                        new KeyCommand.Set(key, new Content.Value(value), Expiry.NEVER), Samples.NOW))));
    }

    @Test
    void roundTripsDeepKeyAndLargeValue() {
        assertRoundTrips(new Batch(ORIGIN, 1, List.of(set("/d".repeat(5000), "v".repeat(1 << 20)))));
    }

    /** The encoding must never change, because logs written by older releases must stay readable. */
    @Test
    void encodingIsStable() {
        byte[] settled = HexFormat.of().parseHex(ALL_COMMANDS.replace("\n", ""));

        assertThat(BatchCodec.encode(allCommands())).containsExactly(settled);
        assertThat(BatchCodec.decode(settled)).isEqualTo(allCommands());
    }

    @Test
    void reportsEveryTruncationAsCorruption() {
        byte[] whole = BatchCodec.encode(allCommands());

        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> BatchCodec.decode(part))
                    .as("%d of %d bytes", length, whole.length)
                    .isInstanceOf(CorruptDataException.class);
        }
    }

    @Test
    void usesDataFormatOneUnlessCommandNeedsNewerFormat() {
        Command<?> old = new Command.Expire(Instant.EPOCH);
        Command<?> raising = new Command.RaiseFormat(DataFormat.TWO, Instant.EPOCH);
        Origin origin = new Origin(new MemberId(1), 1);
        MemberId learner = new MemberId(-1);
        List<MemberUrl> urls = List.of(new MemberUrl("http://h:1"));
        Command<?> adding = new Command.AddLearner(learner, urls, Instant.EPOCH);
        Command<?> promoting = new Command.PromoteMember(learner, Instant.EPOCH);
        Batch mixed = new Batch(origin, 1, List.of(old, raising, adding, promoting));

        assertThat(BatchCodec.encode(new Batch(origin, 1, List.of(old)))[0]).isEqualTo((byte) 1);
        assertThat(BatchCodec.encode(mixed)[0]).isEqualTo((byte) 2);
        assertThat(BatchCodec.decode(BatchCodec.encode(mixed))).isEqualTo(mixed);
    }

    @Test
    void learnerLimitAndLeaseCheckpointsUseDataFormatThree() {
        var checkpoint = new V3Leases.Checkpoint(new V3Leases.Run(-7, 2), 60);
        for (Command<?> command : List.<Command<?>>of(
                new Command.AddLearner(new MemberId(-1), List.of(new MemberUrl("http://h:1")), 2, Instant.EPOCH),
                new Command.V3Operation<>(new V3Request.LeaseCheckpoint(List.of(checkpoint)), Instant.EPOCH))) {
            Batch batch = new Batch(new Origin(new MemberId(1), 1), 1, List.of(command));

            assertThat(BatchCodec.encode(batch)[0]).isEqualTo((byte) 3);
            assertThat(BatchCodec.decode(BatchCodec.encode(batch))).isEqualTo(batch);
        }
    }

    @Test
    void rejectsTrailingBytes() {
        byte[] whole = BatchCodec.encode(allCommands());

        assertCorrupt(Arrays.copyOf(whole, whole.length + 1), "unexpected trailing data");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 255})
    void rejectsUnsupportedVersion(int version) {
        byte[] bytes = BatchCodec.encode(allCommands());
        bytes[0] = (byte) version;

        assertCorrupt(bytes, "unsupported data format " + version + "; this release supports formats up to 3");
    }

    @ParameterizedTest
    @CsvSource({
        // The bytes are: version, member, incarnation, sequence, command count, then the command's tag, seconds,
        // nanoseconds and fields.
        "01 01 01 01 01 00 00 00, unknown command: 0",
        "01 01 01 01 01 7f 00 00, unknown command: 127",
        "01 01 01 01 01 ff 00 00, unknown command: 255",
        "01 01 01 01 01 01 00 00 00 00, unknown content type: 0",
        "01 01 01 01 01 01 00 00 00 05, unknown content type: 5",
        "01 01 01 01 01 01 00 00 00 02 02, invalid boolean: 2",
        "01 01 01 01 01 04 00 00 00 02 00, found a directory where a file is required",
        "01 01 01 01 01 05 00 00 00 00 00 02 00, found a directory where a file is required",
        "01 01 01 01 01 01 00 00 01 00 02 00, invalid key",
        "01 01 01 01 01 01 00 00 01 01 2f 02 00, invalid key",
        "01 01 01 01 01 06 00 00 00 04 46 49 4c 46, unknown Deletion",
        "01 01 01 01 01 09 00 00 01 00 01 01 61, invalid URL",
        "01 01 01 01 00, invalid batch",
        "01 01 01 01 ff ff ff ff 0f, invalid count: 4294967295",
        "01 01 01 01 ff ff ff ff ff ff ff ff ff 01, invalid count: -1",
        "01 ff ff ff ff ff ff ff ff ff ff 01, unterminated varint",
        "01 01 01 01 01 08 ff ff ff ff ff ff ff ff ff 01 00, invalid timestamp",
        "01 01 01 01 01 08 fe ff ff ff ff ff ff ff ff 01 ff ff ff ff ff ff ff ff 7f, invalid timestamp",
    })
    void rejectsInvalidContent(String hex, String message) {
        assertCorrupt(HexFormat.ofDelimiter(" ").parseHex(hex), message);
    }

    /** Each input declares a length far larger than its data. The decoder must not allocate that much memory. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "01 01 01 01 ff ff ff ff 07",
                "01 01 01 01 01 01 00 00 ff ff ff ff 07 01",
                "01 01 01 01 01 01 00 00 01 ff ff ff ff 07 61",
                "01 01 01 01 01 01 00 00 00 01 ff ff ff ff 07 61",
                "01 01 01 01 01 09 00 00 01 00 ff ff ff ff 07",
            })
    void rejectsHugeLengthWithoutAllocating(String hex) {
        assertCorrupt(HexFormat.ofDelimiter(" ").parseHex(hex), "invalid batch");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void mutatedBytesAreDecodedOrReportedAsCorrupt(long seed) {
        Random random = new Random(seed);
        byte[] whole = BatchCodec.encode(allCommands());
        for (int round = 0; round < 1000; round++) {
            byte[] corrupt = whole.clone();
            for (int i = 1 + random.nextInt(3); i > 0; i--) {
                corrupt[random.nextInt(corrupt.length)] = (byte) random.nextInt(256);
            }
            assertReadableOrCorrupt(corrupt, "seed " + seed + ", round " + round);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomBytesAreDecodedOrReportedAsCorrupt(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 1000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            if (bytes.length > 6) {
                System.arraycopy(new byte[] {1, 1, 1, 1, 1}, 0, bytes, 0, 5);
                bytes[5] = (byte) random.nextInt(20);
            }
            assertReadableOrCorrupt(bytes, "seed " + seed + ", round " + round);
        }
    }

    private static void assertReadableOrCorrupt(byte[] bytes, String what) {
        Batch batch;
        try {
            batch = BatchCodec.decode(bytes);
        } catch (CorruptDataException expected) {
            return;
        } catch (RuntimeException e) {
            throw new AssertionError(what, e);
        }
        assertThat(BatchCodec.decode(BatchCodec.encode(batch))).as(what).isEqualTo(batch);
    }

    private static void assertCorrupt(byte[] bytes, String message) {
        assertThatThrownBy(() -> BatchCodec.decode(bytes))
                .isInstanceOf(CorruptDataException.class)
                .hasMessage(message);
    }

    private static void assertRoundTrips(Batch batch) {
        assertThat(BatchCodec.decode(BatchCodec.encode(batch))).isEqualTo(batch);
    }

    private static Batch allCommands() {
        return new Batch(ORIGIN, 300, everyKindOfCommand());
    }
}
