package io.e3fx.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.Permission;
import io.e3fx.snapshot.BoltWriter.Pair;
import io.e3fx.snapshot.BoltWriter.Row;
import io.e3fx.snapshot.SnapshotInfo.Auth;
import io.e3fx.snapshot.SnapshotInfo.Lease;
import io.e3fx.snapshot.SnapshotInfo.Role;
import io.e3fx.snapshot.SnapshotInfo.User;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** etcd's schema: what the keys and values of its buckets mean. Numbers in them are big-endian. */
final class Buckets {
    static final String KEY = "key";
    static final String META = "meta";
    static final String LEASE = "lease";
    static final String AUTH = "auth";
    static final String USERS = "authUsers";
    static final String ROLES = "authRoles";
    private static final String CLUSTER = "cluster";

    /** The buckets that make up a {@link SnapshotInfo}. */
    static final List<String> INFO_BUCKETS = List.of(META, LEASE, AUTH, USERS, ROLES, CLUSTER);

    /**
     * The length of a revision key: the main revision, an underscore and the sub revision. The key of a deletion has an
     * extra {@code t} at the end.
     */
    private static final int REVISION_BYTES = 17;

    private static final Comparator<ByteString> UNSIGNED = ByteString.unsignedLexicographicalComparator();

    private Buckets() {}

    static long revision(byte[] key) throws SnapshotException {
        boolean isValid = (key.length == REVISION_BYTES || key.length == REVISION_BYTES + 1)
                && key[0] >= 0
                && key[Long.BYTES] == '_';
        if (!isValid) {
            throw SnapshotException.corrupt("a revision is malformed");
        }
        return ByteBuffer.wrap(key).getLong();
    }

    /**
     * Decodes a row of the key bucket. Returns empty for the placeholder row that {@code etcdutl snapshot restore
     * --bump-revision} writes.
     */
    static Optional<Change> change(byte[] key, ByteBuffer value) throws IOException {
        long revision = revision(key);
        if (!value.hasRemaining()) {
            return Optional.empty();
        }
        KeyValue kv;
        try {
            kv = KeyValue.parseFrom(value);
        } catch (InvalidProtocolBufferException _) {
            throw SnapshotException.corrupt("the row of revision " + revision + " is malformed");
        }
        boolean isDeletion = key.length > REVISION_BYTES;
        if (kv.getKey().isEmpty() || (!isDeletion && (kv.getModRevision() != revision || kv.getVersion() < 1))) {
            throw SnapshotException.corrupt("the row of revision " + revision + " is inconsistent");
        }
        return Optional.of(new Change(
                isDeletion
                        ? KeyValue.newBuilder()
                                .setKey(kv.getKey())
                                .setModRevision(revision)
                                .build()
                        : kv,
                ByteBuffer.wrap(key).getLong(Long.BYTES + 1),
                isDeletion));
    }

    /**
     * Decodes the snapshot's metadata, leases, users and roles.
     *
     * @param rows the key-value pairs of each bucket in {@link #INFO_BUCKETS}, by bucket name
     */
    static SnapshotInfo info(Map<String, List<Pair>> rows, long lastRowRevision) throws SnapshotException {
        List<Pair> meta = rows.getOrDefault(META, List.of());
        List<Pair> auth = rows.getOrDefault(AUTH, List.of());
        // A scheduled compaction counts even if it is unfinished: etcd completes it on startup.
        long compacted = Math.max(0, Math.max(number(meta, "scheduledCompactRev"), number(meta, "finishedCompactRev")));
        return new SnapshotInfo(
                Math.max(1, Math.max(lastRowRevision, compacted)),
                compacted,
                decode(rows, LEASE, fields -> new Lease(varint(fields, 1), varint(fields, 2), varint(fields, 3))),
                new Auth(
                        Arrays.equals(value(auth, "authEnabled"), new byte[] {1}),
                        number(auth, "authRevision"),
                        decode(rows, USERS, Buckets::user),
                        decode(rows, ROLES, Buckets::role)),
                number(meta, "consistent_index"),
                number(meta, "term"),
                new String(value(rows.getOrDefault(CLUSTER, List.of()), "clusterVersion"), UTF_8));
    }

