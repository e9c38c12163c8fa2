package io.e3fx.client.v3.rpc;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.messages.AuthRoleGetRequest;
import io.e3fx.messages.AuthRoleListRequest;
import io.e3fx.messages.AuthUserGetRequest;
import io.e3fx.messages.Permission;
import io.e3fx.messages.RangeRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The keys that the user's roles give access to. The readable ranges are cached to restrict range requests, because the
 * cluster rejects a whole request if it covers any unreadable key. Thread-safe.
 */
public final class ReadableKeys {

    private static final List<ByteRange> ALL = List.of(ByteRange.ALL);

    private volatile Optional<List<ByteRange>> readable = Optional.empty();

    /**
     * The ranges that the last {@link #refresh} read, kept so that the next refresh can detect a change.
     * {@link #readable} cannot serve this purpose, because a new login replaces it.
     */
    private volatile Optional<List<ByteRange>> refreshed = Optional.empty();

    /**
     * Returns the sorted, disjoint ranges that the user may read. Without a user, assumes all keys and leaves
     * enforcement to the cluster.
     */
    List<ByteRange> readable(V3Calls calls) throws EtcdException, InterruptedException {
        Optional<List<ByteRange>> known = readable;
        if (known.isEmpty()) {
            List<ByteRange> ranges = read(calls);
            readable = Optional.of(ranges);
            return ranges;
        }
        return known.get();
    }

    /** Forgets the ranges, because users or roles were changed. */
    void forget() {
        readable = Optional.empty();
    }

    /** Reads the ranges again and returns whether they have changed since the last refresh. */
    boolean refresh(V3Calls calls) throws EtcdException, InterruptedException {
        Optional<List<ByteRange>> before = refreshed;
        Optional<List<ByteRange>> now = Optional.of(read(calls));
        readable = now;
        refreshed = now;
        return before.isPresent() && !before.equals(now);
    }

    private static List<ByteRange> read(V3Calls calls) throws EtcdException, InterruptedException {
        Optional<String> user = calls.userName();
        return user.isEmpty() || mayReadAll(calls) ? ALL : ofUser(user.get(), Permission.Type.READ, calls);
    }

    /** Reads the keys that the user may write; nothing is cached. */
    public static WritableKeys writable(V3Calls calls) throws EtcdException, InterruptedException {
        Optional<String> user = calls.userName();
        return user.isEmpty() || isUnrestricted(calls)
                ? WritableKeys.ALL
                : new Writable(ofUser(user.get(), Permission.Type.WRITE, calls));
    }

    private record Writable(List<ByteRange> ranges) implements WritableKeys {
        @Override
        public boolean contains(Key key) {
            return ranges.stream().anyMatch(range -> range.contains(Pairs.bytes(key.bytes())));
        }

        @Override
        public boolean containsAnyWithPrefix(Bytes prefix) {
            ByteRange below = ByteRange.withPrefix(Pairs.bytes(prefix));
            return ranges.stream().anyMatch(range -> range.intersection(below).isPresent());
        }
    }

    /** Checks for unrestricted access by listing the roles, which succeeds only for root or while auth is disabled. */
    private static boolean isUnrestricted(V3Calls calls) throws EtcdException, InterruptedException {
        try {
            var _ = calls.call(V3Method.ROLES, AuthRoleListRequest.getDefaultInstance());
            return true;
        } catch (RejectedException e) {
            return !e.is(Reason.PERMISSION_DENIED);
        }
    }

    /**
     * Checks whether the user may read all keys, by requesting them at a future revision. etcd checks the permission
     * before the revision, so no keys are read. Reading the user or a role instead would write to the Raft log, and
     * would not show whether auth is disabled.
     */
    private static boolean mayReadAll(V3Calls calls) throws EtcdException, InterruptedException {
        RangeRequest probe = RangeRequest.newBuilder()
                .setKey(ByteRange.ALL.key())
                .setRangeEnd(ByteRange.ALL.rangeEnd())
                .setRevision(Long.MAX_VALUE)
                .setSerializable(true)
                .setLimit(1)
                .build();
        try {
            var _ = calls.call(V3Method.RANGE, probe);
            return true;
        } catch (RejectedException e) {
            return !e.is(Reason.PERMISSION_DENIED);
        }
    }

    private static List<ByteRange> ofUser(String name, Permission.Type type, V3Calls calls)
            throws EtcdException, InterruptedException {
        List<String> roles;
        try {
            roles = calls.call(
                            V3Method.USER,
                            AuthUserGetRequest.newBuilder().setName(name).build())
                    .value()
                    .getRolesList();
        } catch (RejectedException e) {
            // With certificate authentication, the common name may match no user. Assume access to all keys, and leave
            // it to the cluster to reject each request.
            if (calls.credentials().isEmpty()) {
                return ALL;
            }
            throw e;
        }
        if (roles.contains("root")) {
            return ALL;
        }
        List<ByteRange> ranges = new ArrayList<>();
        for (String role : roles) {
            calls
                    .call(
                            V3Method.ROLE,
                            AuthRoleGetRequest.newBuilder().setRole(role).build())
                    .value()
                    .getPermList()
                    .stream()
                    .filter(permission ->
                            permission.getPermType() == type || permission.getPermType() == Permission.Type.READWRITE)
                    .map(permission -> ByteRange.of(permission.getKey(), permission.getRangeEnd()))
                    .forEach(ranges::add);
        }
        return merged(ranges);
    }

    /** Merges overlapping ranges, so that no key is read twice. */
    private static List<ByteRange> merged(List<ByteRange> ranges) {
        List<ByteRange> merged = new ArrayList<>();
        for (ByteRange next : ranges.stream()
                .sorted(Comparator.comparing(ByteRange::from, ByteRange.ORDER))
                .toList()) {
            Optional<ByteRange> last = merged.isEmpty() ? Optional.empty() : Optional.of(merged.getLast());
            if (last.isPresent() && last.get().touches(next)) {
                merged.set(merged.size() - 1, last.get().union(next));
            } else {
                merged.add(next);
            }
        }
        return merged;
    }
}
