package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.ClusterIdentity;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EndpointRotation;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.FailureText;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.NoAnswerException;
import io.e3fx.launcher.client.NotSentException;
import io.e3fx.launcher.client.OtherClusterException;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.ResponseHeader;
import io.e3fx.messages.TxnRequest;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Calls the methods of the API at one endpoint after the other ({@link EndpointRotation}), as the user of the options. Where the
 * connection is for one cluster ({@link ClusterIdentity}), it ignores answers of others, and sends a write only to a member
 * that has just shown that it belongs to the cluster. Thread-safe.
 */
public final class V3Calls {

    /** Part of the error with which a learner rejects most requests. */
    static final String LEARNER = "rpc not supported for learner";

    private final V3Transport transport;
    private final ClientOptions options;
    private final EndpointRotation rotation;
    private final Login login;
    private final ReadableKeys readableKeys;
    private final long pinnedRevision;
    private final boolean isSerializable;

    V3Calls(List<Endpoint> endpoints, ClientOptions options) {
        this(endpoints, options, new GrpcTransport(options));
    }

    V3Calls(List<Endpoint> endpoints, ClientOptions options, V3Transport transport) {
        this(
                endpoints,
                options,
                transport,
                new Login(options.credentials(), transport, options.scheduler()),
                new ReadableKeys());
    }

    private V3Calls(
            List<Endpoint> endpoints,
            ClientOptions options,
            V3Transport transport,
            Login login,
            ReadableKeys readableKeys) {
        this.transport = transport;
        this.options = options;
        this.rotation = new EndpointRotation(endpoints, options.writing());
        this.login = login;
        this.readableKeys = readableKeys;
        this.pinnedRevision = 0;
        this.isSerializable = false;
    }

    private V3Calls(V3Calls origin, V3Transport transport, long pinnedRevision, boolean isSerializable) {
        this.transport = transport;
        this.options = origin.options;
        this.rotation = origin.rotation;
        this.login = origin.login;
        this.readableKeys = origin.readableKeys;
        this.pinnedRevision = pinnedRevision;
        this.isSerializable = isSerializable;
    }

    /** The same for reads at one revision. Writes are rejected. */
    V3Calls at(long revision) {
        if (revision < 1) {
            throw new IllegalArgumentException("the revision must be at least 1: " + revision);
        }
        return new V3Calls(this, transport, revision, isSerializable);
    }

    /** The same as {@link #at}, but ranges are read from a member's own store, without a quorum. */
    V3Calls serializableAt(long revision) {
        return new V3Calls(this, transport, revision, true).at(revision);
    }

    /** The revision at which keys must be read; 0: the current one. */
    long pinnedRevision() {
        return pinnedRevision;
    }

    /** The same for range requests whose response may be too large to receive. */
    V3Calls withMaxReplyBytes(long maxBytes) {
        return new V3Calls(this, transport.withMaxReplyBytes(maxBytes), pinnedRevision, isSerializable);
    }

    /** The same for one member. */
    public V3Calls via(Endpoint endpoint) {
        V3Calls member = new V3Calls(List.of(endpoint), options, transport, login, readableKeys);
        return new V3Calls(member, transport, pinnedRevision, isSerializable);
    }

    /** The same for one member that works on all its data, and may be silent for long. */
    V3Calls patient(Endpoint member) {
        return new V3Calls(List.of(member), options, transport.patient(), login, readableKeys);
    }

    public Scheduler scheduler() {
        return options.scheduler();
    }

    EndpointRotation rotation() {
        return rotation;
    }

    /** The separator of names in keys. */
    char separator() {
        return options.separator();
    }

    /** A key in the tree of this connection. */
    Key path(ByteString key) {
        return Key.of(Pairs.bytes(key), options.separator());
    }

    Optional<Credentials> credentials() {
        return options.credentials();
    }

    /** Calls a method that answers with one message. */
    public <A extends Message> Reply<A> ask(V3Method<A> rpc, Message question)
            throws EtcdException, InterruptedException {
        if (pinnedRevision > 0 && !rpc.isRead()) {
            throw GrpcErrors.inWords(
                    "revision " + pinnedRevision + " is read-only",
                    rotation.endpoints().getFirst());
        }
        Message request = isSerializable ? serializable(question) : question;
        return rotation.ask(rpc.isRead(), endpoint -> {
            if (!rpc.isRead()) {
                confirm(endpoint);
            }
            return at(endpoint, rpc, request);
        });
    }

    /** A transaction is serializable if all its ranges are. */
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

    /** Opens a call that answers with a stream of messages; the caller closes it. */
    <A extends Message> Opened<A> open(V3Method<A> rpc, List<? extends Message> questions)
            throws EtcdException, InterruptedException {
        return rotation.ask(
                rpc.isRead(),
                endpoint -> asUser(endpoint, rpc, token -> {
                    V3Transport.Responses<A> answer = transport.open(endpoint, rpc, questions, token);
                    A first = answer.next().orElseThrow(() -> new IOException("the response is empty"));
                    return new Opened<>(answer, reply(endpoint, rpc, first));
                }));
    }