    /** Returns the revision below which compaction has removed every row that it can. */
    static long finishedCompaction(List<Pair> meta) {
        return number(meta, "finishedCompactRev");
    }

    /** Whether a key can belong to the bucket. A lost write can leave a page of any other bucket in its place. */
    static boolean mayHold(String bucket, byte[] key) {
        boolean isRevision = (key.length == REVISION_BYTES || key.length == REVISION_BYTES + 1)
                && key[0] == 0
                && key[Long.BYTES] == '_';
        return bucket.equals(LEASE) ? key.length == Long.BYTES : isRevision == bucket.equals(KEY);
    }

    private interface Decoder<T> {
        T decode(UnknownFieldSet fields) throws InvalidProtocolBufferException;
    }

    private static <T> List<T> decode(Map<String, List<Pair>> rows, String bucket, Decoder<T> decoder)
            throws SnapshotException {
        List<T> decoded = new ArrayList<>();
        try {
            for (Pair row : rows.getOrDefault(bucket, List.of())) {
                decoded.add(decoder.decode(UnknownFieldSet.parseFrom(row.value())));
            }
        } catch (InvalidProtocolBufferException _) {
            throw SnapshotException.corrupt("a row of the bucket \"" + bucket + "\" is malformed");
        }
        return decoded;
    }

    private static User user(UnknownFieldSet fields) throws InvalidProtocolBufferException {
        return new User(
                bytes(fields, 1).toStringUtf8(),
                bytes(fields, 2),
                fields.getField(3).getLengthDelimitedList().stream()
                        .map(ByteString::toStringUtf8)
                        .toList(),
                varint(UnknownFieldSet.parseFrom(bytes(fields, 4)), 1) != 0);
    }

    private static Role role(UnknownFieldSet fields) throws InvalidProtocolBufferException {
        List<Permission> permissions = new ArrayList<>();
        for (ByteString permission : fields.getField(2).getLengthDelimitedList()) {
            permissions.add(Permission.parseFrom(permission));
        }
        return new Role(bytes(fields, 1).toStringUtf8(), permissions);
    }

