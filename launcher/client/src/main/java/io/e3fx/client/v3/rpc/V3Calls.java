package io.e3fx.client.v3.rpc;

import com.google.protobuf.Message;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.EndpointRotation;
import io.e3fx.client.EtcdDefect;
import io.e3fx.client.EtcdException;
import io.e3fx.client.MemberVersions;
import io.e3fx.client.OtherClusterException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.auth.PasswordCheck;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.transport.NoResponseException;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.RequestBudget;
import io.e3fx.client.transport.RequestBudget.Permit;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.transport.Routing;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.StatusRequest;
import io.e3fx.messages.StatusResponse;
import io.e3fx.messages.TxnRequest;
import io.e3fx.messages.TxnResponse;
import io.e3fx.messages.WatchResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Calls v3 methods as the configured user, trying the endpoints in turn ({@link EndpointRotation}). If the connection
 * is pinned to a cluster ({@link ClusterIdentity}), ignores responses from other clusters and sends writes only to
 * recently verified members. Thread-safe.
 */
public final class V3Calls {

    private final V3Transport transport;
    private final ClientOptions options;
    private final EndpointRotation rotation;
    private final Login login;
    private final ReadableKeys readableKeys;
    private final DatabaseSize database;
    private final Learners learners;
    private final MemberVersions versions;
    private final long pinnedRevision;
    private final boolean isSerializable;
    private final Demand demand;

    /** What each call asks of the {@link RequestBudget}. */
    private record Demand(Priority priority, long responseBytes) {
        static final Demand IMMEDIATE = new Demand(Priority.IMMEDIATE, 0);
    }

    public V3Calls(List<Endpoint> endpoints, ClientOptions options) {
        this(endpoints, options, new GrpcTransport(options));
    }

    public V3Calls(List<Endpoint> endpoints, ClientOptions options, V3Transport transport) {
        this(
                endpoints,
                options,
                transport,
                new Login(options.credentials(), options.passwordGuard(), transport, options.scheduler()),
                new ReadableKeys(),
                new DatabaseSize(),
                new Learners(),
                options.cluster().map(ClusterIdentity::versions).orElseGet(MemberVersions::new));
    }

    private V3Calls(
            List<Endpoint> endpoints,
            ClientOptions options,
            V3Transport transport,
            Login login,
            ReadableKeys readableKeys,
            DatabaseSize database,
            Learners learners,
            MemberVersions versions) {
        this.transport = transport;
        this.options = options;
        this.rotation = new EndpointRotation(endpoints, options.writeRule());
        this.login = login;
        this.readableKeys = readableKeys;
        this.database = database;
        this.learners = learners;
        this.versions = versions;
        this.pinnedRevision = 0;
        this.isSerializable = false;
        this.demand = Demand.IMMEDIATE;
    }

    private V3Calls(V3Calls origin, V3Transport transport, long pinnedRevision, boolean isSerializable, Demand demand) {
        this.transport = transport;
        this.options = origin.options;
        this.rotation = origin.rotation;
        this.login = origin.login;
        this.readableKeys = origin.readableKeys;
        this.database = origin.database;
        this.learners = origin.learners;
        this.versions = origin.versions;
        this.pinnedRevision = pinnedRevision;
        this.isSerializable = isSerializable;
        this.demand = demand;
    }

    /** Returns a view that reads at the given revision and rejects writes. */
    public V3Calls at(long revision) {
        if (revision < 1) {
            throw new IllegalArgumentException("the revision must be at least 1: " + revision);
        }
        return new V3Calls(this, transport, revision, isSerializable, demand);
    }

    /** Like {@link #at}, but reads are serializable: a member serves them from its own store, without a quorum. */
    public V3Calls serializableAt(long revision) {
        return new V3Calls(this, transport, revision, true, demand).at(revision);
    }

    /** The revision at which keys must be read; 0 for the current revision. */
    public long pinnedRevision() {
        return pinnedRevision;
    }

    /** Returns a view with a lower response size limit, for range requests that may be too large. */
    public V3Calls withMaxReplyBytes(long maxBytes) {
        return new V3Calls(this, transport.withMaxReplyBytes(maxBytes), pinnedRevision, isSerializable, demand);
    }

    /** Returns a view whose unary calls wait for the connection's {@link RequestBudget} with this priority. */
    public V3Calls withPriority(Priority priority) {
        return new V3Calls(
                this, transport, pinnedRevision, isSerializable, new Demand(priority, demand.responseBytes()));
    }

