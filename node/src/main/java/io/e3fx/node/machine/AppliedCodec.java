package io.e3fx.node.machine;

import io.e3fx.files.Digests;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.V2Event.Action;
import io.e3fx.node.v2.V2Store;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.V3Store;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * The snapshot encoding: one {@link Applied} followed by a SHA-256 of the preceding bytes. It is deterministic, so
 * snapshots of different members at the same Raft index are byte-identical. Snapshots are streamed, never buffered in
 * full.
 */
public final class AppliedCodec {
    private static final byte[] MAGIC = {'e', '3', 'f', 'x', '-', 's', 'n', 'a', 'p'};

    private AppliedCodec() {}

    /** Writes a snapshot to {@code target}, which is flushed but neither synced nor closed. */
    public static void write(Applied applied, OutputStream target) throws IOException {
        DigestOutputStream digested =
                new DigestOutputStream(new BufferedOutputStream(target, 1 << 16), Digests.sha256());
        writeContent(applied, digested);
        digested.on(false);
        digested.write(digested.getMessageDigest().digest());
        digested.flush();
    }

    /** Returns the size of a snapshot. Encodes the whole state to find out. */
    public static long sizeBytes(Applied applied) throws IOException {
        var counter = new OutputStream() {
            long bytes;

            @Override
            public void write(int octet) {
                bytes++;
            }

            @Override
            public void write(byte[] octets, int offset, int length) {
                bytes += length;
            }
        };
        writeContent(applied, counter);
        return counter.bytes + Digests.sha256().getDigestLength();
    }

    private static void writeContent(Applied applied, OutputStream target) throws IOException {
        Encoder out = new Encoder(target);
        target.write(MAGIC);
        State state = applied.state();
        out.tag(state.format().number());
        out.number(applied.raftIndex());
        out.number(applied.raftTerm());
        MembershipCodec.write(out, state.membership());
        out.flag(state.clusterVersion().isPresent());
        if (state.clusterVersion().isPresent()) {
            out.text(state.clusterVersion().get());
        }
        out.number(state.marks().size());
        for (Map.Entry<MemberId, State.Mark> mark : state.marks().entrySet()) {
            out.number(mark.getKey().value());
            out.number(mark.getValue().incarnation());
            out.number(mark.getValue().sequence());
        }
        V2AuthCodec.write(out, state.v2().auth());
        write(out, state.v2().counts());
        V2StoreCodec.write(out, state.v2().store());
        if (state.format() != DataFormat.ONE) {
            out.number(state.v3().bytes());
            V3StoreCodec.write(out, state.v3(), state.format());
            V3AuthCodec.write(out, state.v3Auth());
            MembershipCodec.writeLearners(out, state.membership());
        }
    }

    /**
     * Reads a snapshot.
     *
     * @param heap the available memory, which is checked before the keys are read
     * @throws CorruptDataException if the input is not a complete snapshot in a supported format
     * @throws InsufficientHeapException if the keys do not fit in the heap
     * @throws IOException if {@code source} cannot be read
     */
    public static Applied read(InputStream source, Heap heap) throws IOException {
        try {
            return readWhole(source, heap);
        } catch (EOFException e) {
            throw new CorruptDataException("the snapshot is truncated", e);
        } catch (IllegalArgumentException e) {
            throw new CorruptDataException("the snapshot contains invalid data", e);
        }
    }

    private static Applied readWhole(InputStream source, Heap heap) throws IOException {
        DigestInputStream digested = new DigestInputStream(new BufferedInputStream(source, 1 << 16), Digests.sha256());
        Decoder in = new Decoder(digested);
        if (!Arrays.equals(digested.readNBytes(MAGIC.length), MAGIC)) {
            throw new CorruptDataException("not an e3fx snapshot");
        }
        DataFormat format = DataFormat.of(in.tag());
        long raftIndex = in.number();
        long raftTerm = in.number();
        Membership membership = MembershipCodec.read(in);
        Optional<String> clusterVersion = in.flag() ? Optional.of(in.text()) : Optional.empty();
        TreePMap<MemberId, State.Mark> marks = TreePMap.empty();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            marks = marks.plus(new MemberId(in.number()), new State.Mark(in.number(), in.number()));
        }
        Auth auth = V2AuthCodec.read(in);
        WriteCounts counts = readCounts(in);
        V2Store store = V2StoreCodec.read(in, heap);
        V3Store v3 = V3Store.EMPTY;
        AuthStore v3Auth = AuthStore.EMPTY;
        if (format != DataFormat.ONE) {
            heap.checkKeysFit(store.bytes() + in.number());
            v3 = V3StoreCodec.read(in, format);
            v3Auth = V3AuthCodec.read(in);
            membership = MembershipCodec.readLearners(in, membership);
        }
        digested.on(false);
        byte[] expected = digested.getMessageDigest().digest();
        if (!MessageDigest.isEqual(expected, digested.readNBytes(expected.length))) {
            throw new CorruptDataException("the snapshot's checksum does not match");
        }
        in.requireEnd();
        return new Applied(
                new State(format, membership, clusterVersion, marks, new State.V2(store, auth, counts), v3, v3Auth),
                raftIndex,
                raftTerm);
    }

    private static void write(Encoder out, WriteCounts counts) throws IOException {
        out.number(Action.values().length);
        for (Action action : Action.values()) {
            out.constant(action);
            out.number(counts.succeeded(action));
            out.number(counts.failed(action));
        }
    }

    private static WriteCounts readCounts(Decoder in) throws IOException {
        WriteCounts counts = WriteCounts.NONE;
        int actions = in.count();
        for (int i = 0; i < actions; i++) {
            counts = counts.with(in.constant(Action.class), in.number(), in.number());
        }
        return counts;
    }
}
