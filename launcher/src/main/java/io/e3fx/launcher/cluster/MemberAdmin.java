package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.admin.ClientFault;
import io.e3fx.client.admin.MemberFault;
import io.e3fx.client.admin.MemberFault.Effect;
import io.e3fx.client.admin.MemberFaults;
import io.e3fx.client.admin.RaftStatus;
import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Sends admin requests to a local member, using the token in its data directory. Immutable.
 *
 * @param shared the clients to reuse; if empty, each call opens its own
 */
public record MemberAdmin(MemberLayout member, ClientLimits limits, Optional<MemberAdmins> shared) {

    /** The timeout of a snapshot request, long enough for many keys on a slow disk. */
    private static final Duration SNAPSHOT_DEADLINE = Duration.ofMinutes(2);

    public MemberAdmin(MemberLayout member, ClientLimits limits) {
        this(member, limits, Optional.empty());
    }

    static MemberAdmin of(MemberLayout member) {
        return new MemberAdmin(member, ClientLimits.defaults());
    }

    static MemberAdmin of(MemberLayout member, MemberAdmins shared) {
        return new MemberAdmin(member, ClientLimits.defaults(), Optional.of(shared));
    }

    /** Returns an instance whose timeout is long enough for taking a snapshot. */
    static MemberAdmin forSnapshot(MemberLayout member) {
        ClientLimits limits = ClientLimits.defaults();
        return new MemberAdmin(member, limits.withTimeouts(limits.connectTimeout(), SNAPSHOT_DEADLINE));
    }

    @FunctionalInterface
    private interface Request<T> {
        T send(AdminClient admin) throws EtcdException, InterruptedException;
    }

    /** Transfers leadership to the member and waits for the transfer to complete. */
    void takeLeadership() throws ClusterException, InterruptedException {
        var _ = call("cannot become the leader", admin -> {
            admin.takeLeadership();
            return true;
        });
    }

    /** Takes a snapshot that includes all committed data. */
    SavedCluster snapshot() throws ClusterException, InterruptedException {
        return new SavedCluster(call("cannot take a snapshot", AdminClient::snapshot));
    }

    /**
     * Returns the name of the keyspace (v2 or v3) that has auth disabled while the other has it enabled. Returns empty
     * if both have the same setting, or if the member does not respond.
     */
    public Optional<String> unprotectedKeyspace() throws InterruptedException {
        return poll(AdminClient::unprotectedKeyspace).flatMap(keyspace -> keyspace);
    }

    /** Reads the quota and alarms; empty if the member does not respond. */
    Optional<SpaceQuota> quota() throws InterruptedException {
        return poll(AdminClient::quota);
    }

    /**
     * Returns a client that sends the member's admin token, so that it may change the membership even if auth is
     * enabled. The caller must close it.
     */
    V2Client membershipClient() throws IOException {
        return V2Client.withAdminToken(
                member.endpoint(), token(), member.access().guestOptions());
    }

    /** The member's view of the consensus; empty if the member does not respond. */
    public Optional<RaftStatus> raft() throws InterruptedException {
        return poll(AdminClient::raft);
    }

    /** The injected faults; empty if the member does not respond. */
    public Optional<MemberFaults> faults() throws InterruptedException {
        return poll(AdminClient::faults);
    }

    /** Like {@link #faults()}, but over the connections of {@code client}. */
    public Optional<MemberFaults> faults(V2Client client) throws InterruptedException {
        try (AdminClient admin = client.admin(member.endpoint(), token())) {
            return Optional.of(admin.faults());
        } catch (IOException | EtcdException _) {
            return Optional.empty();
        }
    }

    /** Drops all traffic between the member and its peers for the given duration. */
    void isolate(Duration duration) throws ClusterException, InterruptedException {
        var _ = call("cannot be isolated", admin -> admin.inject(new Effect.Drop(), duration));
    }

    /** Delays the member's peer traffic, replacing any earlier delay. */
    void slow(Duration latency, Duration duration) throws ClusterException, InterruptedException {
        Effect delay = new Effect.Delay(latency);
        var _ = call("cannot be slowed down", admin -> {
            List<MemberFault> before = admin.faults().faults();
            if (before.stream().anyMatch(fault -> isOtherDelay(fault, delay))) {
                replacePeerFaults(admin, before);
            }
            return admin.inject(delay, duration);
        });
    }

    /** Injects a client-facing fault, and describes the result. */
    String inject(ClientFault fault, Duration duration) throws ClusterException, InterruptedException {
        return call("cannot inject " + fault.kind(), admin -> admin.inject(fault, duration))
                .orElse(describe(fault, duration));
    }

    /** Returns text such as {@code lose-responses on /app/ for 1m}. */
    public static String describe(ClientFault fault, Duration duration) {
        return (fault.delay().isZero() ? fault.kind() : "client delay of " + TimeSpan.format(fault.delay()))
                + (fault.prefix().isEmpty() ? "" : " on " + fault.prefix()) + " for "
                + fault.count()
                        .map(count -> count.requests() == 1
                                ? "the cluster's next request within "
                                : "the cluster's next " + count.requests() + " requests within ")
                        .orElse("")
                + TimeSpan.format(duration);
    }

    /** Clears all injected faults. */
    void heal() throws ClusterException, InterruptedException {
        var _ = call("cannot be healed", admin -> {
            MemberFaults left = admin.heal();
            return left.hasNoActiveFaults() ? left : admin.shiftClock(Duration.ZERO);
        });
    }

    private static boolean isOtherDelay(MemberFault fault, Effect delay) {
        return fault.isTotal()
                && fault.effect() instanceof Effect.Delay
                && !fault.effect().equals(delay);
    }

    /**
     * Removes the injected delays, so that a new delay replaces them instead of adding to them. The admin API can only
     * clear all peer faults at once, so this method then injects the other faults again. Faults that apply to only some
     * peers are not restored.
     */
    private static void replacePeerFaults(AdminClient admin, List<MemberFault> before)
            throws EtcdException, InterruptedException {
        var _ = admin.healPeers();
        for (MemberFault fault : before) {
            if (fault.isTotal() && !(fault.effect() instanceof Effect.Delay)) {
                var _ = admin.inject(fault.effect(), fault.remaining());
            }
        }
    }

    private <T> Optional<T> poll(Request<T> request) throws InterruptedException {
        try {
            return Optional.of(send(request));
        } catch (IOException | EtcdException _) {
            return Optional.empty();
        }
    }

    private <T> T call(String problem, Request<T> request) throws ClusterException, InterruptedException {
        try {
            return send(request);
        } catch (IOException e) {
            throw new ClusterException("cannot read " + ClusterException.reason(e), e);
        } catch (EtcdException e) {
            throw new ClusterException(member.name() + " " + problem + ": " + e.getMessage(), e);
        }
    }

    private <T> T send(Request<T> request) throws IOException, EtcdException, InterruptedException {
        if (shared.isPresent()) {
            return request.send(shared.get().client(member.name(), token(), this::client));
        }
        try (AdminClient admin = client()) {
            return request.send(admin);
        }
    }

    /** Opens a client that is valid until the member restarts. The caller must close it. */
    public AdminClient client() throws IOException {
        return new AdminClient(
                member.endpoint(), token(), member.access().guestOptions().withLimits(limits));
    }

    String token() throws IOException {
        return Files.readString(member.dataDirectory().resolve("member").resolve("admin-token"))
                .trim();
    }
}
