package io.e3fx.node.api.v3;

import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.auth.BasicCredentials;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.api.http.auth.RootCheck;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.Responder;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.SharedRoot;
import io.e3fx.node.machine.State;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Rejection;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logic shared by the v3 services: proposing requests, authorizing callers and building response headers. Thread-safe
 * and non-blocking.
 *
 * <p>Reads and writes take the call, so that a service cannot forget authorization. A service specifies the permission
 * that a read requires. The permissions of a write are derived from the request and checked at apply time.
 *
 * @param storeReadiness becomes ready, permanently, once the cluster's data format includes a v3 store
 */
record ServiceContext(ServedMember member, Readiness storeReadiness, Callers callers, Bcrypt bcrypt) {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceContext.class);

    /** Password checks get half of the CPUs, so that a flood of wrong passwords cannot starve other requests. */
    private static final int MAX_PASSWORD_THREADS =
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    /** The capacity of the password check queue. With a longer queue, requests would wait for seconds. */
    private static final int MAX_WAITING_PASSWORDS = 64;

    ServiceContext(ServedMember member, Readiness storeReadiness, Callers callers) {
        this(
                member,
                storeReadiness,
                callers,
                new Bcrypt(MAX_PASSWORD_THREADS, MAX_WAITING_PASSWORDS, member.passwordThreads()));
    }

    /** The consistency level of a read. */
    enum Consistency {
        /** Reflects every write that any member acknowledged before the request. */
        LINEARIZABLE,
        /** Served from this member's state, which may be stale. */
        SERIALIZABLE
    }

    /** Builds a response header with the store's current revision. */
    ResponseHeader header(Applied applied) {
        return header(applied, applied.state().v3().revision());
    }

    /** Builds a response header; {@code revision} is the store revision right after the request. */
    ResponseHeader header(Applied applied, long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(applied.state().membership().clusterId().value())
                .setMemberId(member.self().id().value())
                .setRevision(revision)
                .setRaftTerm(applied.raftTerm())
                .build();
    }

    /**
     * Proposes a request and responds with its outcome.
     *
     * @param toMessage builds the response message from the store's result and the header
     */
    <R extends V3Response, M> void propose(
            Call call, V3Request<R> request, Responder<M> responder, ResponseMapper<? super R, ? extends M> toMessage) {
        propose(
                call,
                (caller, acceptedAt) -> new Command.V3Operation<>(request, caller, acceptedAt),
                responder,
                (response, committed) -> toMessage.of(response, header(committed.applied(), response.revision())));
    }

    /** Proposes an auth change, which requires root. */
    <M> void change(Call call, V3AuthChange command, Responder<M> responder, Function<ResponseHeader, M> toMessage) {
        readAsClusterRoot(
                call,
                Consistency.LINEARIZABLE,
                responder,
                _ -> propose(
                        call,
                        (caller, acceptedAt) -> new Command.ChangeV3Auth(command, caller, acceptedAt),
                        responder,
                        (done, committed) -> toMessage.apply(header(committed.applied(), done.revision()))));
    }

    /** Proposes a command on behalf of the caller, and responds once it has been applied. */
    <R extends V3Response, M> void propose(
            Call call,
            Proposal<R> proposal,
            Responder<M> responder,
            BiFunction<? super R, Committed<?>, ? extends M> toMessage) {
        whenReady(responder, () -> stateForToken(call), applied -> {
            Optional<Caller> caller = callers.caller(call, applied.state().v3Auth());
            // Check the caller before proposing, to keep requests that are certain to be rejected out of the Raft log.
            rejection(caller, new RequiredPermission.AnyUser(), applied.state())
                    .ifPresentOrElse(
                            reason -> responder.reject(Statuses.of(reason)),
                            () -> propose(caller.orElseThrow(), proposal, responder, toMessage));
        });
    }

    /**
     * Proposes a command for the given caller, who may be anonymous, and responds once the command has been applied.
     */
    <R extends V3Response, M> void propose(
            Caller caller,
            Proposal<R> proposal,
            Responder<M> responder,
            BiFunction<? super R, Committed<?>, ? extends M> toMessage) {
        whenDone(
                responder,
                SharedRoot.propose(
                        member.consensus(),
                        proposal.toCommand(caller, member.clock().instant())),
                committed -> {
                    switch (committed.outcome()) {
                        case V3Outcome.Succeeded<R>(R response) -> responder.send(toMessage.apply(response, committed));
                        case V3Outcome.Rejected<R>(var rejection) -> responder.reject(Statuses.of(rejection));
                    }
                });
    }

    /** Creates the command to propose for a caller. */
    @FunctionalInterface
    interface Proposal<R extends V3Response> {
        Command<V3Outcome<R>> toCommand(Caller caller, Instant acceptedAt);
    }

    /** Converts the store's result into a response message. */
    @FunctionalInterface
    interface ResponseMapper<R, M> {
        M of(R response, ResponseHeader header);
    }

    /**
     * Waits until this member's state meets the consistency level, checks the caller's permission, and then passes the
     * state to {@code reader}.
     */
    void read(
            Call call,
            Consistency consistency,
            RequiredPermission required,
            Responder<?> responder,
            Consumer<Applied> reader) {
        whenReady(
                responder,
                switch (consistency) {
                    case LINEARIZABLE -> member.consensus()::readBarrier;
                    case SERIALIZABLE -> () -> stateForToken(call);
                },
                applied -> rejection(call, required, applied.state())
                        .ifPresentOrElse(
                                reason -> responder.reject(Statuses.of(reason)), () -> reader.accept(applied)));
    }

    /**
     * Like {@link #read}, but requires root. If only v2 has auth enabled, v3 cannot authenticate the caller, so the
     * caller must be a v2 root user.
     */
    void readAsClusterRoot(Call call, Consistency consistency, Responder<?> responder, Consumer<Applied> reader) {
        read(
                call,
                consistency,
                new RequiredPermission.Root(),
                responder,
                applied -> checkV2Root(call, applied.state(), responder, () -> reader.accept(applied)));
    }

    /**
     * If only v2 has auth enabled, v3 cannot authenticate the caller, so this method requires a v2 root user. Runs
     * {@code granted} if the caller is one, or if the check does not apply.
     */
    void checkV2Root(Call call, State state, Responder<?> responder, Runnable granted) {
        if (!EtcdApi.V3.isUnprotected(state)) {
            granted.run();
            return;
        }
        RootCheck check = v2Root();
        BasicCredentials credentials = BasicCredentials.of(Callers.token(call).orElse(""));
        whenDone(responder, check.isRoot(state, credentials, call.certificateUser()), isRoot -> {
            if (isRoot) {
                granted.run();
            } else {
                responder.reject(new CallStatus(
                        StatusCode.PERMISSION_DENIED, V3Rejection.PERMISSION_DENIED.text() + ": " + check.denial()));
            }
        });
    }

    RootCheck v2Root() {
        return new RootCheck(EtcdApi.V2, (login, hash) -> bcrypt.check(login.password(), hash));
    }

    /**
     * Checks the caller's permission. Used by streams that authorize each request separately. The future yields the
     * error if the check fails, and is usually already complete.
     */
    CompletableFuture<Optional<CallStatus>> rejection(Call call, RequiredPermission required) {
        return startWhenReady(() -> stateForToken(call))
                .thenApply(applied -> rejection(call, required, applied.state()).map(Statuses::of))
                .exceptionally(failure -> Optional.of(Statuses.of(failure)));
    }

    private Optional<V3Rejection> rejection(Call call, RequiredPermission required, State state) {
        return rejection(callers.caller(call, state.v3Auth()), required, state);
    }

    private static Optional<V3Rejection> rejection(Optional<Caller> caller, RequiredPermission required, State state) {
        V3Leases leases = state.v3().leases();
        return caller.isPresent()
                ? state.v3Auth().rejection(caller.get(), required, leases)
                : Optional.of(V3Rejection.INVALID_AUTH_TOKEN);
    }

    /**
     * Returns a state that is recent enough to validate the call's auth token. If the token is newer than this member's
     * auth state, the member catches up first.
     */
    private CompletableFuture<Applied> stateForToken(Call call) {
        Applied applied = member.consensus().applied();
        return callers.isTokenAhead(call, applied.state().v3Auth())
                ? member.consensus().readBarrier()
                : CompletableFuture.completedFuture(applied);
    }

    /**
     * Wraps a responder so that it responds only after this member has freed all compacted history. The member frees
     * that history in steps, as it applies log entries.
     */
    <M> Responder<M> afterSweep(Responder<M> responder) {
        return new Responder<>() {
            @Override
            public void send(M message) {
                whenReady(responder, ServiceContext.this::sweep, _ -> responder.send(message));
            }

            @Override
            public void reject(CallStatus status) {
                responder.reject(status);
            }
        };
    }

    /** Yields a state without compacted history. */
    CompletableFuture<Applied> sweep() {
        return commitBarrier()
                .thenCompose(applied -> applied.state().v3().keyspace().needsSweep()
                        ? sweep()
                        : CompletableFuture.completedFuture(applied));
    }

    /** Proposes a no-op, and yields the state after it has been applied. */
    CompletableFuture<Applied> commitBarrier() {
        return member.consensus()
                .propose(new Command.Barrier(member.clock().instant()))
                .thenApply(Committed::applied);
    }

    /**
     * Runs a cluster operation once this member is ready, and responds with an error if the operation fails. Does not
     * check the caller's permissions.
     */
    <T> void whenReady(Responder<?> responder, ClusterOperation<T> operation, Consumer<? super T> consumer) {
        whenDone(responder, startWhenReady(operation), consumer);
    }

    private <T> CompletableFuture<T> startWhenReady(ClusterOperation<T> operation) {
        return member.readiness().isReady() && storeReadiness.isReady()
                ? operation.start()
                : member.readiness()
                        .await()
                        .thenCompose(_ -> storeReadiness.await())
                        .thenCompose(_ -> operation.start());
    }

    /**
     * Passes the future's result to {@code consumer}. Responds with an error if the future fails or the consumer
     * throws.
     */
    static <T> void whenDone(Responder<?> responder, CompletableFuture<T> future, Consumer<? super T> consumer) {
        var _ = future.handle((result, failure) -> {
                    if (failure == null) {
                        consumer.accept(result);
                    } else {
                        responder.reject(Statuses.of(failure));
                    }
                    return true;
                })
                .exceptionally(thrown -> {
                    LOG.error("a request handler failed", thrown);
                    responder.reject(new CallStatus(StatusCode.INTERNAL, "internal error"));
                    return false;
                });
    }

    /** An asynchronous cluster operation. */
    @FunctionalInterface
    interface ClusterOperation<T> {
        /** Starts the operation. Must not block. */
        CompletableFuture<T> start();
    }
}
