package io.e3fx.node.api.v3;

import com.google.protobuf.Message;
import io.e3fx.node.InMemoryAdministration;
import io.e3fx.node.InMemoryConsensus;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.SetupGate;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.api.http.rpc.BidiStream;
import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.stats.ReadCounts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Calls the v3 methods of an in-memory member directly, without a server. */
final class ServedMethods {
    final InMemoryConsensus consensus;
    final InMemoryAdministration administration;
    final ServedMember member;
    final StoreFeed feed = new StoreFeed(Duration.ofSeconds(5));
    final ServiceContext context;
    private final List<Rpc<?, ?>> methods = new ArrayList<>();

    ServedMethods() {
        this(SetupGate.open(), DataFormat.TWO);
    }

    ServedMethods(SetupGate setup, DataFormat format) {
        Membership membership =
                Membership.initial(Map.of("one", List.of(new MemberUrl("http://127.0.0.1:2380"))), "token");
        ServedMember.Self self =
                new ServedMember.Self(membership.members().getFirst().id(), "one", Instant.EPOCH, List.of());
        consensus = new InMemoryConsensus(self.id(), State.initial(membership), feed);
        administration = new InMemoryAdministration(consensus);
        Readiness readiness = new Readiness(Duration.ofSeconds(5), setup);
        InstantSource clock = InstantSource.system();
        member = new ServedMember(
                self,
                consensus,
                administration,
                MemberCounters.startingAt(ReadCounts.Reading.NONE, clock),
                readiness,
                clock,
                Bcrypt.THREADS);
        consensus.propose(new Command.RaiseFormat(format, clock.instant()));
        consensus.propose(new Command.Publish(
                self.id(),
                "one",
                List.of(new MemberUrl("http://127.0.0.1:2379")),
                new DataId(1),
                1 << 30,
                clock.instant()));
        readiness.ready();
        context = new ServiceContext(
                member, feed.storeReadiness(), new Callers(feed.tokens(), clock, AuthSettings.DEFAULT));
        methods.addAll(new KvService(context, new V3Limits(128, 1000, 2, 1)).methods());
        methods.addAll(new ClusterService(
                        context, change -> consensus.propose(change).thenApply(committed -> committed.outcome()), 1)
                .methods());
        methods.addAll(new MaintenanceService(context).methods());
        methods.addAll(new HealthService(readiness, feed.storeReadiness()).methods());
    }

    /** Returns the response to a request that must succeed. */
    <R extends Message> R response(String path, Message request, Class<R> type) {
        return type.cast(((ResponseStream.Next.Response<?>) first(path, request)).message());
    }

    /** Returns the status of a request that must be rejected. */
    CallStatus rejection(String path, Message request) {
        return ((ResponseStream.Next.End<?>) first(path, request)).status();
    }

    private ResponseStream.Next<?> first(String path, Message request) {
        return open(path, request).get();
    }

    /** Starts a call. The supplier waits for its next response or its end. */
    Supplier<ResponseStream.Next<?>> open(String path, Message request) {
        Rpc<?, ?> method = methods.stream()
                .filter(one -> one.path().equals(path))
                .findFirst()
                .orElseThrow();
        return open(method, request, Optional.empty());
    }

    /** The first response to a request from a client whose certificate names {@code user}. */
    static ResponseStream.Next<?> first(Rpc<?, ?> method, Message request, Optional<String> user) {
        return open(method, request, user).get();
    }

    @SuppressWarnings("unchecked") // The test selects a method that accepts this request type.
    private static <Q extends Message> Supplier<ResponseStream.Next<?>> open(
            Rpc<Q, ?> method, Message request, Optional<String> user) {
        FakeCall call = new FakeCall(user);
        BidiStream<Q, ?> stream = method.opener().open(call);
        stream.receive((Q) request);
        stream.onHalfClose();
        return () -> {
            ResponseStream.Next<?> next = stream.next();
            while (next instanceof ResponseStream.Next.Nothing) {
                call.wakeUps.acquireUninterruptibly();
                next = stream.next();
            }
            return next;
        };
    }

    private static final class FakeCall implements Call {
        private final Semaphore wakeUps = new Semaphore(0);
        private final Optional<String> user;

        FakeCall(Optional<String> user) {
            this.user = user;
        }

        @Override
        public Optional<String> metadata(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<String> certificateUser() {
            return user;
        }

        @Override
        public Executor pool() {
            return Runnable::run;
        }

        @Override
        public void wakeUp() {
            wakeUps.release();
        }
    }
}
