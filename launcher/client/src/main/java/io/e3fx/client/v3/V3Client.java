package io.e3fx.client.v3;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdDefect;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.auth.AccountAccess;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.GuestRequests;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberChange;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Stored;
import io.e3fx.client.kv.WriteEvent;
import io.e3fx.client.lease.LeaseAccess;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.transport.Routing;
import io.e3fx.client.v3.kv.V3Keys;
import io.e3fx.client.v3.kv.V3LeaseAccess;
import io.e3fx.client.v3.range.PastChanges;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.SnapshotTransport;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.tree.V3Tree;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.MemberAddRequest;
import io.e3fx.messages.MemberListRequest;
import io.e3fx.messages.MemberListResponse;
import io.e3fx.messages.MemberPromoteRequest;
import io.e3fx.messages.MemberRemoveRequest;
import io.e3fx.messages.MemberUpdateRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.TxnRequest;
import io.e3fx.snapshot.SnapshotIndex;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * A client of etcd's v3 API, over gRPC. The {@code etcdIndex} of its replies is the v3 revision. A user with restricted
 * permissions sees only the readable keys.
 */
public final class V3Client implements ClusterClient, KeyHistory {

    /** The placeholder endpoint of snapshot clients.  */
    public static final Endpoint SNAPSHOT = SnapshotTransport.ENDPOINT;

    private final V3Calls calls;
    private final boolean ownsCalls;

    private final V3Tree tree;

    public V3Client(List<Endpoint> endpoints, ClientOptions options) {
        this(new V3Calls(endpoints, options), true);
    }

    /**
     * Creates a read-only client for a snapshot. It opens no connection, and its only endpoint is {@link #SNAPSHOT}.
     * Close the client before closing the snapshot's file.
     *
     * @param options the client options, which must have no credentials and no cluster identity
     */
    public V3Client(SnapshotIndex snapshot, ClientOptions options) {
        this(
                new V3Calls(
                        List.of(SNAPSHOT),
                        options,
                        new SnapshotTransport(snapshot, options.limits().maxReplyBytes())),
                true);
    }

    private V3Client(V3Calls calls, boolean ownsCalls) {
        this(calls, ownsCalls, new V3Tree(calls));
    }

    private V3Client(V3Calls calls, boolean ownsCalls, V3Tree tree) {
        this.calls = calls;
        this.ownsCalls = ownsCalls;
        this.tree = tree;
    }

    /**
     * Returns a read-only client that sees the keys as they were at a revision, without TTLs. Once the revision is
     * compacted, reads fail with {@link Reason#COMPACTED}. The returned client shares this client's connections and is
     * closed with it.
     */
    public V3Client at(long revision) {
        return new V3Client(calls.at(revision), false);
    }

    /**
     * Like {@link #at}, but the returned client uses serializable reads, which need no quorum. Use {@link #via} to
     * choose the member to read from.
     */
    public V3Client serializableAt(long revision) {
        return new V3Client(calls.serializableAt(revision), false);
    }

    /** Returns a client whose requests take at most a quarter of the member's time. It is closed with this client. */
    public V3Client inBackground() {
        return new V3Client(calls.withPriority(Priority.BACKGROUND), false);
    }

    /** Returns access to leases, valid until this client is closed. */
    public LeaseAccess leases() {
        return new V3LeaseAccess(calls);
    }

    /** Returns access to the raw gRPC methods, valid until this client is closed. */
    public V3Calls calls() {
        return calls;
    }

    /** Returns access to maintenance operations, valid until this client is closed. */
    public Maintenance maintenance() {
        return new V3Maintenance(calls);
    }

    @Override
    public List<Endpoint> endpoints() {
        return calls.rotation().endpoints();
    }

    @Override
    public void useEndpoints(List<Endpoint> endpoints) {
        calls.rotation().useEndpoints(endpoints);
    }

    @Override
    public V3Client via(Endpoint endpoint) {
        return new V3Client(calls.via(endpoint), false, tree);
    }

    @Override
    public Optional<String> guestClusterId(Endpoint address) throws EtcdException, InterruptedException {
        return calls.guestClusterId(address);
    }

    @Override
    public V3Client withOwnLogin(Endpoint endpoint) {
        return new V3Client(calls.withOwnLogin(endpoint), false);
    }

    @Override
    public Optional<Routing> routing(Endpoint address) throws EtcdException, InterruptedException {
        return Optional.of(calls.routing(address));
    }

    @Override
    public V3Tree keys() {
        return new V3Tree(calls);
    }

    @Override
    public Coverage readChanges(Key key, Optional<KeyRange> below, long maxRevisions, Consumer<? super WriteEvent> sink)
            throws EtcdException, InterruptedException {
        return readChanges(key, below, maxRevisions, /* wantsPrevious= */ true, sink);
    }

    @Override
    public KeyHistory withoutPreviousValues() {
        return (key, below, maxRevisions, sink) ->
                readChanges(key, below, maxRevisions, /* wantsPrevious= */ false, sink);
    }

