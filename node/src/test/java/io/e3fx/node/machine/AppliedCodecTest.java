package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.DATA;
import static io.e3fx.node.machine.Samples.HEAP;
import static io.e3fx.node.machine.Samples.NOW;
import static io.e3fx.node.machine.Samples.THREE;
import static io.e3fx.node.machine.Samples.member;
import static io.e3fx.node.machine.Samples.restore;
import static io.e3fx.node.machine.Samples.set;
import static io.e3fx.node.machine.Samples.snapshot;
import static io.e3fx.node.machine.Samples.urls;
import static io.e3fx.node.machine.Samples.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Deletion;
import io.e3fx.node.v2.ExpiringKey;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.pcollections.HashTreePSet;

class AppliedCodecTest {
    private static final int MAGIC_BYTES = 9;
    private static final int DIGEST_BYTES = 32;

    private final Applied small = new Applied(everyPart(), 300, 7);

    @Test
    void roundTripsFullState() {
        assertThat(restore(snapshot(small))).isEqualTo(small);
    }

    @Test
    void roundTripsInitialState() {
        Applied initial = new Applied(State.initial(THREE), 0, 0);

        assertThat(restore(snapshot(initial))).isEqualTo(initial);
    }

    @Test
    void restoreRebuildsListOfExpiringV2Keys() {
        State restored = restore(snapshot(small)).state();

        assertThat(restored.v2().store().expiringKeys())
                .containsExactly(
                        new ExpiringKey(NOW.plusSeconds(5), KeyPaths.of("/d/b")),
                        new ExpiringKey(NOW.plusSeconds(9), KeyPaths.of("/d")));
    }

    @Test
    void encodingIsIndependentOfInsertionOrder() {
        State oneWay = State.initial(THREE);
        State otherWay = State.initial(THREE);
        for (int i = 0; i < 3; i++) {
            oneWay = oneWay.apply(batchOf(i)).next();
            otherWay = otherWay.apply(batchOf(2 - i)).next();
        }
        // These IDs have the same hash code, so their order in a set depends on insertion order.
        MemberId low = new MemberId(1);
        MemberId high = new MemberId(1L << Integer.SIZE);
        Membership some = removing(THREE, low, high);
        Membership same = removing(THREE, high, low);

        assertThat(snapshot(withMembership(oneWay, some))).containsExactly(snapshot(withMembership(otherWay, same)));
    }

    @Test
    void preservesLearners() {
        State state = State.initial(THREE)
                .apply(new Command.RaiseFormat(DataFormat.TWO, NOW))
                .next()
                .apply(new Command.AddLearner(new MemberId(-1), urls("h:9"), NOW))
                .next();
        assertThat(restore(snapshot(state)).state().membership()).isEqualTo(state.membership());
    }

    @Test
    void leaseCheckpointIsSavedInFormatThreeAndRestored() {
        State granted = State.initial(THREE)
                .apply(new Command.RaiseFormat(DataFormat.TWO, NOW))
                .next()
                .apply(new Command.V3Operation<>(new V3Request.LeaseGrant(7, 3600), NOW))
                .next();
        var checkpoint = new V3Leases.Checkpoint(new V3Leases.Run(7, 1), 60);
        State state = granted.apply(new Command.V3Operation<>(new V3Request.LeaseCheckpoint(List.of(checkpoint)), NOW))
                .next();

        assertThat(snapshot(granted)[MAGIC_BYTES]).isEqualTo((byte) 2);
        assertThat(snapshot(state)[MAGIC_BYTES]).isEqualTo((byte) 3);
        assertThat(restore(snapshot(state)).state().v3().leases().byId().values())
                .extracting(V3Lease::remainingSeconds)
                .containsExactly(60L);
    }

    @Test
    void rejectsAnyCorruptByte() {
        byte[] whole = snapshot(small);
        for (int i = 0; i < whole.length; i++) {
            byte[] corrupt = whole.clone();
            corrupt[i] ^= (byte) (1 << i % Byte.SIZE);
            assertRejected(corrupt, "one bit of byte " + i);
            corrupt[i] = (byte) ~whole[i];
            assertRejected(corrupt, "all bits of byte " + i);
        }
    }

    @Test
    void rejectsEveryTruncation() {
        byte[] whole = snapshot(small);
        for (int length = 0; length < whole.length; length++) {
            assertRejected(Arrays.copyOf(whole, length), length + " bytes");
        }
    }

    @Test
    void rejectsTrailingBytes() {
        byte[] whole = snapshot(small);

        assertRejected(Arrays.copyOf(whole, whole.length + 1), "one byte more");
    }

    @Test
    void reportsUnsupportedVersion() {
        byte[] other = snapshot(small);
        other[MAGIC_BYTES] = 4;

        assertThatThrownBy(() -> restore(other))
                .isInstanceOf(CorruptDataException.class)
                .hasMessage("unsupported data format 4; this release supports formats up to 3");
    }