    /** Opens a streaming call with one request and waits for the first response; the caller closes it. */
    public <A extends Message> V3Stream<A> stream(V3Method<A> rpc, Message request)
            throws EtcdException, InterruptedException {
        return new V3Stream<>(rpc, open(rpc, List.of(request)));
    }

    /** Logs in now, which otherwise the first call does. Does nothing without credentials. */
    public void logIn() throws EtcdException, InterruptedException {
        var _ = rotation.ask(true, endpoint -> asUser(endpoint, V3Method.AUTHENTICATE, token -> token));
    }

    /** A stream, and its first message. */
    record Opened<A extends Message>(V3Transport.Responses<A> answer, Reply<A> first) {}

    private <A extends Message> Reply<A> at(Endpoint endpoint, V3Method<A> rpc, Message question)
            throws IOException, EtcdException, InterruptedException {
        long newestIndex = options.cluster().map(ClusterIdentity::newestIndex).orElse(0L);
        boolean isNew = question instanceof RangeRequest range && !range.getSerializable();
        return asUser(endpoint, rpc, token -> {
            A answer = transport.ask(endpoint, rpc, question, token);
            Reply<A> reply = reply(endpoint, rpc, answer);
            check(reply, isNew ? newestIndex : 0);
            return reply;
        });
    }

    private interface Call<T> {
        T run(Optional<String> token) throws IOException, GrpcException, InterruptedException;
    }

    /** Calls with a token; renews an outdated one once. */
    private <T> T asUser(Endpoint endpoint, V3Method<?> rpc, Call<T> call)
            throws IOException, EtcdException, InterruptedException {
        try {
            try {
                return call.run(login.token(endpoint));
            } catch (GrpcException refusal) {
                if (!login.isOutdated(refusal)) {
                    throw refusal;
                }
                login.forget();
                readableKeys.forget();
                return call.run(login.token(endpoint));
            }
        } catch (GrpcException refusal) {
            // A learner rejects a request before it looks at it: with status 14, since etcd 3.6 with 9.
            if (refusal.text().contains(LEARNER)) {
                throw new NotSentException(refusal.text(), refusal);
            }
            throw GrpcErrors.of(endpoint, rpc, refusal);
        } catch (OtherClusterException e) {
            throw e;
        } catch (IOException e) {
            options.cluster().ifPresent(ours -> ours.lost(endpoint));
            if (e instanceof NoAnswerException) {
                login.renewAfterTimeout(endpoint);
            }
            throw e;
        }
    }

    private static <A extends Message> Reply<A> reply(Endpoint endpoint, V3Method<A> rpc, A answer) {
        ResponseHeader header = rpc.header().apply(answer);
        return new Reply<>(
                answer,
                positive(header.getRevision()),
                OptionalLong.empty(),
                positive(header.getRaftTerm()),
                // Not every answer has a header.
                Optional.of(header.getClusterId()).filter(id -> id != 0).map(Long::toHexString),
                endpoint);
    }

    private static OptionalLong positive(long number) {
        return number > 0 ? OptionalLong.of(number) : OptionalLong.empty();
    }

    private void check(Reply<?> reply, long leastIndex) throws OtherClusterException {
        if (options.cluster().isPresent()) {
            options.cluster().get().answered(reply.endpoint(), reply.clusterId(), reply.etcdIndex(), leastIndex);
        }
    }

    /** Makes sure that a write goes to a member of this cluster: a new connection may lead to anybody. */
    private void confirm(Endpoint endpoint) throws NotSentException, EtcdException, InterruptedException {
        Optional<ClusterIdentity> cluster = options.cluster();
        if (cluster.isEmpty() || cluster.get().vouchesFor(endpoint)) {
            return;
        }
        try {
            var _ = at(endpoint, V3Method.RANGE, question());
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

    /**
     * A question that a member answers only with a majority behind it, and in a few bytes: a key that the user may read,
     * whether it exists or not.
     */
    RangeRequest question() throws EtcdException, InterruptedException {
        ByteRange first = readableKeys.readable(this).stream().findFirst().orElse(ByteRange.ALL);
        return RangeRequest.newBuilder()
                .setKey(first.key())
                .setKeysOnly(true)
                .setRevision(pinnedRevision)
                .build();
    }

    /** The current revision. The read also identifies the cluster, so a write that follows needs no other. */
    long currentRevision() throws EtcdException, InterruptedException {
        Reply<?> reply = ask(V3Method.RANGE, question());
        options.cluster().ifPresent(cluster -> cluster.confirmed(reply.endpoint()));
        return reply.etcdIndex().orElse(0);
    }

    /** The parts of a range that the user may read. */
    List<ByteRange> readableOf(ByteRange range) throws EtcdException, InterruptedException {
        return readableKeys.readable(this).stream()
                .flatMap(right -> right.and(range).stream())
                .toList();
    }

    /** Reads the user's permissions again and returns whether the readable keys have changed. */
    boolean refreshPermissions() throws EtcdException, InterruptedException {
        // Reading a user or a role requires a quorum.
        return !isSerializable && readableKeys.refresh(this);
    }

    /** The user that the cluster sees: that of the credentials, or else that of the client certificate. */
    Optional<String> userName() {
        return options.credentials().map(Credentials::user).or(options::certificateUser);
    }

    void close() {
        transport.close();
    }
}
