package io.e3fx.client.v3.rpc;

import io.e3fx.client.EndpointRotation;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.GrpcChannel;
import io.e3fx.client.transport.GrpcChannel.Connection;
import io.e3fx.client.transport.NotSentException;
import io.e3fx.client.transport.Routing;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.transport.TransportException;
import io.e3fx.messages.ResponseHeader;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The connections of one client whose members are known. Identity belongs to a connection, because a load balancer may
 * lead the next one to another member. Thread-safe.
 */
final class MemberConnections {
    /** Concurrent requests that must name one member. They are many, because a proxy may have very uneven weights. */
    private static final int SAMPLES = 64;

    /** Connections that are opened together. Round robin spreads them over the largest recommended cluster. */
    private static final int BATCH = 7;

    private static final int MAX_BATCHES = 2;

    /** The ID under which a gRPC proxy lists itself. It stands for the member behind the proxy, if there is only one. */
    private static final String PROXY_ID = "0";

    /** Asks a connection for the ID of its member. */
    interface Identifier {
        String idAt(Connection connection) throws IOException, GrpcException, InterruptedException;
    }

    private final GrpcChannel channel;
    private final Scheduler scheduler;
    private final Duration timeout;
    private final Map<Endpoint, Connection> identified = new ConcurrentHashMap<>();
    private final Map<Endpoint, Lock> searches = new ConcurrentHashMap<>();
    private final Map<Endpoint, NotSentException> lastFailures = new ConcurrentHashMap<>();

    MemberConnections(GrpcChannel channel, Scheduler scheduler, Duration timeout) {
        this.channel = channel;
        this.scheduler = scheduler;
        this.timeout = timeout;
    }

    Optional<Connection> existing(Endpoint member) {
        return Optional.ofNullable(identified.get(member)).filter(Connection::isOpen);
    }

    /** Returns a connection to the endpoint's member. Concurrent callers share one search, and its failure. */
    Connection to(Endpoint member, Identifier identifier) throws NotSentException, GrpcException, InterruptedException {
        Optional<Connection> known = existing(member);
        if (known.isPresent()) {
            return known.get();
        }
        NotSentException earlier = lastFailures.get(member);
        Lock lock = searches.computeIfAbsent(member.toAnyMember(), _ -> new ReentrantLock());
        lock.lockInterruptibly();
        try {
            NotSentException latest = lastFailures.get(member);
            if (latest != null && !latest.equals(earlier)) {
                throw latest;
            }
            return search(member, identifier);
        } catch (IOException e) {
            if (EndpointRotation.isInterruption(e)) {
                throw EndpointRotation.interruption(e);
            }
            NotSentException failure =
                    e instanceof NotSentException same ? same : new NotSentException(FailureText.of(e), e);
            lastFailures.put(member, failure);
            throw failure;
        } finally {
            lock.unlock();
        }
    }

    private Connection search(Endpoint member, Identifier identifier)
            throws IOException, GrpcException, InterruptedException {
        // A search for a member that is down is repeated, so it must be cheap once other members have been found.
        int samples = connectionsAt(member).isEmpty() ? SAMPLES : 1;
        if (existing(member).isEmpty()
                && connectToAny(member, samples, identifier).size() > 1) {
            throw perRequestProxy(member);
        }
        for (int i = 0; i < MAX_BATCHES && existing(member).isEmpty(); i++) {
            List<Set<String>> batch = connectBatch(member, identifier);
            if (batch.stream().anyMatch(ids -> ids.size() > 1)) {
                throw perRequestProxy(member);
            }
            if (batch.contains(Set.<String>of())) {
                // The member that has not responded is probably this one, and another batch would wait for it again.
                break;
            }
        }
        return existing(member)
                .orElseThrow(() -> new TransportException(
                        FailureCause.OTHER_MEMBER,
                        FailureText.OTHER_MEMBER + ", not " + member.memberId().orElseThrow()));
    }