    @Test
    void rejectsNonSnapshotFile() {
        byte[] other = new byte[1000];

        assertThatThrownBy(() -> restore(other))
                .isInstanceOf(CorruptDataException.class)
                .hasMessage("not an e3fx snapshot");
    }

    @Test
    void reportsChecksumMismatch() {
        byte[] corrupt = snapshot(small);
        corrupt[corrupt.length - DIGEST_BYTES] ^= 1;

        assertThatThrownBy(() -> restore(corrupt))
                .isInstanceOf(CorruptDataException.class)
                .hasMessage("the snapshot's checksum does not match");
    }

    @Test
    void doesNotReportIoErrorAsCorruption() {
        byte[] whole = snapshot(small);
        InputStream failing = new InputStream() {
            private int position;

            @Override
            public int read() throws IOException {
                if (position == whole.length / 2) {
                    throw new IOException("the disk fails");
                }
                return whole[position++] & 0xff;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                target[offset] = (byte) read();
                return 1;
            }
        };

        assertThatThrownBy(() -> AppliedCodec.read(failing, HEAP))
                .isExactlyInstanceOf(IOException.class)
                .hasMessage("the disk fails");
    }

    @Test
    void writerFlushesAndLeavesTheTargetOpen() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        OutputStream target = new OutputStream() {
            @Override
            public void write(int value) {
                bytes.write(value);
            }

            @Override
            public void close() {
                throw new AssertionError("closed");
            }
        };

        AppliedCodec.write(small, target);

        assertThat(restore(bytes.toByteArray())).isEqualTo(small);
    }

    @Test
    void readsStreamThatReturnsOneByteAtATime() throws IOException {
        InputStream slow = new ByteArrayInputStream(snapshot(small)) {
            @Override
            public int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1));
            }
        };

        assertThat(AppliedCodec.read(slow, HEAP)).isEqualTo(small);
    }

    @Test
    void handlesDeepKeysWithoutStackOverflow() throws Exception {
        KeyPath deep = KeyPaths.of("/d".repeat(3000));
        Command<?> write = new Command.V2Write(new KeyCommand.Set(deep, value("1"), Expiry.after(5, NOW)), NOW);
        FutureTask<State> work = new FutureTask<>(() ->
                restore(snapshot(State.initial(THREE).apply(write).next())).state());
        new Thread(null, work, "small stack", 192 * 1024).start();

        State restored = work.get();

        assertThat(restored.v2().store().expiringKeys()).containsExactly(new ExpiringKey(NOW.plusSeconds(5), deep));
    }

    /** Returns a small state with one of everything that a snapshot can contain. */
    private static State everyPart() {
        KeyPath directory = KeyPaths.of("/d");
        List<Command<?>> commands = List.of(
                new Command.V2Write(new KeyCommand.Set(directory, new Content.Folder(), Expiry.after(9, NOW)), NOW),
                new Command.V2Write(new KeyCommand.Set(KeyPaths.of("/d/b"), value("1"), Expiry.after(5, NOW)), NOW),
                set("/d/_h/c", ""),
                set("/x", "2"),
                new Command.V2Write(
                        new KeyCommand.Update(KeyPaths.of("/d/b"), new Content.Same(), Expiry.after(5, NOW)), NOW),
                new Command.V2Write(new KeyCommand.Delete(KeyPaths.of("/x"), Deletion.FILE), NOW),
                new Command.Publish(member(THREE, 0), "m", urls("h:1", "h:2"), DATA, 1 << 20, NOW),
                new Command.ChangeAuth(AuthSamples.everyKindOfChange().getFirst(), NOW),
                new Command.DecideClusterVersion("3.4.0", NOW));
        State state = State.initial(THREE)
                .apply(new Batch(new Origin(member(THREE, 1), 2), 3, commands))
                .next();
        return withMembership(state, removing(state.membership(), new MemberId(-1), new MemberId(7)));
    }

    private static Batch batchOf(int position) {
        MemberId member = member(THREE, position);
        return new Batch(new Origin(member, 1), 1, List.of(new Command.Expire(NOW)));
    }

    private static Membership removing(Membership membership, MemberId... removed) {
        return new Membership(membership.clusterId(), membership.byId(), HashTreePSet.from(List.of(removed)));
    }

    private static State withMembership(State state, Membership membership) {
        return new State(
                state.format(),
                membership,
                state.clusterVersion(),
                state.marks(),
                state.v2(),
                state.v3(),
                state.v3Auth());
    }

    private static void assertRejected(byte[] bytes, String what) {
        assertThatThrownBy(() -> restore(bytes)).as(what).isInstanceOf(CorruptDataException.class);
    }
}
