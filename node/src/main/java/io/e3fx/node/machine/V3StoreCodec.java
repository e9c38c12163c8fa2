package io.e3fx.node.machine;

import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.node.v3.SpaceQuota;
import io.e3fx.node.v3.V3Lease;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Store;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Encodes the v3 store for snapshots: alarms, quotas, leases, all key versions and the change log. Each change is
 * encoded as an index into the list of versions. Derived data is omitted, so equal stores have identical encodings.
 */
final class V3StoreCodec {
    private V3StoreCodec() {}

    static void write(Encoder out, V3Store store, DataFormat format) throws IOException {
        write(out, store.spaceQuota());
        write(out, store.leases(), format);
        Keyspace keyspace = store.keyspace();
        out.number(keyspace.revision());
        out.signed(keyspace.compactedRevision());
        out.number(keyspace.sweptChanges());
        out.number(keyspace.versions().size());
        ByteString lastKey = ByteString.EMPTY;
        for (KeyValue version : keyspace.versions()) {
            boolean isSameKey = version.key().equals(lastKey);
            out.flag(isSameKey);
            if (!isSameKey) {
                out.bytes(version.key());
            }
            write(out, version);
            lastKey = version.key();
        }
        out.number(keyspace.log().size());
        for (KeyValue change : keyspace.log()) {
            out.number(keyspace.position(change));
        }
    }

    static V3Store read(Decoder in, DataFormat format) throws IOException {
        SpaceQuota spaceQuota = readSpaceQuota(in);
        V3Leases leases = readLeases(in, format);
        long revision = in.number();
        long compactedRevision = in.signed();
        int sweptChanges = in.count();
        List<KeyValue> versions = readVersions(in);
        List<KeyValue> log = new ArrayList<>();
        int changes = in.count();
        for (int i = 0; i < changes; i++) {
            int position = in.count();
            if (position >= versions.size()) {
                throw new CorruptDataException("a change refers to a missing version: " + position);
            }
            log.add(versions.get(position));
        }
        return V3Store.restored(
                Keyspace.restored(versions, log, revision, compactedRevision, sweptChanges), leases, spaceQuota);
    }

    private static void write(Encoder out, SpaceQuota spaceQuota) throws IOException {
        out.number(spaceQuota.alarms().size());
        for (Alarm alarm : spaceQuota.alarms()) {
            out.number(alarm.member());
            out.constant(alarm.kind());
        }
        out.number(spaceQuota.quotas().size());
        for (Map.Entry<Long, Long> quota : spaceQuota.quotas().entrySet()) {
            out.number(quota.getKey());
            out.number(quota.getValue());
        }
    }

    private static SpaceQuota readSpaceQuota(Decoder in) throws IOException {
        SpaceQuota spaceQuota = SpaceQuota.FREE;
        int alarms = in.count();
        for (int i = 0; i < alarms; i++) {
            spaceQuota = spaceQuota.armed(new Alarm(in.number(), in.constant(Alarm.Kind.class)));
        }
        int quotas = in.count();
        for (int i = 0; i < quotas; i++) {
            spaceQuota = spaceQuota.withQuota(in.number(), in.number());
        }
        return spaceQuota;
    }

    private static void write(Encoder out, V3Leases leases, DataFormat format) throws IOException {
        out.number(leases.lastSequence());
        out.number(leases.restartSequence());
        out.number(leases.byId().size());
        for (V3Lease lease : leases.byId().values()) {
            out.signed(lease.id());
            out.signed(lease.ttlSeconds());
            out.number(lease.grantSequence());
            if (hasCheckpoints(format)) {
                out.number(lease.checkpointSeconds());
            }
        }
    }

    private static boolean hasCheckpoints(DataFormat format) {
        return format.compareTo(DataFormat.THREE) >= 0;
    }

    private static V3Leases readLeases(Decoder in, DataFormat format) throws IOException {
        long lastSequence = in.number();
        long restartSequence = in.number();
        TreePMap<Long, V3Lease> byId = TreePMap.empty();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            long id = in.signed();
            long ttlSeconds = in.signed();
            long grant = in.number();
            long checkpointSeconds = hasCheckpoints(format) ? in.number() : 0;
            byId = byId.plus(id, new V3Lease(id, ttlSeconds, grant, checkpointSeconds, TreePSet.empty()));
        }
        return new V3Leases(byId, lastSequence, restartSequence);
    }

    private static List<KeyValue> readVersions(Decoder in) throws IOException {
        List<KeyValue> versions = new ArrayList<>();
        int count = in.count();
        ByteString key = ByteString.EMPTY;
        for (int i = 0; i < count; i++) {
            // A set flag means that this version has the same key as the previous one. Reuse that key object, as the
            // store did before it was encoded.
            key = in.flag() ? key : in.byteString();
            versions.add(readVersion(in, key));
        }
        return versions;
    }

    private static void write(Encoder out, KeyValue version) throws IOException {
        out.number(version.modRevision());
        out.number(version.version());
        if (!version.isDeletion()) {
            out.number(version.createRevision());
            out.signed(version.lease());
            out.bytes(version.value());
        }
    }

    private static KeyValue readVersion(Decoder in, ByteString key) throws IOException {
        long modRevision = in.number();
        long version = in.number();
        if (version == 0) {
            return KeyValue.deletion(key, modRevision);
        }
        long createRevision = in.number();
        long lease = in.signed();
        return new KeyValue(key, in.byteString(), createRevision, modRevision, version, lease);
    }
}
