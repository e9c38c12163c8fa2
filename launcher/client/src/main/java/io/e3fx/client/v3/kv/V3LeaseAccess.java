package io.e3fx.client.v3.kv;

import com.google.protobuf.ByteString;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.lease.LeaseAccess;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.v3.range.KeyExpirations;
import io.e3fx.client.v3.range.RangeScan;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.LeaseStatus;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A client of the Lease service. Thread-safe. */
public final class V3LeaseAccess implements LeaseAccess {

    private final V3Calls calls;

    public V3LeaseAccess(V3Calls calls) {
        this.calls = calls;
    }

    @Override
    public LeaseAccess withPriority(Priority priority) {
        return new V3LeaseAccess(calls.withPriority(priority));
    }

    @Override
    public Map<Long, LeaseTime> times(List<Long> ids) throws EtcdException, InterruptedException {
        V3Calls bulk = calls.inBulk();
        List<Optional<LeaseTime>> read = InFlight.map(calls.scheduler(), ids, id -> time(bulk, id));
        Map<Long, LeaseTime> times = new HashMap<>();
        for (int i = 0; i < ids.size(); i++) {
            long id = ids.get(i);
            read.get(i).ifPresent(time -> times.put(id, time));
        }
        return times;
    }

    private static Optional<LeaseTime> time(V3Calls calls, long id) throws EtcdException, InterruptedException {
        Instant sentAt = calls.scheduler().instant();
        LeaseTimeToLiveResponse response;
        try {
            response = calls.call(
                            V3Method.TIME_TO_LIVE,
                            LeaseTimeToLiveRequest.newBuilder().setID(id).build())
                    .value();
        } catch (RejectedException rejected) {
            if (rejected.is(Reason.PERMISSION_DENIED)) {
                return Optional.empty();
            }
            throw rejected;
        }
        if (response.getGrantedTTL() == 0) {
            return Optional.empty();
        }
        return Optional.of(new LeaseTime(
                Duration.ofSeconds(response.getGrantedTTL()),
                Duration.ofSeconds(Math.max(0, response.getTTL())),
                sentAt,
                calls.scheduler().instant(),
                response.getHeader().getRaftTerm()));
    }

    @Override
    public void scanKeys(Bytes prefix, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException {
        var _ = new RangeScan(calls, Retries.brief(calls.scheduler())).read(Scan.keysOnly(prefix, Bytes.EMPTY), sink);
    }

    @Override
    public List<Long> ids() throws EtcdException, InterruptedException {
        return calls.call(V3Method.LEASES, LeaseLeasesRequest.getDefaultInstance()).value().getLeasesList().stream()
                .map(LeaseStatus::getID)
                .sorted(Long::compareUnsigned)
                .toList();
    }

    @Override
    public Optional<Lease> read(long id) throws EtcdException, InterruptedException {
        LeaseTimeToLiveResponse response = calls.call(
                        V3Method.TIME_TO_LIVE,
                        LeaseTimeToLiveRequest.newBuilder()
                                .setID(id)
                                .setKeys(true)
                                .build())
                .value();
        if (response.getGrantedTTL() == 0) {
            return Optional.empty();
        }
        return Optional.of(new Lease(
                id,
                Duration.ofSeconds(response.getGrantedTTL()),
                response.getKeysCount(),
                response.getKeysList().stream()
                        .sorted(ByteString.unsignedLexicographicalComparator())
                        .limit(Lease.MAX_KEYS)
                        .map(Pairs::key)
                        .toList()));
    }

    @Override
    public long grant(Duration time) throws EtcdException, InterruptedException {
        return KeyExpirations.grant(calls, time.toSeconds());
    }

    @Override
    public void keepAlive(long id) throws EtcdException, InterruptedException {
        LeaseKeeper.keepUntilGone(calls, id);
    }

    @Override
    public Duration renew(long id) throws EtcdException, InterruptedException {
        return Duration.ofSeconds(renew(calls, V3Method.KEEP_ALIVE, id).getTTL());
    }

    /** Renews a lease with a call that ends normally, because etcd counts a cancelled keep-alive stream as failed. */
    static LeaseKeepAliveResponse renew(V3Calls calls, V3Method<LeaseKeepAliveResponse> method, long id)
            throws EtcdException, InterruptedException {
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(id).build();
        try {
            return calls.call(method, request).value();
        } catch (RejectedException rejected) {
            if (!rejected.is(FailureCause.CONTEXT_CANCELLED)) {
                throw rejected;
            }
            // etcd grpc-proxy responds only while the request stream is open.
            V3Calls.Opened<LeaseKeepAliveResponse> opened = calls.open(method, List.of(request));
            opened.response().close();
            return opened.first().value();
        }
    }

    @Override
    public long revoke(long id) throws EtcdException, InterruptedException {
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        try {
            return calls.call(V3Method.REVOKE, request).value().getHeader().getRevision();
        } catch (RejectedException rejected) {
            if (!rejected.is(FailureCause.LEASE_NOT_FOUND)) {
                throw rejected;
            }
            return 0;
        }
    }
}