    static long varint(UnknownFieldSet fields, int number) {
        List<Long> values = fields.getField(number).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    static ByteString bytes(UnknownFieldSet fields, int number) {
        List<ByteString> values = fields.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    private static byte[] value(List<Pair> rows, String name) {
        byte[] key = name.getBytes(UTF_8);
        return rows.stream()
                .filter(row -> Arrays.equals(row.key(), key))
                .map(Pair::value)
                .findAny()
                .orElse(new byte[0]);
    }

    private static long number(List<Pair> rows, String name) {
        byte[] value = value(rows, name);
        return value.length < Long.BYTES ? 0 : ByteBuffer.wrap(value).getLong();
    }

    /**
     * Encodes all ten buckets. The member and alarm buckets stay empty, because a restore starts a new cluster, and an
     * old NOSPACE alarm would block its writes.
     */
    static SortedMap<String, Iterable<? extends Row>> encode(SnapshotInfo info, Iterable<Change> changes) {
        SortedMap<String, Iterable<? extends Row>> buckets = new TreeMap<>();
        Stream.of("alarm", "members", "members_removed", CLUSTER).forEach(name -> buckets.put(name, List.of()));
        buckets.put(KEY, () -> rows(changes.iterator()));
        // Omit the storage version. If it is missing and a term is present, etcd 3.6 treats the file as written by etcd
        // 3.5.
        List<Pair> meta = new ArrayList<>(List.of(
                pair("consistent_index", bigEndian(info.raftIndex())), pair("term", bigEndian(info.raftTerm()))));
        if (info.compactedRevision() > 0) {
            meta.add(pair("scheduledCompactRev", revisionKey(info.compactedRevision(), 0, false)));
            meta.add(pair("finishedCompactRev", revisionKey(info.compactedRevision(), 0, false)));
        }
        buckets.put(META, sorted(meta.stream()));
        Auth auth = info.auth();
        buckets.put(
                AUTH,
                List.of(
                        pair("authEnabled", new byte[] {(byte) (auth.isEnabled() ? 1 : 0)}),
                        pair("authRevision", bigEndian(auth.revision()))));
        buckets.put(LEASE, sorted(info.leases().stream().map(Buckets::row)));
        buckets.put(USERS, sorted(auth.users().stream().map(Buckets::row)));
        buckets.put(ROLES, sorted(auth.roles().stream().map(Buckets::row)));
        return buckets;
    }

    private static Iterator<Row> rows(Iterator<Change> changes) {
        return new Iterator<>() {
            private byte[] previous = {};

            @Override
            public boolean hasNext() {
                return changes.hasNext();
            }

            @Override
            public Row next() {
                Change change = changes.next();
                byte[] key = revisionKey(change.revision(), change.subRevision(), change.isDeletion());
                if (Arrays.compareUnsigned(previous, key) >= 0) {
                    throw new IllegalArgumentException("changes are out of order at revision " + change.revision());
                }
                previous = key;
                KeyValue kv = change.isDeletion()
                        ? KeyValue.newBuilder().setKey(change.kv().getKey()).build()
                        : change.kv();
                return new KeyRow(key, kv);
            }
        };
    }

    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record KeyRow(byte[] key, KeyValue kv) implements Row {
        @Override
        public int valueBytes() {
            return kv.getSerializedSize();
        }

        @Override
        public void writeValue(byte[] page, int offset) {
            try {
                kv.writeTo(CodedOutputStream.newInstance(page, offset, valueBytes()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static Pair row(Lease lease) {
        var fields = UnknownFieldSet.newBuilder()
                .mergeField(1, field(lease.id()))
                .mergeField(2, field(lease.grantedSeconds()));
        if (lease.remainingSeconds() > 0) {
            fields.mergeField(3, field(lease.remainingSeconds()));
        }
        return new Pair(bigEndian(lease.id()), fields.build().toByteArray());
    }

    /**
     * Encodes a user. The user's roles are sorted, because etcd finds them by binary search. A role's permissions are
     * sorted for the same reason.
     */
    private static Pair row(User user) {
        var options = UnknownFieldSet.newBuilder().mergeField(1, field(user.noPassword() ? 1 : 0));
        var fields = UnknownFieldSet.newBuilder()
                .mergeField(1, field(Stream.of(ByteString.copyFromUtf8(user.name()))))
                .mergeField(2, field(Stream.of(user.passwordHash())))
                .mergeField(
                        3,
                        field(user.roles().stream()
                                .map(ByteString::copyFromUtf8)
                                .sorted(UNSIGNED)))
                .mergeField(4, field(Stream.of(options.build().toByteString())));
        return pair(user.name(), fields.build().toByteArray());
    }

    private static Pair row(Role role) {
        Stream<Permission> sorted =
                role.permissions().stream().sorted(Comparator.comparing(Permission::getKey, UNSIGNED));
        var fields = UnknownFieldSet.newBuilder()
                .mergeField(1, field(Stream.of(ByteString.copyFromUtf8(role.name()))))
                .mergeField(2, field(sorted.map(Permission::toByteString)));
        return pair(role.name(), fields.build().toByteArray());
    }

    private static Field field(long value) {
        return Field.newBuilder().addVarint(value).build();
    }

    private static Field field(Stream<ByteString> values) {
        Field.Builder field = Field.newBuilder();
        values.forEachOrdered(field::addLengthDelimited);
        return field.build();
    }

    private static List<Pair> sorted(Stream<Pair> pairs) {
        return pairs.sorted(Comparator.comparing(Pair::key, Arrays::compareUnsigned))
                .toList();
    }

    private static Pair pair(String key, byte[] value) {
        return new Pair(key.getBytes(UTF_8), value);
    }

    private static byte[] bigEndian(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static byte[] revisionKey(long main, long sub, boolean isDeletion) {
        ByteBuffer key = ByteBuffer.allocate(REVISION_BYTES + (isDeletion ? 1 : 0));
        key.putLong(main).put((byte) '_').putLong(sub);
        return (isDeletion ? key.put((byte) 't') : key).array();
    }
}
