package io.e3fx.node.api.v3;

import io.e3fx.messages.ResponseHeader;
import io.e3fx.node.api.http.BasicCredentials;
import io.e3fx.node.api.http.Bcrypt;
import io.e3fx.node.api.http.Call;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.Responder;
import io.e3fx.node.api.http.RootCheck;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.Consensus.Committed;
import io.e3fx.node.machine.EtcdApi;
import io.e3fx.node.machine.State;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.RequiredPermission;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Refusal;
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
 * The common part of the services: it brings requests to the cluster, checks the rights of callers, and makes the headers of
 * answers. Thread-safe; nothing here blocks.
 *
 * <p>Each method takes the call, so that no service forgets the rights. A service names the rights that a read needs; those
 * of a write follow from the request, and are checked when it is applied.
 *
 * @param member the member that is asked
 * @param store whether the cluster's data has a store for this API; opens for good
 * @param callers identifies callers
 * @param bcrypt hashes and checks passwords
 */
record ServiceContext(ServedMember member, Readiness store, Callers callers, Bcrypt bcrypt) {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceContext.class);

    /** Half the CPUs, so that a flood of wrong passwords leaves the rest to serve. */
    private static final int MAX_PASSWORD_THREADS =
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    /** A further request would wait for seconds. */
    private static final int MAX_WAITING_PASSWORDS = 64;

    ServiceContext(ServedMember member, Readiness store, Callers callers) {
        this(member, store, callers, new Bcrypt(MAX_PASSWORD_THREADS, MAX_WAITING_PASSWORDS, member.passwordThreads()));
    }

    /** How new an answer must be. */
    enum Consistency {
        /** The answer has all that was answered anywhere before the request. */
        LINEARIZABLE,
        /** The answer comes from this member alone. */
        SERIALIZABLE
    }

    /** The header of an answer; {@code revision} is the store's right after the request. */
    ResponseHeader header(Applied applied, long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(applied.state().membership().clusterId().value())
                .setMemberId(member.self().id().value())
                .setRevision(revision)
                .setRaftTerm(applied.raftTerm())
                .build();
    }

    /**
     * Has the cluster do what is asked, and answers what came of it.
     *
     * @param answer makes the answer of what the store says, without its header
     */
    <R extends V3Response, M> void propose(
            Call call, V3Request<R> request, Responder<M> responder, Answer<? super R, ? extends M> answer) {
        propose(
                call,
                (caller, acceptedAt) -> new Command.OfV3<>(request, caller, acceptedAt),
                responder,
                (response, committed) -> answer.of(response, header(committed.applied(), response.revision())));
    }

    /** Has the cluster change users and roles. */
    <M> void change(Call call, V3AuthChange command, Responder<M> responder, Function<ResponseHeader, M> answer) {
        readAsClusterRoot(
                call,
                Consistency.LINEARIZABLE,
                responder,
                _ -> propose(
                        call,
                        (caller, acceptedAt) -> new Command.OfV3Auth(command, caller, acceptedAt),
                        responder,
                        (done, committed) -> answer.apply(header(committed.applied(), done.revision()))));
    }

    /** Has the cluster carry out any command with its caller; {@code answer} hears of it when it was applied. */
    <R extends V3Response, M> void propose(
            Call call,
            Proposal<R> proposal,
            Responder<M> responder,
            BiFunction<? super R, Committed<?>, ? extends M> answer) {
        whenReady(responder, () -> stateThatKnows(call), applied -> {
            Optional<Caller> caller = callers.caller(call, applied.state().v3Auth());
            // A request that is sure to be refused does not get into the log.
            refusal(caller, new RequiredPermission.AnyUser(), applied.state())
                    .ifPresentOrElse(
                            why -> responder.refuse(Statuses.of(why)),
                            () -> propose(caller.orElseThrow(), proposal, responder, answer));
        });
    }

    /** The same for a known caller, or for none in particular. */
    <R extends V3Response, M> void propose(
            Caller caller,
            Proposal<R> proposal,
            Responder<M> responder,
            BiFunction<? super R, Committed<?>, ? extends M> answer) {
        whenDone(
                responder,
                member.consensus().propose(proposal.by(caller, member.clock().instant())),
                committed -> {
                    switch (committed.outcome()) {
                        case V3Outcome.Answered<R>(R response) -> responder.send(answer.apply(response, committed));
                        case V3Outcome.Refused<R>(var refusal) -> responder.refuse(Statuses.of(refusal));
                    }
                });
    }

    /** Makes a command. */
    @FunctionalInterface
    interface Proposal<R extends V3Response> {
        /** Makes the command of that caller. */
        Command<V3Outcome<R>> by(Caller caller, Instant acceptedAt);
    }

    /** Makes a message. */
    @FunctionalInterface
    interface Answer<R, M> {
        /** Makes the message from the store's answer. */
        M of(R response, ResponseHeader header);
    }

    /** Reads this member's state, once that is new enough, if the caller has the rights. */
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
                    case SERIALIZABLE -> () -> stateThatKnows(call);
                },
                applied -> refusal(call, required, applied.state())
                        .ifPresentOrElse(why -> responder.refuse(Statuses.of(why)), () -> reader.accept(applied)));
    }

    /** Like {@link #read} for root, but while only v2 has auth enabled, requires a root user of v2. */
    void readAsClusterRoot(Call call, Consistency consistency, Responder<?> responder, Consumer<Applied> reader) {
        read(
                call,
                consistency,
                new RequiredPermission.Root(),
                responder,
                applied -> checkV2Root(call, applied.state(), responder, () -> reader.accept(applied)));
    }

    /** Runs {@code granted}, unless only v2 has auth enabled and the caller is not one of its root users. */
    void checkV2Root(Call call, State state, Responder<?> responder, Runnable granted) {
        if (!EtcdApi.V3.isUnprotected(state)) {
            granted.run();
            return;
        }
        RootCheck check = v2Root();
        BasicCredentials credentials = BasicCredentials.of(Callers.token(call).orElse(""));
        whenDone(responder, check.isRoot(state, credentials, call.certifiedUser()), isRoot -> {
            if (isRoot) {
                granted.run();
            } else {
                responder.refuse(new CallStatus(
                        StatusCode.PERMISSION_DENIED, V3Refusal.PERMISSION_DENIED.text() + ": " + check.denial()));
            }
        });
    }

    RootCheck v2Root() {
        return new RootCheck(EtcdApi.V2, bcrypt);
    }

    /** Why the caller lacks the rights, if so: for streams, which ask with each request. Mostly it is known at once. */
    CompletableFuture<Optional<CallStatus>> refusal(Call call, RequiredPermission required) {
        return ready(() -> stateThatKnows(call))
                .thenApply(applied -> refusal(call, required, applied.state()).map(Statuses::of))
                .exceptionally(failure -> Optional.of(Statuses.of(failure)));
    }

    private Optional<V3Refusal> refusal(Call call, RequiredPermission required, State state) {
        return refusal(callers.caller(call, state.v3Auth()), required, state);
    }

    private static Optional<V3Refusal> refusal(Optional<Caller> caller, RequiredPermission required, State state) {
        V3Leases leases = state.v3().leases();
        return caller.isPresent()
                ? state.v3Auth().refusal(caller.get(), required, leases)
                : Optional.of(V3Refusal.INVALID_AUTH_TOKEN);
    }

    /** This member's state; a newer one for a client that comes with a token of which this member has not heard yet. */
    private CompletableFuture<Applied> stateThatKnows(Call call) {
        Applied applied = member.consensus().applied();
        return callers.isAhead(call, applied.state().v3Auth())
                ? member.consensus().readBarrier()
                : CompletableFuture.completedFuture(applied);
    }

    /**
     * A reply that is given when what compaction has forgotten is gone from the memory of this member: each entry of the log lets
     * go of a part of it.
     */
    <M> Responder<M> afterSweep(Responder<M> responder) {
        return new Responder<>() {
            @Override
            public void send(M message) {
                whenReady(responder, ServiceContext.this::sweep, _ -> responder.send(message));
            }

            @Override
            public void refuse(CallStatus status) {
                responder.refuse(status);
            }
        };
    }

    private CompletableFuture<Applied> sweep() {
        return member.consensus()
                .propose(new Command.Barrier(member.clock().instant()))
                .thenCompose(committed -> {
                    Applied applied = committed.applied();
                    return applied.state().v3().keyspace().isSweepLeft()
                            ? sweep()
                            : CompletableFuture.completedFuture(applied);
                });
    }

    /** Asks the cluster once this member serves, for any caller; answers with a failure if there is one. */
    <T> void whenReady(Responder<?> responder, Question<T> question, Consumer<? super T> consumer) {
        whenDone(responder, ready(question), consumer);
    }

    private <T> CompletableFuture<T> ready(Question<T> question) {
        return member.readiness().isReady() && store.isReady()
                ? question.ask()
                : member.readiness().await().thenCompose(_ -> store.await()).thenCompose(_ -> question.ask());
    }

    /** Continues with the result of {@code future}; responds with an error if it fails or {@code consumer} throws. */
    static <T> void whenDone(Responder<?> responder, CompletableFuture<T> asked, Consumer<? super T> consumer) {
        var _ = asked.handle((result, failure) -> {
                    if (failure == null) {
                        consumer.accept(result);
                    } else {
                        responder.refuse(Statuses.of(failure));
                    }
                    return true;
                })
                .exceptionally(thrown -> {
                    LOG.error("a request handler failed", thrown);
                    responder.refuse(new CallStatus(StatusCode.INTERNAL, "internal error"));
                    return false;
                });
    }

    /** Asks the cluster. */
    @FunctionalInterface
    interface Question<T> {
        /** Must not block. */
        CompletableFuture<T> ask();
    }
}