    /** Returns a view whose unary calls each reserve this much of the budget for their response. */
    public V3Calls expecting(long responseBytes) {
        return new V3Calls(
                this, transport, pinnedRevision, isSerializable, new Demand(demand.priority(), responseBytes));
    }

    /** Like {@link #withPriority}, unless this view already has a priority that the budget limits. */
    public V3Calls orPriority(Priority priority) {
        return demand.priority() == Priority.IMMEDIATE ? withPriority(priority) : this;
    }

    /** Returns a view for many concurrent calls. It has a priority that the budget limits, but does not serialize. */
    public V3Calls inBulk() {
        return withPriority(
                switch (demand.priority()) {
                    case IMMEDIATE, VISIBLE -> Priority.VISIBLE;
                    case TASK, BACKGROUND -> Priority.TASK;
                });
    }

    /** Returns a view that calls only the given member. */
    public V3Calls via(Endpoint endpoint) {
        V3Calls member =
                new V3Calls(List.of(endpoint), options, transport, login, readableKeys, database, learners, versions);
        return new V3Calls(member, transport, pinnedRevision, isSerializable, demand);
    }

    /** Like {@link #via}, but the view logs in separately. */
    public V3Calls withOwnLogin(Endpoint endpoint) {
        return new V3Calls(List.of(endpoint), options, transport);
    }

    /**
     * Returns a view that calls only the given member and uses long timeouts. It is meant for slow operations on the
     * member's whole database.
     */
    public V3Calls withLongTimeouts(Endpoint member) {
        return new V3Calls(
                List.of(member),
                options,
                transport.withLongTimeouts(),
                login,
                readableKeys,
                database,
                learners,
                versions);
    }

    public Scheduler scheduler() {
        return options.scheduler();
    }

    public EndpointRotation rotation() {
        return rotation;
    }

    public Learners learners() {
        return learners;
    }

    /** Returns this view, unless it calls only a learner. */
    V3Calls viaVoter() {
        List<Endpoint> own = rotation.endpoints();
        return own.size() == 1 && learners.isAt(own.getFirst()) ? via(learners.voterFor(own.getFirst())) : this;
    }

    /** The path separator in keys. */
    public char separator() {
        return options.separator();
    }

    public Optional<Credentials> credentials() {
        return options.credentials();
    }

    /** Calls a unary method. */
    public <A extends Message> Reply<A> call(V3Method<A> rpc, Message query)
            throws EtcdException, InterruptedException {
        if (pinnedRevision > 0 && !rpc.isRead()) {
            throw GrpcErrors.rejectedWithMessage(
                    "revision " + pinnedRevision + " is read-only",
                    rotation.endpoints().getFirst());
        }
        Message request = isSerializable ? serializable(query) : query;
        return execute(rpc.isRead(), endpoint -> {
            long bytes = request.getSerializedSize() + demand.responseBytes();
            try (Permit permit = options.budget().acquire(endpoint, demand.priority(), bytes)) {
                // Verify the member after the wait, because its connection may have been lost meanwhile.
                if (!rpc.isRead()) {
                    withPriority(Priority.IMMEDIATE).confirm(endpoint);
                }
                return at(endpoint, rpc, request, permit);
            }
        });
    }

    /**
     * Sends a transaction that only reads, if the member is known to survive that.
     *
     * @return empty, with the transaction unsent, for a member that may have {@link EtcdDefect#READ_ONLY_TXN_PANICS}
     */
    public Optional<TxnResponse> tryReadOnlyTxn(TxnRequest txn) throws EtcdException, InterruptedException {
        Message request = isSerializable ? serializable(txn) : txn;
        return execute(true, endpoint -> {
            long bytes = request.getSerializedSize() + demand.responseBytes();
            try (Permit permit = options.budget().acquire(endpoint, demand.priority(), bytes)) {
                if (!isFixedAt(endpoint, EtcdDefect.READ_ONLY_TXN_PANICS)) {
                    return Optional.empty();
                }
                return Optional.of(
                        at(endpoint, V3Method.TXN.asRead(), request, permit).value());
            }
        });
    }

    /** Whether the members at the current endpoint are known to have the fix. Requests their version if it is unknown. */
    public boolean isFixed(EtcdDefect defect) throws EtcdException, InterruptedException {
        return execute(true, endpoint -> isFixedAt(endpoint, defect));
    }

