package io.e3fx.client.v3.rpc;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.RequestBudget.Priority;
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
 * The keys that the user's roles give access to. The cluster rejects a whole request if it covers any unreadable key.
 * So the readable ranges are cached here, and requests are narrowed to them. Thread-safe.
 */
public final class ReadableKeys {

    private static final List<ByteRange> ALL = List.of(ByteRange.ALL);

    private volatile Optional<List<ByteRange>> readable = Optional.empty();

    /**
     * The ranges that the last {@link #refresh} read, with which the next refresh compares its result. They are kept
     * apart from the {@link #readable} cache, which a new login also replaces.
     */
    private volatile Optional<List<ByteRange>> refreshed = Optional.empty();

    /**
     * Returns the sorted, disjoint ranges that the user may read. If the connection has no user, returns the whole
     * keyspace, and the cluster rejects any read that is not allowed.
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

    /** Clears the cached ranges. Call this when users or roles may have changed. */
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
        // The user root always has the root role. Skip the check, which etcd counts as a call with an error.
        boolean isUnrestricted = user.isEmpty() || user.get().equals("root");
        return isUnrestricted || mayReadAll(calls) ? ALL : ofUser(user.get(), Permission.Type.READ, calls.viaVoter());
    }

    /** Asks the cluster which key ranges the user may write. The result is not cached. */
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
     * Checks whether the user may read all keys, without reading any. It requests all keys at a future revision. etcd
     * checks permissions first, so the error shows whether access is denied.
     *
     * <p>Looking up the user's roles instead would write to the Raft log, and would not show whether auth is disabled.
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
            // With certificate authentication, the lookup fails if no user has the certificate's common name. In that
            // case, do not narrow any request, and let the cluster enforce the permissions.
            if (calls.credentials().isEmpty()) {
                return ALL;
            }
            throw e;
        }
        if (roles.contains("root")) {
            return ALL;
        }
        // Do not wait for the budget: the caller may hold a permit for the request that needs these ranges.
        V3Calls immediate = calls.withPriority(Priority.IMMEDIATE);
        List<List<Permission>> permissions = InFlight.map(
                calls.scheduler(),
                roles,
                role -> immediate
                        .call(
                                V3Method.ROLE,
                                AuthRoleGetRequest.newBuilder().setRole(role).build())
                        .value()
                        .getPermList());
        return merged(permissions.stream()
                .flatMap(List::stream)
                .filter(permission ->
                        permission.getPermType() == type || permission.getPermType() == Permission.Type.READWRITE)
                .map(permission -> ByteRange.of(permission.getKey(), permission.getRangeEnd()))
                .toList());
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
