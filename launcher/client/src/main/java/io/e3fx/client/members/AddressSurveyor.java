package io.e3fx.client.members;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Reply;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.members.AddressSurvey.Cluster;
import io.e3fx.client.members.AddressSurvey.Read;
import io.e3fx.client.members.AddressSurvey.Visit;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FanOut;
import io.e3fx.client.transport.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Decides whether several addresses lead to one cluster with one set of data. Thread-safe; a survey blocks.
 *
 * <p>Equal cluster IDs prove nothing: clusters that were bootstrapped with the same flags have the same ID, and {@code
 * --force-new-cluster} keeps it. So member lists and revisions are compared too. Both change while a survey runs, so a
 * difference counts only if a second round of linearizable reads confirms it.
 */
public final class AddressSurveyor {

    /** The limits for the surveyor's client. A request fails after five seconds, as with etcdctl. */
    public static final ClientLimits LIMITS =
            ClientLimits.defaults().withTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(5));

    private final ClusterClient client;
    private final boolean reads;
    private final Scheduler scheduler;
    private final Map<Endpoint, ClusterClient> clients = new ConcurrentHashMap<>();

    /**
     * Creates a surveyor.
     *
     * @param client a client that accepts responses from any cluster
     * @param reads whether to send linearizable reads; without them, only cluster IDs are compared. Pass false for the
     *     v2 API, in which each such read is a Raft proposal.
     */
    public AddressSurveyor(ClusterClient client, boolean reads, Scheduler scheduler) {
        this.client = client;
        this.reads = reads;
        this.scheduler = scheduler;
    }

    /** Returns the client for one address. It has its own login, because a token is valid in only one cluster. */
    public ClusterClient at(Endpoint address) {
        return clients.computeIfAbsent(address, client::withOwnLogin);
    }

    /** Sends two requests to each address, and two more if the responses differ. */
    public AddressSurvey run(List<Endpoint> addresses) throws InterruptedException {
        List<Visit> first = FanOut.poll(scheduler, addresses, this::visit);
        long views = first.stream()
                .filter(visit -> visit.hasQuorum() || visit.read() instanceof Read.NeedsLogin)
                .map(visit -> List.of(visit.read(), visit.memberIds()))
                .distinct()
                .count();
        if (views <= 1) {
            return new AddressSurvey(first, clusters(first, Map.of()), Map.of());
        }
        List<Visit> second = FanOut.poll(scheduler, first, visit -> visit.hasQuorum() ? revisit(visit) : visit);
        Map<Endpoint, Object> traits = new HashMap<>();
        for (int i = 0; i < second.size(); i++) {
            Visit visit = second.get(i);
            if (visit.hasQuorum()
                    && !visit.members().isEmpty()
                    && visit.memberIds().equals(first.get(i).memberIds())) {
                traits.put(visit.address(), visit.memberIds());
            }
        }
        List<Cluster> clusters = clusters(second, traits);
        return clusters.size() > 1 ? new AddressSurvey(second, clusters, Map.of()) : compareRevisions(first, second);
    }

    /**
     * Within one cluster, a linearizable read never returns a lower revision than an earlier one. If it does, the
     * members have diverged, or belong to separate clusters with the same IDs.
     */
    private AddressSurvey compareRevisions(List<Visit> first, List<Visit> second) throws InterruptedException {
        long reached = first.stream()
                .flatMapToLong(visit -> visit.revision().stream())
                .max()
                .orElse(0);
        Map<Endpoint, Long> revisions = new LinkedHashMap<>();
        second.forEach(visit -> visit.revision().ifPresent(revision -> revisions.put(visit.address(), revision)));
        Map<Boolean, List<Endpoint>> byLag = revisions.keySet().stream()
                .collect(Collectors.partitioningBy(address -> revisions.getOrDefault(address, reached) < reached));
        List<Endpoint> behind = byLag.getOrDefault(true, List.of());
        List<Endpoint> ahead = byLag.getOrDefault(false, List.of());
        if (behind.isEmpty() || ahead.isEmpty()) {
            return new AddressSurvey(second, clusters(second, Map.of()), Map.of());
        }
        if (!areSeparate(stats(ahead), stats(behind))) {
            return new AddressSurvey(second, clusters(second, Map.of()), Collections.unmodifiableMap(revisions));
        }
        Map<Endpoint, Object> traits = new HashMap<>();
        revisions.keySet().forEach(address -> traits.put(address, behind.contains(address)));
        return new AddressSurvey(second, clusters(second, traits), Map.of());
    }

    /** Whether one member ID responds on both sides, or the sides follow different leaders. */
    private static boolean areSeparate(List<MemberStats> ahead, List<MemberStats> behind) {
        return ahead.stream()
                .anyMatch(one -> behind.stream()
                        .anyMatch(other -> one.id().equals(other.id())
                                || (one.leaderId().isPresent()
                                        && other.leaderId().isPresent()
                                        && !one.leaderId().equals(other.leaderId()))));
    }

    private List<MemberStats> stats(List<Endpoint> addresses) throws InterruptedException {
        return FanOut.poll(scheduler, addresses, this::stats).stream()
                .flatMap(Optional::stream)
                .map(Reply::value)
                .toList();
    }

    private Optional<Reply<MemberStats>> stats(Endpoint address) throws InterruptedException {
        try {
            return Optional.of(at(address).stats());
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }

    /**
     * Groups the addresses by cluster ID and by trait. An address without a trait joins the first group with its ID.
     * One that rejects a login which another address accepts has other users, so it belongs to another cluster.
     *
     * @param traits values that are proven to be equal for all addresses of one cluster
     */
    private static List<Cluster> clusters(List<Visit> visits, Map<Endpoint, Object> traits) {
        boolean isLoggedIn = visits.stream().anyMatch(Visit::hasQuorum);
        Map<List<?>, List<Visit>> groups = new LinkedHashMap<>();
        for (Visit visit : visits) {
            if (visit.clusterId().isPresent() || (isLoggedIn && visit.read() instanceof Read.NeedsLogin)) {
                Object trait = Optional.ofNullable(traits.get(visit.address()))
                        .or(() -> visits.stream()
                                .filter(other -> other.clusterId().equals(visit.clusterId()))
                                .flatMap(other -> Optional.ofNullable(traits.get(other.address())).stream())
                                .findFirst())
                        .orElse(Set.of());
                groups.computeIfAbsent(List.of(visit.clusterId(), trait), _ -> new ArrayList<>())
                        .add(visit);
            }
        }
        return groups.values().stream()
                .map(group -> new Cluster(
                        group.getFirst().clusterId(),
                        group.stream().map(Visit::address).toList(),
                        group.getFirst().members().stream()
                                .map(MemberObserver::name)
                                .sorted()
                                .toList()))
                .toList();
    }

    /** Lists the members first, because that needs no quorum, and so shows whether anything responds at all. */
    private Visit visit(Endpoint address) throws InterruptedException {
        Visit listed;
        try {
            listed = list(address);
        } catch (EtcdException failure) {
            if (failure.isFromLearner()) {
                return new Visit(address, stats(address).flatMap(Reply::clusterId), List.of(), new Read.Skipped());
            }
            Read read = failure.needsLogin()
                    ? new Read.NeedsLogin()
                    : failure.isTransient() ? new Read.Failed(failure) : new Read.Skipped();
            listed = new Visit(address, Optional.empty(), List.of(), read);
        }
        return reads && listed.read() instanceof Read.Skipped ? read(listed) : listed;
    }

    /** Lists the members after the read, so that the list includes every change that the first round saw. */
    private Visit revisit(Visit before) throws InterruptedException {
        Visit read = read(before);
        if (!read.hasQuorum()) {
            return read;
        }
        try {
            return new Visit(
                    read.address(), read.clusterId(), list(read.address()).members(), read.read());
        } catch (EtcdException _) {
            return new Visit(read.address(), read.clusterId(), List.of(), read.read());
        }
    }

    private Visit list(Endpoint address) throws EtcdException, InterruptedException {
        Reply<List<Member>> list = at(address).members();
        boolean isProxy = list.value().stream().anyMatch(member -> member.id().equals(MemberLocator.PROXY_ID));
        // A gRPC proxy lists only itself, so its response says nothing about the cluster.
        return isProxy
                ? new Visit(address, Optional.empty(), List.of(), new Read.Skipped())
                : new Visit(address, list.clusterId(), list.value(), new Read.Skipped());
    }

    private Visit read(Visit listed) throws InterruptedException {
        try {
            Reply<?> reply = at(listed.address()).confirm();
            return new Visit(
                    listed.address(),
                    reply.clusterId().or(listed::clusterId),
                    listed.members(),
                    new Read.Succeeded(reply.etcdIndex()));
        } catch (EtcdException failure) {
            return new Visit(listed.address(), listed.clusterId(), listed.members(), outcome(failure));
        }
    }

    private static Read outcome(EtcdException failure) {
        if (failure.needsLogin()) {
            return new Read.NeedsLogin();
        }
        if (failure.is(Reason.PERMISSION_DENIED)) {
            // etcd checks permissions only after a quorum has confirmed the read.
            return new Read.Succeeded(OptionalLong.empty());
        }
        return failure.isFromLearner() ? new Read.Skipped() : new Read.Failed(failure);
    }
}
