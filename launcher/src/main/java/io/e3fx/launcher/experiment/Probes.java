package io.e3fx.launcher.experiment;

import com.google.protobuf.ByteString;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.RejectedException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.admin.RaftStatus;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.experiment.Observation.Operation;
import io.e3fx.messages.RangeRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sends probe requests to individual members, without changing any key or revision. All requests except reads use the
 * member's admin token, so they work while auth is enabled. Confined to one thread.
 */
final class Probes implements AutoCloseable {

    /** The timeout for probes that should fail quickly. It equals four election timeouts of a local cluster. */
    static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    /** The timeout for probes that should wait for the member's response. It exceeds a member's own request timeout. */
    static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);

    private final ClusterLayout layout;
    private final ClientLimits limits;
    private final Map<String, AdminClient> admins = new HashMap<>();

    /** The clients for reads, by member. They stay open, because logging in again would need a quorum. */
    private final Map<String, V3Client> readers = new HashMap<>();

    Probes(ClusterLayout layout, Duration timeout) {
        this.layout = layout;
        this.limits = ClientLimits.defaults().withStrictTimeouts(timeout, timeout);
    }

    /**
     * Writes an empty Raft entry through the member. Returns true if the member applied it, which implies that it
     * applied all earlier entries.
     */
    boolean write(String member) throws InterruptedException {
        try {
            admin(member).barrier();
            return true;
        } catch (EtcdException | IOException _) {
            disconnect(member);
            return false;
        }
    }

    /** Reads the member's Raft status; empty if the member does not respond. */
    Optional<RaftStatus> status(String member) throws InterruptedException {
        try {
            return Optional.of(admin(member).raft());
        } catch (EtcdException | IOException _) {
            disconnect(member);
            return Optional.empty();
        }
    }

    /** Returns the leader with the highest term among the given members. */
    Optional<Observation.Leader> leader(List<String> members) throws InterruptedException {
        Optional<Observation.Leader> leader = Optional.empty();
        for (String member : members) {
            long raftTerm = leader.map(Observation.Leader::raftTerm).orElse(-1L);
            Optional<RaftStatus> status = status(member).filter(one -> one.isLeader() && one.raftTerm() > raftTerm);
            if (status.isPresent()) {
                leader = Optional.of(new Observation.Leader(member, status.get().raftTerm()));
            }
        }
        return leader;
    }

    /** Sends one request and measures its duration. Returns empty if the request is a read that auth denies. */
    Optional<Observation.Request> request(String member, Operation operation) throws InterruptedException {
        long startNanos = System.nanoTime();
        Optional<Boolean> served = switch (operation) {
            case WRITE -> Optional.of(write(member));
            case SERIALIZABLE_READ, LINEARIZABLE_READ -> read(member, operation);
        };
        Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
        return served.map(isServed -> new Observation.Request(member, operation, isServed, took));
    }

    private Optional<Boolean> read(String member, Operation operation) throws InterruptedException {
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("health"))
                .setCountOnly(true)
                .setSerializable(operation == Operation.SERIALIZABLE_READ)
                .build();
        try {
            var _ = reader(member).calls().call(V3Method.RANGE, range);
            return Optional.of(true);
        } catch (RejectedException e) {
            return e.is(Reason.PERMISSION_DENIED) || e.mayNeedLogin() ? Optional.empty() : Optional.of(false);
        } catch (EtcdException | IOException _) {
            return Optional.of(false);
        }
    }

    private V3Client reader(String member) throws IOException {
        V3Client reader = readers.get(member);
        if (reader == null) {
            reader = new V3Client(
                    List.of(layout.member(member).endpoint()),
                    layout.access().options().withLimits(limits));
            readers.put(member, reader);
        }
        return reader;
    }

    private AdminClient admin(String member) throws IOException {
        AdminClient admin = admins.get(member);
        if (admin == null) {
            admin = new MemberAdmin(layout.member(member), limits).client();
            admins.put(member, admin);
        }
        return admin;
    }

    /** Makes the next request reload the member's admin token, because the token changes with each start. */
    void disconnect(String member) {
        Optional.ofNullable(admins.remove(member)).ifPresent(AdminClient::close);
    }

    @Override
    public void close() {
        admins.values().forEach(AdminClient::close);
        readers.values().forEach(V3Client::close);
    }
}