    private boolean isFixedAt(Endpoint endpoint, EtcdDefect defect)
            throws IOException, EtcdException, InterruptedException {
        if (versions.needsStatus(endpoint)) {
            try {
                var _ = at(endpoint, V3Method.STATUS, StatusRequest.getDefaultInstance());
            } catch (RejectedException | UnexpectedReplyException failure) {
                if (failure.is(FailureCause.PERMISSION_DENIED)) {
                    versions.denied(endpoint);
                } else {
                    versions.withheld(endpoint);
                }
            }
        }
        return versions.isFixedAt(endpoint, defect);
    }

    /**
     * Sends the ranges of one batch as concurrent calls. Background work runs one request at a time, so there the batch
     * counts as one, and a slow link does not cost it a round trip per range.
     */
    List<RangeResponse> rangesTogether(List<RangeRequest> ranges) throws EtcdException, InterruptedException {
        if (demand.priority() != Priority.BACKGROUND) {
            V3Calls each = ranges.size() > 1 ? inBulk() : this;
            return each.expecting(demand.responseBytes() / ranges.size()).callEach(ranges);
        }
        try (Permit permit =
                options.budget().acquire(rotation.current(), Priority.BACKGROUND, demand.responseBytes())) {
            permit.sending();
            return withPriority(Priority.IMMEDIATE).callEach(ranges);
        }
    }

    private List<RangeResponse> callEach(List<RangeRequest> ranges) throws EtcdException, InterruptedException {
        return InFlight.map(
                scheduler(), ranges, range -> call(V3Method.RANGE, range).value());
    }

    /** Makes a read serializable. For a transaction, this requires marking each of its ranges. */
    private static Message serializable(Message request) {
        if (request instanceof TxnRequest txn) {
            TxnRequest.Builder ranges = txn.toBuilder();
            ranges.getSuccessBuilderList()
                    .forEach(op -> op.getRequestRangeBuilder().setSerializable(true));
            return ranges.build();
        }
        return request instanceof RangeRequest range
                ? range.toBuilder().setSerializable(true).build()
                : request;
    }

    /** Opens a streaming call. The caller closes it. */
    public <A extends Message> Opened<A> open(V3Method<A> rpc, List<? extends Message> requests)
            throws EtcdException, InterruptedException {
        return execute(
                rpc.isRead(),
                endpoint -> asUser(endpoint, rpc, token -> {
                    V3Transport.Responses<A> response = transport.open(endpoint, rpc, requests, token);
                    try {
                        A first = response.next().orElseThrow(() -> new IOException("the response is empty"));
                        checkToken(first);
                        return new Opened<>(response, reply(endpoint, rpc, first));
                    } catch (IOException | GrpcException e) {
                        response.close();
                        throw e;
                    }
                }));
    }

    /** etcd rejects a watch's token by cancelling the watch, not by failing the call. */
    private void checkToken(Message first) throws GrpcException {
        if (first instanceof WatchResponse watch && watch.getCanceled()) {
            GrpcException rejection = new GrpcException(GrpcException.INVALID_ARGUMENT, watch.getCancelReason());
            if (login.isOutdated(rejection)) {
                throw rejection;
            }
        }
    }

    private <T> T execute(boolean isRead, EndpointRotation.Call<T> call) throws EtcdException, InterruptedException {
        return rotation.execute(isRead, new ResendingCall<>(scheduler(), isRead, call));
    }

    /** Logs in now instead of on the first call. Does nothing without credentials. */
    public void logIn() throws EtcdException, InterruptedException {
        var _ = execute(true, endpoint -> asUser(endpoint, V3Method.AUTHENTICATE, token -> token));
    }

    public boolean hasToken() {
        return login.hasToken();
    }

    /** Whether the next call must log in first, which needs a quorum. */
    public boolean isLoginPending() {
        return login.isPending();
    }

    /** Returns a view that calls only the given member, and sends neither a password nor a token. */
    public V3Calls asGuest(Endpoint member) {
        Login none = new Login(Optional.empty(), options.passwordGuard(), transport, scheduler());
        return new V3Calls(List.of(member), options, transport, none, readableKeys, database, learners, versions);
    }

    /** What every release of etcd reveals without a login. */
    public record GuestStatus(String memberId, boolean hasLeader) {}

    public Reply<GuestStatus> guestStatus(Endpoint member) throws EtcdException, InterruptedException {
        V3Calls guest = asGuest(member);
        return guest.execute(
                true, _ -> guest.asUser(member, V3Method.WATCH, _ -> GuestIdentity.status(transport, member)));
    }

