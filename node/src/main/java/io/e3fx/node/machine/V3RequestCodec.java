package io.e3fx.node.machine;

import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.Compare;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.Option;
import io.e3fx.node.v3.RevisionFilter;
import io.e3fx.node.v3.Sort;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Encodes v3 store requests for the Raft log. The numeric tags below are stored on disk, so their meaning must never
 * change once released.
 */
final class V3RequestCodec {
    private static final int RANGE = 1;
    private static final int PUT = 2;
    private static final int DELETE_RANGE = 3;
    private static final int TXN = 4;
    private static final int COMPACT = 5;
    private static final int LEASE_GRANT = 6;
    private static final int LEASE_REVOKE = 7;
    private static final int ARM = 8;
    private static final int DISARM = 9;
    private static final int SET_QUOTA = 10;
    private static final int LEASE_RESTART = 11;
    private static final int LEASE_EXPIRE = 12;
    private static final int LEASE_CHECKPOINT = 13;

    private static final int VERSION = 1;
    private static final int CREATE = 2;
    private static final int MOD = 3;
    private static final int VALUE = 4;
    private static final int LEASE = 5;
    private static final int UNKNOWN = 6;

    private V3RequestCodec() {}

    static void write(Encoder out, V3Request<?> request) throws IOException {
        switch (request) {
            case V3Request.Range range -> {
                out.tag(RANGE);
                write(out, range);
            }
            case V3Request.Put(var key, var value, long lease, var options) -> {
                out.tag(PUT);
                out.bytes(key);
                out.bytes(value);
                out.signed(lease);
                write(out, options);
            }
            case V3Request.DeleteRange(var keys, var options) -> {
                out.tag(DELETE_RANGE);
                write(out, keys);
                write(out, options);
            }
            case V3Request.Txn(var compare, var success, var failure) -> {
                out.tag(TXN);
                out.number(compare.size());
                for (Compare each : compare) {
                    write(out, each);
                }
                write(out, success);
                write(out, failure);
            }
            case V3Request.Compact(long revision) -> {
                out.tag(COMPACT);
                out.signed(revision);
            }
            case V3Request.LeaseGrant(long id, long ttlSeconds) -> {
                out.tag(LEASE_GRANT);
                out.signed(id);
                out.signed(ttlSeconds);
            }
            case V3Request.LeaseRevoke(long id) -> {
                out.tag(LEASE_REVOKE);
                out.signed(id);
            }
            case V3Request.Arm(Alarm(long member, var kind)) -> {
                out.tag(ARM);
                out.number(member);
                out.constant(kind);
            }
            case V3Request.Disarm(long member, var kind) -> {
                out.tag(DISARM);
                out.number(member);
                out.constant(kind);
            }
            case V3Request.SetQuota(long member, long bytes) -> {
                out.tag(SET_QUOTA);
                out.number(member);
                out.number(bytes);
            }
            case V3Request.LeaseRestart() -> out.tag(LEASE_RESTART);
            case V3Request.LeaseExpire(var runs) -> {
                out.tag(LEASE_EXPIRE);
                out.number(runs.size());
                for (V3Leases.Run run : runs) {
                    out.signed(run.lease());
                    out.number(run.startSequence());
                }
            }
            case V3Request.LeaseCheckpoint(var checkpoints) -> {
                out.tag(LEASE_CHECKPOINT);
                writeCheckpoints(out, checkpoints);
            }
        }
    }

    static V3Request<?> read(Decoder in) throws IOException {
        int tag = in.tag();
        return switch (tag) {
            case RANGE -> readRange(in);
            case PUT -> new V3Request.Put(in.byteString(), in.byteString(), in.signed(), readOptions(in));
            case DELETE_RANGE -> new V3Request.DeleteRange(readKeys(in), readOptions(in));
            case TXN -> new V3Request.Txn(readCompares(in), readOps(in), readOps(in));
            case COMPACT -> new V3Request.Compact(in.signed());
            case LEASE_GRANT -> new V3Request.LeaseGrant(in.signed(), in.signed());
            case LEASE_REVOKE -> new V3Request.LeaseRevoke(in.signed());
            case ARM -> new V3Request.Arm(new Alarm(in.number(), in.constant(Alarm.Kind.class)));
            case DISARM -> new V3Request.Disarm(in.number(), in.constant(Alarm.Kind.class));
            case SET_QUOTA -> new V3Request.SetQuota(in.number(), in.number());
            case LEASE_RESTART -> new V3Request.LeaseRestart();
            case LEASE_EXPIRE -> new V3Request.LeaseExpire(readRuns(in));
            case LEASE_CHECKPOINT -> new V3Request.LeaseCheckpoint(readCheckpoints(in));
            default -> throw new CorruptDataException("unknown v3 request: " + tag);
        };
    }