    /** Closes all connections to the address, because their samples have agreed only by chance. */
    IOException perRequestProxy(Endpoint address) {
        List<Connection> wrong = connectionsAt(address);
        identified.values().removeAll(wrong);
        wrong.forEach(Connection::close);
        return new TransportException(FailureCause.PER_REQUEST_PROXY, FailureText.PER_REQUEST_PROXY);
    }

    private List<Connection> connectionsAt(Endpoint address) {
        return identified.keySet().stream()
                .filter(member -> member.toAnyMember().equals(address.toAnyMember()))
                .flatMap(member -> existing(member).stream())
                .toList();
    }

    Routing routing(Endpoint address, Identifier identifier) throws IOException, GrpcException, InterruptedException {
        Set<String> ids = connectToAny(address, 1, identifier);
        if (ids.size() > 1) {
            return Routing.PER_REQUEST;
        }
        List<Set<String>> batch = connectBatch(address, identifier);
        if (batch.stream().anyMatch(other -> other.size() > 1)) {
            return Routing.PER_REQUEST;
        }
        return batch.stream().allMatch(ids::containsAll) ? Routing.ONE_MEMBER : Routing.PER_CONNECTION;
    }

    /** Tries twice, because a load balancer may select a member that hangs or has just stopped. */
    private Set<String> connectToAny(Endpoint address, int samples, Identifier identifier)
            throws IOException, GrpcException, InterruptedException {
        try {
            return connect(address, samples, identifier);
        } catch (IOException _) {
            return connect(address, samples, identifier);
        }
    }

    /** Whether the response may be from the endpoint's member. Some responses, such as Defragment's, have no header. */
    static boolean isFrom(Endpoint member, ResponseHeader header) {
        String wanted = member.memberId().orElse(PROXY_ID);
        return header.getMemberId() == 0
                || wanted.equals(PROXY_ID)
                || wanted.equals(Long.toHexString(header.getMemberId()));
    }

    /** Returns the members that have responded on each connection. */
    private List<Set<String>> connectBatch(Endpoint address, Identifier identifier) throws InterruptedException {
        return FanOut.poll(scheduler, Collections.nCopies(BATCH, address), _ -> {
            try {
                return connect(address, 1, identifier);
            } catch (IOException | GrpcException _) {
                // The load balancer may have selected a member that is down.
                return Set.of();
            }
        });
    }

    /**
     * Opens a connection, and returns the members that respond on it. Keeps it if it is the first to one member.
     *
     * @param samples how many requests to send at first; the rest follow only if the connection may be kept
     */
    private Set<String> connect(Endpoint address, int samples, Identifier identifier)
            throws IOException, GrpcException, InterruptedException {
        Connection connection = channel.connect(address.toAnyMember(), timeout);
        try {
            Set<String> ids = sample(connection, samples, identifier);
            if (samples < SAMPLES) {
                if (existing(address.toMember(ids.iterator().next())).isPresent()) {
                    return ids;
                }
                ids.addAll(sample(connection, SAMPLES - samples, identifier));
            }
            if (ids.size() == 1) {
                String id = address.memberId()
                        .filter(PROXY_ID::equals)
                        .orElse(ids.iterator().next());
                identified.merge(address.toMember(id), connection, (old, next) -> old.isOpen() ? old : next);
            }
            return ids;
        } finally {
            if (!identified.containsValue(connection)) {
                connection.close();
            }
        }
    }

    /** Fails if any request fails, because that one may have gone to another member. */
    private Set<String> sample(Connection connection, int count, Identifier identifier)
            throws IOException, GrpcException, InterruptedException {
        Set<String> ids = ConcurrentHashMap.newKeySet();
        Queue<Exception> failures = new ConcurrentLinkedQueue<>();
        var _ = FanOut.poll(scheduler, Collections.nCopies(count, connection), _ -> {
            try {
                return ids.add(identifier.idAt(connection));
            } catch (IOException | GrpcException e) {
                return failures.add(e);
            }
        });
        if (ids.size() < 2 && failures.peek() instanceof GrpcException rejection) {
            throw rejection;
        }
        if (ids.size() < 2 && failures.peek() instanceof IOException failure) {
            throw failure;
        }
        return ids;
    }
}