    /** Tries a login. It does not use this connection's token, which a change of the password may have revoked. */
    public PasswordCheck checkPassword(String user, String password) throws InterruptedException {
        V3Calls guest = asGuest(rotation.current());
        try {
            var _ = guest.call(
                    V3Method.AUTHENTICATE,
                    AuthenticateRequest.newBuilder()
                            .setName(user)
                            .setPassword(password)
                            .build());
            return PasswordCheck.ACCEPTED;
        } catch (EtcdException failure) {
            return failure.is(FailureCause.PASSWORDLESS_USER) ? PasswordCheck.IGNORED : PasswordCheck.UNVERIFIED;
        }
    }

    /** An open stream and its first message, which has already been read. */
    public record Opened<A extends Message>(V3Transport.Responses<A> response, Reply<A> first) {}

    private <A extends Message> Reply<A> at(Endpoint endpoint, V3Method<A> rpc, Message query)
            throws IOException, EtcdException, InterruptedException {
        try (Permit permit = options.budget().acquire(endpoint, Priority.IMMEDIATE, 0)) {
            return at(endpoint, rpc, query, permit);
        }
    }

    private <A extends Message> Reply<A> at(Endpoint endpoint, V3Method<A> rpc, Message query, Permit permit)
            throws IOException, EtcdException, InterruptedException {
        long newestIndex = options.cluster().map(ClusterIdentity::newestIndex).orElse(0L);
        boolean isNew = query instanceof RangeRequest range && !range.getSerializable();
        return asUser(endpoint, rpc, token -> {
            permit.sending();
            A response = transport.call(endpoint, rpc, query, token, permit::responded);
            Reply<A> reply = reply(endpoint, rpc, response);
            boolean isAboutMember = rpc.equals(V3Method.STATUS) || rpc.equals(V3Method.HASH_KV);
            boolean hasSameId = reply.clusterId().equals(options.cluster().flatMap(ClusterIdentity::id));
            if (!(isAboutMember && hasSameId && hasDiverged(endpoint))) {
                check(reply, isNew ? newestIndex : 0);
            }
            learners.record(endpoint, response);
            if (response instanceof StatusResponse status) {
                versions.reported(endpoint, status.getHeader().getMemberId(), status.getVersion());
            } else if (response instanceof RangeResponse || response instanceof TxnResponse) {
                versions.responded(endpoint, rpc.header().apply(response).getMemberId());
            }
            // A write that was committed proves what a quorum check does, so the next write needs no such check.
            boolean isCommitted = rpc.equals(V3Method.TXN) || rpc.equals(V3Method.GRANT) || rpc.equals(V3Method.REVOKE);
            if (isCommitted && hasSameId && reply.etcdIndex().orElse(0) >= newestIndex) {
                options.cluster().ifPresent(cluster -> cluster.confirmed(endpoint));
            }
            return reply;
        });
    }

    private interface Call<T> {
        T run(Optional<String> token) throws IOException, GrpcException, InterruptedException;
    }

    /** Makes the call with the user's token. If the token is outdated, renews it and retries once. */
    private <T> T asUser(Endpoint endpoint, V3Method<?> rpc, Call<T> call)
            throws IOException, EtcdException, InterruptedException {
        try {
            Optional<String> token = login.token(learners.voterFor(endpoint));
            try {
                return call.run(token);
            } catch (GrpcException rejection) {
                if (!login.isOutdated(rejection)) {
                    throw rejection;
                }
                login.forget(token);
                readableKeys.forget();
                return call.run(login.token(learners.voterFor(endpoint)));
            }
        } catch (GrpcException rejection) {
            // A learner rejects a request without processing it, so treat the request as not sent.
            if (rejection.is(FailureCause.LEARNER)) {
                learners.rejectedAt(endpoint);
                throw new NotSentException(rejection.text(), rejection);
            }
            throw GrpcErrors.of(endpoint, rpc, rejection);
        } catch (OtherClusterException e) {
            throw e;
        } catch (IOException e) {
            options.cluster().ifPresent(ours -> ours.lost(endpoint));
            versions.lost(endpoint);
            if (e instanceof NoResponseException) {
                login.renewAfterTimeout(learners.voterFor(endpoint));
            }
            throw e;
        }
    }

    private static <A extends Message> Reply<A> reply(Endpoint endpoint, V3Method<A> rpc, A response) {
        ResponseHeader header = rpc.header().apply(response);
        return new Reply<>(
                response,
                positive(header.getRevision()),
                OptionalLong.empty(),
                positive(header.getRaftTerm()),
                GuestIdentity.idIn(header),
                endpoint);
    }

    private static OptionalLong positive(long number) {
        return number > 0 ? OptionalLong.of(number) : OptionalLong.empty();
    }