    private static void writeCheckpoints(Encoder out, List<V3Leases.Checkpoint> checkpoints) throws IOException {
        out.number(checkpoints.size());
        for (V3Leases.Checkpoint checkpoint : checkpoints) {
            out.signed(checkpoint.run().lease());
            out.number(checkpoint.run().startSequence());
            out.number(checkpoint.remainingSeconds());
        }
    }

    private static List<V3Leases.Checkpoint> readCheckpoints(Decoder in) throws IOException {
        int count = in.count();
        List<V3Leases.Checkpoint> checkpoints = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            checkpoints.add(new V3Leases.Checkpoint(new V3Leases.Run(in.signed(), in.number()), in.number()));
        }
        return checkpoints;
    }

    private static List<V3Leases.Run> readRuns(Decoder in) throws IOException {
        int count = in.count();
        List<V3Leases.Run> runs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            runs.add(new V3Leases.Run(in.signed(), in.number()));
        }
        return runs;
    }

    private static void write(Encoder out, List<V3Request.Op<?>> ops) throws IOException {
        out.number(ops.size());
        for (V3Request.Op<?> op : ops) {
            write(out, op);
        }
    }

    private static List<V3Request.Op<?>> readOps(Decoder in) throws IOException {
        int count = in.count();
        List<V3Request.Op<?>> ops = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (!(read(in) instanceof V3Request.Op<?> op)) {
                throw new CorruptDataException("invalid operation in a transaction");
            }
            ops.add(op);
        }
        return ops;
    }

    private static void write(Encoder out, V3Request.Range range) throws IOException {
        write(out, range.keys());
        out.signed(range.revision());
        out.signed(range.limit());
        out.constant(range.sort().target());
        out.constant(range.sort().order());
        out.signed(range.filter().minModRevision());
        out.signed(range.filter().maxModRevision());
        out.signed(range.filter().minCreateRevision());
        out.signed(range.filter().maxCreateRevision());
        write(out, range.options());
    }

    private static V3Request.Range readRange(Decoder in) throws IOException {
        return new V3Request.Range(
                readKeys(in),
                in.signed(),
                in.signed(),
                new Sort(in.constant(Sort.Target.class), in.constant(Sort.Order.class)),
                new RevisionFilter(in.signed(), in.signed(), in.signed(), in.signed()),
                readOptions(in));
    }

    static void write(Encoder out, KeyRange keys) throws IOException {
        out.bytes(keys.key());
        out.bytes(keys.rangeEnd());
    }

    static KeyRange readKeys(Decoder in) throws IOException {
        return new KeyRange(in.byteString(), in.byteString());
    }

    /** Writes the options in declaration order, so that the encoding is deterministic. */
    private static void write(Encoder out, Set<Option> options) throws IOException {
        out.number(options.size());
        for (Option option : Option.values()) {
            if (options.contains(option)) {
                out.constant(option);
            }
        }
    }

    private static Set<Option> readOptions(Decoder in) throws IOException {
        Set<Option> options = EnumSet.noneOf(Option.class);
        int count = in.count();
        for (int i = 0; i < count; i++) {
            options.add(in.constant(Option.class));
        }
        return options;
    }

    private static void write(Encoder out, Compare compare) throws IOException {
        write(out, compare.keys());
        out.constant(compare.result());
        switch (compare.target()) {
            case Compare.Version(long version) -> write(out, VERSION, version);
            case Compare.Create(long createRevision) -> write(out, CREATE, createRevision);
            case Compare.Mod(long modRevision) -> write(out, MOD, modRevision);
            case Compare.Lease(long lease) -> write(out, LEASE, lease);
            case Compare.Value(var value) -> {
                out.tag(VALUE);
                out.bytes(value);
            }
            case Compare.Unknown() -> out.tag(UNKNOWN);
        }
    }

    private static void write(Encoder out, int tag, long number) throws IOException {
        out.tag(tag);
        out.signed(number);
    }

    private static List<Compare> readCompares(Decoder in) throws IOException {
        int count = in.count();
        List<Compare> compares = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            compares.add(new Compare(readKeys(in), in.constant(Compare.Result.class), readTarget(in)));
        }
        return compares;
    }

    private static Compare.Target readTarget(Decoder in) throws IOException {
        int tag = in.tag();
        return switch (tag) {
            case VERSION -> new Compare.Version(in.signed());
            case CREATE -> new Compare.Create(in.signed());
            case MOD -> new Compare.Mod(in.signed());
            case VALUE -> new Compare.Value(in.byteString());
            case LEASE -> new Compare.Lease(in.signed());
            case UNKNOWN -> new Compare.Unknown();
            default -> throw new CorruptDataException("unknown compare target: " + tag);
        };
    }
}
