package io.e3fx.app.session;

import io.e3fx.app.session.activity.ClusterActivity;
import io.e3fx.app.session.connection.Clients;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ConnectionWriteRule;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.Polling;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.session.history.EtcdRevisions;
import io.e3fx.app.session.history.PastKeys;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.app.session.members.ClusterMembership;
import io.e3fx.app.session.members.EtcdWriteProbe;
import io.e3fx.app.session.members.MemberData;
import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.app.session.members.MemberPollLoop;
import io.e3fx.app.session.members.MemberReads;
import io.e3fx.app.session.members.StandIns;
import io.e3fx.app.session.members.WatchLoop;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.members.WriteProbe;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.session.requests.RawRequests;
import io.e3fx.app.session.requests.RequestLog;
import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientException;
import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.http.RawReply;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.KeyHistory;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.members.AddressSurveyor;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.MemberLocator;
import io.e3fx.client.members.MemberObserver;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.v2.V2Client;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.ValueSample;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.health.Evidence;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.health.HealthProbe;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.transfer.DatabaseGauge;
import io.e3fx.launcher.usage.ClusterScan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One connection to a cluster: its keys, its watch and the state of its members. Owns its threads and stops them in
 * {@link #close()}. Thread-safe.
 */
public final class Session implements KeyspaceSession, RawRequests {

    private static final Duration POLL_CONNECT = Duration.ofMillis(700);
    private static final Duration POLL_RESPONSE = Duration.ofMillis(1500);

    private volatile ConnectionSettings access;
    private final ClusterIdentity cluster;
    private final ConnectionWriteRule writeRule;
    private final ClusterClient client;
    private final ClusterClient pollClient;
    private final Optional<ClusterLeases> leases;
    private final ClusterClient anyClusterClient;
    private final ClusterClient probeClient;
    private final V2Client http;
    private final ExecutorService executor;
    private final KeyAccess keys;
    private final WatchLoop watch;
    private final MemberPollLoop poll;
    private final List<Runnable> loops;
    private final EtcdWriteProbe writeProbe;
    private final FactsReader facts;
    private final MemberProbes probes;
    private final HealthProbe health;
    private final ProcessTunnel.Hold tunnel;
    private volatile ObservedCluster lastPoll = ObservedCluster.NOTHING;
    private volatile boolean isProbing = true;

    /**
     * Creates a session, which does not connect until {@link #start()}. Listeners are called on the session's threads.
     *
     * @param access the connection settings; a {@link MemberLocator} discovers the other members
     * @param feed receives watch updates
     * @param members receives the state of the members
     * @param requests receives each request
     * @param observedStates receives the state of each endpoint after every member poll
     * @param seen what has responded at each address so far
     */
    public Session(
            ConnectionSettings access,
            Consumer<? super WatchUpdate> feed,
            Consumer<? super MemberPoll> members,
            Consumer<? super LoggedRequest> requests,
            Consumer<Map<Endpoint, ObservedState>> observedStates,
            PasswordGuard.Sightings seen) {
        Scheduler clock = access.scheduler();
        this.access = access;
        this.cluster = access.newIdentity(seen);
        this.writeRule = new ConnectionWriteRule(access.initialWriteState());
        ClientOptions options = access.options(cluster).withWriteRule(writeRule);
        RequestLog actions = new RequestLog(LoggedRequest.Origin.ACTION, clock, requests);
        RequestLog pollLog = new RequestLog(LoggedRequest.Origin.POLL, clock, requests);
        ClientLimits pollLimits = ClientLimits.defaults().withTimeouts(POLL_CONNECT, POLL_RESPONSE);
        this.client = Clients.open(access, options.withListener(actions));
        this.pollClient = Clients.open(access, options.withLimits(pollLimits).withListener(pollLog));
        leases = client instanceof V3Client v3 && pollClient instanceof V3Client polls
                ? Optional.of(new ClusterLeases(v3.leases(), polls.leases(), access.scheduler()))
                : Optional.empty();
        this.anyClusterClient = Clients.open(
                access,
                optionsForAnyCluster()
                        .withWriteRule(writeRule)
                        .withLimits(pollLimits)
                        .withListener(pollLog));
        // Until the user has chosen one, the survey must log in to find out whether the addresses lead to several
        // clusters.
        boolean maySplit = access.expectedId().isEmpty() && access.endpoints().size() > 1;
        PasswordGuard guard = cluster.passwordGuard();
        this.probeClient = Clients.open(
                access,
                access.optionsForAnyCluster()
                        .withPasswordGuard(maySplit ? guard.onceAnAddressChanges() : guard)
                        .withWriteRule(writeRule)
                        .withLimits(AddressSurveyor.LIMITS)
                        .withListener(pollLog));
        this.http = client instanceof V2Client same
                ? same
                : Clients.v2(
                        access.endpoints(),
                        optionsForAnyCluster().withWriteRule(writeRule).withListener(actions));
        this.writeProbe = new EtcdWriteProbe(
                access.endpoints(),
                optionsForAnyCluster().withWriteRule(writeRule).withLimits(pollLimits),
                cluster);
        this.executor = clock.executor("session");
        this.watch = new WatchLoop(client, access.start(), cluster, feed, clock);
        this.keys = client instanceof V3Client v3 ? keysOf(v3) : client.keys();
        this.facts = new FactsReader(
                options.withListener(pollLog), access.metricsUrl().map(Endpoint::new));
        this.probes = new MemberProbes(facts, executor, clock);
        this.health = new HealthProbe(probeClient, facts, clock, HealthProbe.INTERVAL);
        if (access.localId().isPresent()) {
            health.proposeOnlyOnChange();
        }
        Consumer<MemberPoll> probing = polled -> {
            lastPoll = polled.cluster();
            rememberMembers(polled.cluster().unlessAnonymous());
            probe(polled.cluster());
            cluster.diverged(health.evidence().survey().divergedRevisions().keySet());
        };
        this.poll = new MemberPollLoop(
                pollClient,
                access,
                new StandIns(access, anyClusterClient, cluster, this::useEndpoints),
                watch,
                anyClusterClient,
                facts.forPolls(POLL_RESPONSE),
                executor,
                probing.andThen(members),
                observedStates.andThen(this::use));
        this.loops = List.of(
                () -> Polling.supervise(
                        clock, watch, problem -> feed.accept(new WatchUpdate.Stale(problem, clock.instant()))),
                () -> Polling.supervise(
                        clock,
                        poll,
                        problem -> members.accept(
                                MemberPoll.at(clock.instant(), new ObservedCluster(List.of(), Optional.of(problem))))));
        this.tunnel = access.hold();
    }

    private synchronized void rememberMembers(ObservedCluster view) {
        Optional<String> id = cluster.id();
        if (id.isEmpty() || view.upCount() == 0 || access.localId().isPresent()) {
            return;
        }
        if (health.evidence().survey().clusters().size() > 1) {
            // The user has yet to select one of the clusters.
            access = access.withMembers(Optional.of(new MemberAddresses(id.get(), Map.of())));
        } else {
            access = access.withMembers(Optional.of(MemberAddresses.afterPoll(access, id.get(), view)));
        }
    }

    /** Pauses or resumes the probes that follow each poll. Does not block. */
    void setProbing(boolean shouldProbe) {
        isProbing = shouldProbe;
        ObservedCluster view = lastPoll;
        if (view.upCount() > 0 && !executor.isShutdown()) {
            probe(view);
        }
    }

    private void probe(ObservedCluster view) {
        if (!isProbing) {
            return;
        }
        health.useAddresses(access.current().endpoints());
        probes.refresh(view);
        health.setSparing(watch.pace().isHidden());
        health.refresh(view.unlessAnonymous(), round -> executor.execute(() -> checkHealth(round)));
    }

    /** Runs a round of the health probe. Only a poll reports its result or repeats it, so news must not wait for one. */
    private void checkHealth(Runnable round) {
        Evidence before = health.evidence();
        round.run();
        if (watch.pace().isHidden() && health.evidence().hasNewsSince(before)) {
            try {
                access.scheduler().sleep(HealthProbe.WHILE_UNDECIDED);
                watch.pace().wake();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public Optional<String> clusterId() {
        return clusterId(access.api());
    }

    /** Returns the {@link #clusterId()} of this API's keyspace. */
    Optional<String> clusterId(ApiVersion api) {
        return cluster.id().map(id -> keyspaceId(id, api));
    }

    @Override
    public Optional<String> expectedClusterId() {
        return access().expectedId().map(id -> keyspaceId(id, access.api()));
    }

    private String keyspaceId(String id, ApiVersion api) {
        // Add a digest of the tunnel to the ID. Clusters that were started with the same flags have the same cluster
        // ID, even if they run on different hosts.
        String host = access.route().map(route -> "-" + route.digest()).orElse("");
        return KeyspaceSession.keyspaceId(id + host, api);
    }

    /** The endpoints that are in use. */
    List<Endpoint> endpoints() {
        return client.endpoints();
    }

    /** The members' Raft indexes at the last poll; empty unless each member has reported its own. */
    List<Long> raftIndexes() {
        List<Long> indexes = new ArrayList<>();
        for (ObservedMember member : lastPoll.members()) {
            if (member.raftIndex().isEmpty() || member.published().isPresent()) {
                return List.of();
            }
            indexes.add(member.raftIndex().getAsLong());
        }
        return List.copyOf(indexes);
    }

    /** Resumes or pauses the poll of the members. */
    void setPolling(boolean isPolling) {
        poll.setPaused(!isPolling);
    }

    /**
     * Whether both sessions have the same cluster ID and an endpoint in common. The ID is not enough, because clusters
     * started with default flags share an ID.
     */
    @Override
    public boolean hasSameKeys(KeyspaceSession other) {
        return other instanceof Session session
                && clusterId().equals(other.clusterId())
                && addresses().anyMatch(own -> session.addresses().anyMatch(theirs -> Hosts.isSame(own, theirs)));
    }

    @Override
    public boolean continues(KeyspaceSession earlier) {
        if (!(earlier instanceof Session old) || clusterId().isEmpty() || !hasSameKeys(old)) {
            return false;
        }
        if (!access.environment().local().equals(old.access.environment().local())) {
            // A local cluster has been reset or restored.
            return false;
        }
        return cluster.newestIndex() >= old.cluster.newestIndex();
    }

    private Stream<Endpoint> addresses() {
        return Stream.concat(access().endpoints().stream(), client.endpoints().stream());
    }

    @Override
    public OptionalLong revision() throws EtcdException, InterruptedException {
        return access.api() == ApiVersion.V3 ? client.confirm().etcdIndex() : OptionalLong.empty();
    }

    @Override
    public synchronized void setCautions(Set<WriteCaution> cautions) {
        access = access.withCautions(cautions);
        if (cautions.contains(WriteCaution.READ_ONLY)) {
            writeRule.forbid();
        } else {
            writeRule.allow();
        }
    }

    @Override
    public ConnectionWriteRule writeRule() {
        return writeRule;
    }

    @Override
    public ConnectionSettings access() {
        // What is derived from these settings, such as a sign-in or the other API's page, must stay with this cluster.
        return access.current().expecting(cluster.id().or(access::expectedId));
    }

    @Override
    public Optional<RawRequests> rawRequests() {
        return Optional.of(this);
    }

    @Override
    public Optional<CommandCalls> commandCalls() {
        return client instanceof V3Client v3 ? Optional.of(new CommandCalls(v3.calls())) : Optional.empty();
    }

    @Override
    public RawReply run(Request request) throws EtcdException {
        try {
            if (!request.isRead() && client instanceof V3Client) {
                rejectOtherCluster();
            }
            return http.send(request);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new ClientException(request.isRead() ? Reason.UNREACHABLE : Reason.OUTCOME_UNKNOWN, "interrupted");
        }
    }

    private ClientOptions optionsForAnyCluster() {
        return access.optionsForAnyCluster().withPasswordGuard(cluster.passwordGuard());
    }

    /** A v3 session's HTTP client has no identity, because it would mix v2's indexes with the revisions. */
    private void rejectOtherCluster() throws EtcdException, InterruptedException {
        try {
            var _ = pollClient.confirm();
        } catch (EtcdException failure) {
            // Any other failure may not affect a raw request, which can need neither a quorum nor a v3 user.
            if (failure.is(Reason.OTHER_CLUSTER)) {
                throw failure;
            }
        }
    }

    @Override
    public KeyAccess keys() {
        return keys;
    }

    /**
     * Returns the client's {@code KeyAccess}, which restarts the watch when the user's permissions change. It reloads
     * the permissions whenever the connection's start directory is listed, as happens on every refresh.
     */
    private KeyAccess keysOf(V3Client reader) {
        return reader.keys().startingAt(access.start(), watch::restart);
    }

    @Override
    public Optional<PastKeys> past() {
        return client instanceof KeyHistory history ? Optional.of(new PastKeys(keys, history)) : Optional.empty();
    }

    @Override
    public Optional<PastRevisions> pastRevisions() {
        return client instanceof V3Client v3 ? Optional.of(new EtcdRevisions(v3, this::keysOf)) : Optional.empty();
    }

    @Override
    public Optional<MemberData.Source> memberData() {
        return client instanceof V3Client v3 ? Optional.of(() -> MemberData.newest(v3, access())) : Optional.empty();
    }

    @Override
    public Optional<KubernetesGuard.Sampler> sampler() {
        return client instanceof V3Client v3 ? Optional.of(bounds -> new ValueSample(v3, bounds)) : Optional.empty();
    }

    @Override
    public Optional<ClusterMembership> membership() {
        return client instanceof V3Client actions && pollClient instanceof V3Client polls
                ? Optional.of(new ClusterMembership(actions, polls, http, poll))
                : Optional.empty();
    }

    @Override
    public Optional<ClusterMaintenance> maintenance() {
        return client instanceof V3Client actionClient
                ? Optional.of(new ClusterMaintenance(actionClient.maintenance(), probes))
                : Optional.empty();
    }

    @Override
    public Optional<ClusterScan> usageScan() {
        return client instanceof V3Client v3 ? Optional.of(new ClusterScan(v3, facts::metrics)) : Optional.empty();
    }

    @Override
    public Optional<ClusterActivity> activity() {
        return client instanceof V3Client v3
                ? Optional.of(new ClusterActivity(v3.calls(), watch.interests()))
                : Optional.empty();
    }

    @Override
    public Optional<MemberReads> memberReads() {
        return Optional.of(MemberReads.of(pollClient));
    }

    @Override
    public void checkHealthAgain() {
        health.checkAgain();
    }

    @Override
    public Evidence evidence() {
        return health.evidence();
    }

    @Override
    public Optional<MemberFacts> facts(ObservedMember member) {
        return probes.facts(member);
    }

    @Override
    public Optional<ClusterLeases> leases() {
        return leases;
    }

    @Override
    public Optional<ClusterAccounts> accounts() {
        return Optional.of(new ClusterAccounts(
                client.accounts(),
                pollClient.accounts(),
                access.credentials().map(Credentials::user).or(access::certificateUser),
                this::accountsVersion));
    }

    private AccountsVersion accountsVersion() {
        if (!(pollClient instanceof V3Client)) {
            return new AccountsVersion.Unneeded();
        }
        OptionalLong revision = probes.authRevision(lastPoll);
        return revision.isPresent() ? new AccountsVersion.Known(revision.getAsLong()) : new AccountsVersion.Unknown();
    }

    @Override
    public Optional<WriteProbe> writeProbe() {
        return Optional.of(writeProbe);
    }

    @Override
    public void start() {
        loops.forEach(executor::execute);
    }

    @Override
    public void keepWatching(Set<KeyRange> ranges) {
        watch.interests().keep(ranges);
    }

    @Override
    public void setHidden(boolean isHidden) {
        watch.setHidden(isHidden);
    }

    @Override
    public Optional<QuotaGuard> newQuotaGuard() {
        if (!(pollClient instanceof V3Client v3)) {
            return Optional.empty();
        }
        DatabaseGauge gauge = new DatabaseGauge(v3, facts::metrics);
        gauge.useMembers(lastPoll);
        return Optional.of(gauge.newGuard());
    }

    @Override
    public void reconnect() {
        watch.restart();
    }

    @Override
    public boolean isTryingOtherMembers() {
        return watch.isTryingStandIns();
    }

    @Override
    public void retryNow() {
        List<Endpoint> current = access().endpoints();
        if (access.localId().isPresent() && Collections.disjoint(current, client.endpoints())) {
            // All members in use have moved. Do not wait for a poll to find that out.
            useEndpoints(current);
        }
        watch.retryNow();
        watch.pace().wake();
    }

    /**
     * Restricts the client to the members that are connected to the leader, because other members may return stale
     * data. There is no such restriction if no member is connected.
     */
    void use(Map<Endpoint, ObservedState> observedStates) {
        useEndpoints(MemberObserver.preferred(observedStates));
        writeProbe.useEndpoints(List.copyOf(observedStates.keySet()));
        watch.onMemberStates(observedStates);
    }

    private void useEndpoints(List<Endpoint> used) {
        client.useEndpoints(used);
        http.useEndpoints(used);
        pollClient.useEndpoints(used);
    }

    @Override
    public void close() {
        watch.close();
        executor.shutdownNow();
        writeProbe.close();
        pollClient.close();
        anyClusterClient.close();
        probeClient.close();
        client.close();
        http.close();
        tunnel.close();
    }
}