    /** Finds out whether the address leads to several members. This opens eight connections. */
    public Routing routing(Endpoint address) throws EtcdException, InterruptedException {
        return via(address)
                .execute(true, _ -> asUser(address, V3Method.STATUS, token -> transport.routing(address, token)));
    }

    /** See {@link io.e3fx.client.cluster.ClusterClient#guestClusterId}. */
    public Optional<String> guestClusterId(Endpoint address) throws EtcdException, InterruptedException {
        return via(address).execute(true, _ -> {
            try {
                return GuestIdentity.read(transport, address);
            } catch (GrpcException _) {
                return Optional.empty();
            }
        });
    }

    /** Whether the member is known to have {@linkplain ClusterIdentity#diverged diverged} from others. */
    public boolean hasDiverged(Endpoint member) {
        return options.cluster().filter(cluster -> cluster.hasDiverged(member)).isPresent();
    }

    private void check(Reply<?> reply, long minIndex) throws OtherClusterException {
        if (options.cluster().isPresent()) {
            options.cluster().get().recordResponse(reply.endpoint(), reply.clusterId(), reply.etcdIndex(), minIndex);
        }
    }

    /**
     * Verifies that the endpoint belongs to the expected cluster. Called before a write, because a different server may
     * now be listening at that address.
     */
    private void confirm(Endpoint endpoint) throws NotSentException, EtcdException, InterruptedException {
        Optional<ClusterIdentity> cluster = options.cluster();
        if (cluster.isEmpty() || cluster.get().isVerified(endpoint)) {
            return;
        }
        try {
            readIdentity(endpoint);
            cluster.get().confirmed(endpoint);
        } catch (NotSentException e) {
            throw e;
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw EndpointRotation.interruption(e);
            }
            throw new NotSentException(FailureText.of(e), e);
        }
    }

    private void readIdentity(Endpoint endpoint) throws IOException, EtcdException, InterruptedException {
        try {
            var _ = at(endpoint, V3Method.RANGE, probeRequest());
        } catch (RejectedException rejected) {
            if (!rejected.is(FailureCause.CORRUPT)) {
                throw rejected;
            }
            // A CORRUPT alarm has blocked the range request. Verify the member with a Status call instead, so that the
            // user can still remove the corrupt member and disarm the alarm.
            var _ = at(endpoint, V3Method.STATUS, StatusRequest.getDefaultInstance());
        }
    }

    /**
     * Builds a cheap request that checks for a quorum: a linearizable, keys-only read of a single key. The key is one
     * that the user may read, but it need not exist.
     */
    public RangeRequest probeRequest() throws EtcdException, InterruptedException {
        ByteRange first = readableKeys.readable(this).stream().findFirst().orElse(ByteRange.ALL);
        return RangeRequest.newBuilder()
                .setKey(first.key())
                .setKeysOnly(true)
                .setRevision(pinnedRevision)
                .build();
    }

    /**
     * Reads the current revision. The response also verifies that the member belongs to the expected cluster, so a
     * write that follows need not check that again.
     */
    public long currentRevision() throws EtcdException, InterruptedException {
        Reply<?> reply = call(V3Method.RANGE, probeRequest());
        options.cluster().ifPresent(cluster -> cluster.confirmed(reply.endpoint()));
        return reply.etcdIndex().orElse(0);
    }

    /** The parts of a range that the user may read. */
    public List<ByteRange> readableOf(ByteRange range) throws EtcdException, InterruptedException {
        return readableKeys.readable(this).stream()
                .flatMap(permitted -> permitted.intersection(range).stream())
                .toList();
    }

    /** Returns a recent measurement of the database, or empty if the user may not take one. */
    public Optional<DatabaseSize.Measured> databaseSize() throws EtcdException, InterruptedException {
        // Other readers wait for this measurement, so it must not wait for the budget itself.
        return database.read(withPriority(Priority.IMMEDIATE));
    }

    /** Reads the user's permissions again and returns whether the readable keys have changed. */
    public boolean refreshPermissions() throws EtcdException, InterruptedException {
        // A serializable view must work without a quorum. It skips the refresh, because reading a user or a role
        // requires a quorum.
        return !isSerializable && readableKeys.refresh(this);
    }

    /** Returns the user name that the cluster sees, taken from the credentials or else from the client certificate. */
    public Optional<String> userName() {
        return options.credentials().map(Credentials::user).or(options.certificateUser());
    }

    public void close() {
        transport.close();
    }
}