    /**
     * Reads the changes of one revision, without previous values. The revision must exist. etcd scans all later
     * revisions too, but sends only the first batch of them.
     *
     * @param below a prefix range whose changes are also read; the prefix must start with {@code key}
     */
    public Coverage readRevision(Key key, KeyRange below, long revision, Consumer<? super WriteEvent> sink)
            throws EtcdException, InterruptedException {
        Reply<?> now = calls.call(V3Method.RANGE, calls.probeRequest());
        Consumer<WriteEvent> ofRevision = change -> {
            if (change.node().modRevision() == revision) {
                sink.accept(change);
            }
        };
        return new PastChanges(calls.via(now.endpoint()), key, revision, 1, /* wantsPrevious= */ false, ofRevision)
                .read(Optional.of(ByteRange.of(below)));
    }

    private Coverage readChanges(
            Key key,
            Optional<KeyRange> below,
            long maxRevisions,
            boolean wantsPrevious,
            Consumer<? super WriteEvent> sink)
            throws EtcdException, InterruptedException {
        Reply<?> now = calls.call(V3Method.RANGE, calls.probeRequest());
        // Read from the member that reported the current revision, because another one may lag.
        return new PastChanges(
                        calls.via(now.endpoint()), key, now.etcdIndex().orElse(0), maxRevisions, wantsPrevious, sink)
                .read(below.map(ByteRange::of));
    }

    @Override
    public Reply<Boolean> confirm() throws EtcdException, InterruptedException {
        return calls.call(V3Method.RANGE, calls.probeRequest()).map(_ -> true);
    }

    /**
     * Commits a Raft entry that changes no key and no revision. Requires etcd 3.3.
     *
     * <p>The request is a transaction that contains an empty nested transaction. etcd sends it through Raft, because
     * only transactions that consist of ranges count as reads. It names no key, so it needs no permission. It takes no
     * space, so it works during a NOSPACE alarm, except with {@link EtcdDefect#FULL_DATABASE_REJECTS_TXN}.
     */
    public void commitNoOp() throws EtcdException, InterruptedException {
        RequestOp empty = RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.getDefaultInstance())
                .build();
        var _ = calls.call(
                V3Method.TXN, TxnRequest.newBuilder().addSuccess(empty).build());
    }

    /**
     * Lists the alarms, as {@code etcdctl endpoint health} does. The request changes nothing, so a read-only connection
     * allows it, but it goes through the Raft log, so a response proves that proposals commit.
     */
    public Maintenance.Errors listAlarms() throws EtcdException, InterruptedException {
        return V3Maintenance.errors(calls.call(V3Method.ALARM.asRead(), AlarmRequest.getDefaultInstance())
                .value());
    }

    @Override
    public Reply<List<Member>> members() throws EtcdException, InterruptedException {
        return members(calls);
    }

    @Override
    public Optional<GuestRequests> guest() {
        return Optional.of(new V3GuestRequests(calls));
    }

    static Reply<List<Member>> members(V3Calls calls) throws EtcdException, InterruptedException {
        return toMembers(calls.call(V3Method.MEMBERS, MemberListRequest.getDefaultInstance())
                .map(MemberListResponse::getMembersList));
    }

    /** Sends a membership change without retrying, and returns the resulting member list. */
    public Reply<List<Member>> change(MemberChange change) throws EtcdException, InterruptedException {
        List<String> urls = change.peerUrls().stream().map(URI::toString).toList();
        long id = change.id().isEmpty() ? 0 : Long.parseUnsignedLong(change.id(), 16);
        return toMembers(
                switch (change) {
                    case MemberChange.Add add ->
                        calls.call(
                                        V3Method.MEMBER_ADD,
                                        MemberAddRequest.newBuilder()
                                                .addAllPeerURLs(urls)
                                                .setIsLearner(add.isLearner())
                                                .build())
                                .map(response -> response.getMembersList());
                    case MemberChange.Promote _ ->
                        calls.call(
                                        V3Method.MEMBER_PROMOTE,
                                        MemberPromoteRequest.newBuilder()
                                                .setID(id)
                                                .build())
                                .map(response -> response.getMembersList());
                    case MemberChange.Update _ ->
                        calls.call(
                                        V3Method.MEMBER_UPDATE,
                                        MemberUpdateRequest.newBuilder()
                                                .setID(id)
                                                .addAllPeerURLs(urls)
                                                .build())
                                .map(response -> response.getMembersList());
                    case MemberChange.Remove _ ->
                        calls.call(
                                        V3Method.MEMBER_REMOVE,
                                        MemberRemoveRequest.newBuilder()
                                                .setID(id)
                                                .build())
                                .map(response -> response.getMembersList());
                });
    }

    private static Reply<List<Member>> toMembers(Reply<List<io.e3fx.messages.Member>> reply) {
        return reply.map(list -> list.stream()
                .sorted(Comparator.comparing(io.e3fx.messages.Member::getID, Long::compareUnsigned))
                .map(member -> new Member(
                        Long.toHexString(member.getID()),
                        member.getName(),
                        urls(member.getPeerURLsList(), reply.endpoint()),
                        urls(member.getClientURLsList(), reply.endpoint()),
                        member.getIsLearner()))
                .toList());
    }

    /**
     * Parses URLs. A URL without a scheme gets the scheme of {@code contacted}. etcd's gRPC proxy advertises such URLs.
     */
    private static List<URI> urls(List<String> texts, Endpoint contacted) {
        return texts.stream()
                .map(text -> text.contains("://") ? text : contacted.uri().getScheme() + "://" + text)
                .map(URI::create)
                .toList();
    }

    @Override
    public boolean hasStatusCall() {
        return true;
    }

    @Override
    public Reply<MemberStats> stats() throws EtcdException, InterruptedException {
        try {
            return toStats(calls.call(V3Method.STATUS, StatusRequest.getDefaultInstance()));
        } catch (RejectedException rejected) {
            return statsWithoutStatus(rejected.endpoint().orElseThrow(() -> rejected));
        }
    }

    static Reply<MemberStats> toStats(Reply<StatusResponse> reply) {
        StatusResponse status = reply.value();
        long id = status.getHeader().getMemberId();
        MemberStats.Role role = status.getLeader() == 0
                ? MemberStats.Role.CANDIDATE
                : status.getLeader() == id ? MemberStats.Role.LEADER : MemberStats.Role.FOLLOWER;
        MemberStats stats = new MemberStats(
                Long.toHexString(id),
                role,
                status.getLeader() == 0 ? Optional.empty() : Optional.of(Long.toHexString(status.getLeader())),
                Optional.of(V3Maintenance.status(status)));
        return new Reply<>(
                stats,
                reply.etcdIndex(),
                // Before 3.4, etcd does not set raftAppliedIndex.
                OptionalLong.of(
                        status.getRaftAppliedIndex() > 0 ? status.getRaftAppliedIndex() : status.getRaftIndex()),
                OptionalLong.of(status.getRaftTerm()),
                reply.clusterId(),
                reply.endpoint());
    }

    /**
     * Builds minimal statistics from MemberList, as a fallback for a member that has rejected a Status call. If a
     * linearizable MemberList fails, the member is assumed to have no quorum.
     */
    private Reply<MemberStats> statsWithoutStatus(Endpoint member) throws EtcdException, InterruptedException {
        if (calls.learners().isAt(member)) {
            return learnerStats(member);
        }
        try {
            return stats(MemberListRequest.newBuilder().setLinearizable(true).build(), MemberStats.Role.UNKNOWN);
        } catch (UnavailableException failure) {
            if (failure.attempts().stream().allMatch(attempt -> attempt.cause() == FailureCause.LEARNER)) {
                return learnerStats(member);
            }
            return stats(MemberListRequest.getDefaultInstance(), MemberStats.Role.CANDIDATE);
        }
    }

    /** A learner does not serve MemberList, so we know only that it is up. */
    static Reply<MemberStats> learnerStats(Endpoint member) {
        OptionalLong none = OptionalLong.empty();
        return new Reply<>(minimalStats("", MemberStats.Role.UNKNOWN), none, none, none, Optional.empty(), member);
    }

    private Reply<MemberStats> stats(MemberListRequest request, MemberStats.Role role)
            throws EtcdException, InterruptedException {
        return calls.call(V3Method.MEMBERS, request)
                .map(list -> minimalStats(Long.toHexString(list.getHeader().getMemberId()), role));
    }

    static MemberStats minimalStats(String id, MemberStats.Role role) {
        return new MemberStats(id, role, Optional.empty(), Optional.empty());
    }

    @Override
    public AccountAccess accounts() {
        return new V3AccountAccess(calls);
    }

    @Override
    public Reply<Boolean> exists(KeyRange range) throws EtcdException, InterruptedException {
        boolean isAll = range.equals(KeyRange.ALL);
        List<ByteRange> below = isAll ? List.of() : calls.readableOf(ByteRange.of(range));
        RangeRequest.Builder probe = calls.probeRequest().toBuilder().setSerializable(true);
        if (!below.isEmpty()) {
            probe.setKey(below.getFirst().key())
                    .setRangeEnd(below.getFirst().rangeEnd())
                    .setLimit(1);
        }
        return calls.call(V3Method.RANGE, probe.build())
                .map(found -> isAll || (!below.isEmpty() && found.getKvsCount() > 0));
    }

    @Override
    public Reply<Optional<Stored>> readSerializable(Key key) throws EtcdException, InterruptedException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(Pairs.bytes(key.bytes()))
                .setSerializable(true)
                .build();
        return calls.call(V3Method.RANGE, request)
                .map(found -> found.getKvsList().stream().findFirst().map(pair -> Pairs.withValue(key, pair)));
    }

    @Override
    public long newestIndex(KeyRange readable) throws EtcdException, InterruptedException {
        return exists(KeyRange.ALL).etcdIndex().orElse(0);
    }

    @Override
    public Reply<KeyCount> count(KeyRange counted) throws EtcdException, InterruptedException {
        return V3Keys.countAtMember(calls.withPriority(Priority.BACKGROUND), counted);
    }

    @Override
    public void close() {
        if (ownsCalls) {
            calls.close();
        }
    }
}
