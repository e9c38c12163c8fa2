package io.e3fx.launcher.health;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.http.Request;
import io.e3fx.client.maintenance.Maintenance.Errors;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.members.PeerConnections;
import io.e3fx.client.members.PublishedStatus;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.health.MemberFacts.Presence;
import io.e3fx.launcher.usage.Space;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the metrics, health endpoint and certificates of members. It never sends a password. Thread-safe; reads block. */
public final class FactsReader {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The timeout for a port that a firewall may hide. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(2);

    private static final long MAX_METRICS_BYTES = 4 << 20;
    private static final String METRICS = "/metrics";
    private static final int MAX_SHARED_SCRAPES = 10;
    private static final int MAX_SHARED_FAILURES = 3;
    private static final Duration MAX_UNCLAIMED_AGE = Duration.ofSeconds(1);
    private static final Pattern ALARM = Pattern.compile("\"reason\":\"ALARM (\\w+)\"");
    private static final Pattern HEALTHY = Pattern.compile("\"health\":\"true\"");

    private final ClientOptions options;
    private final Optional<Endpoint> metricsUrl;

    /** Maps each member's client URL to the URL that last served its metrics. */
    private final Map<Endpoint, Endpoint> sources = new ConcurrentHashMap<>();

    private final Map<String, Scrape> unclaimed = new ConcurrentHashMap<>();

    /** The newest status in any metrics, by the ID of the member that they name. */
    private final Map<String, PublishedStatus> published = new ConcurrentHashMap<>();

    private final Set<Endpoint> directPeers = ConcurrentHashMap.newKeySet();

    /**
     * Creates a reader.
     *
     * @param metricsUrl the URL of one member's metrics listener. For each other member, the reader tries the same port
     *     on that member's host.
     */
    public FactsReader(ClientOptions client, Optional<Endpoint> metricsUrl) {
        ClientOptions plain = ClientOptions.defaults()
                .withEnvironment(client.environment())
                .withTunnel(client.tunnel())
                .withListener(client.listener())
                // etcd's metrics have about 165 kB, and 12 kB with gzip.
                .withHeaders(Map.of("Accept-Encoding", "gzip"));
        this.options = client.tls().map(plain::withTls).orElse(plain);
        this.metricsUrl = metricsUrl;
    }

    /**
     * Returns {@code previous} updated with the member's current metrics and, if requested, its certificate. If the
     * member is down, only the certificate is read, because an expired certificate can make a member appear down.
     */
    public MemberFacts read(ObservedMember member, MemberFacts previous, Duration window, boolean readsCertificate)
            throws InterruptedException {
        MemberCertificates certificates = certificates(member, previous, readsCertificate);
        if (!member.observedState().isUp()) {
            Presence presence = isWaiting(member) ? Presence.WAITING : Presence.SILENT;
            return new MemberFacts(
                    previous.quotaBytes(), certificates, previous.metrics(), previous.process(), presence);
        }
        Optional<Scrape> scrape = scrape(member);
        OptionalLong quota = member.status().stream()
                .flatMap(status -> Stream.of(
                        status.quotaBytes(), scrape.map(Scrape::quotaBytes).orElse(previous.quotaBytes())))
                .flatMapToLong(OptionalLong::stream)
                .findFirst();
        Optional<Scrape> own = scrape.filter(found -> isFrom(member, found));
        boolean isStatusDenied = member.published().isPresent() || member.observedState() == ObservedState.ROLE_UNKNOWN;
        if (isStatusDenied) {
            quota = own.map(Scrape::quotaBytes).orElse(previous.quotaBytes());
        }
        return new MemberFacts(
                quota,
                certificates,
                own.map(next -> previous.metrics().with(next, window)).orElse(MetricsWindow.EMPTY),
                own.map(previous.process()::with).orElse(previous.process()),
                Presence.RESPONDING);
    }

    private boolean isWaiting(ObservedMember member) throws InterruptedException {
        for (Endpoint source : metricsListeners(member.clientUrl().map(Endpoint::new))) {
            Optional<Scrape> own = scrape(source, SHORT_TIMEOUT).filter(found -> isFrom(member, found));
            if (own.isPresent()) {
                return isLeaderless(own.get());
            }
        }
        return false;
    }

    private static boolean isLeaderless(Scrape scrape) {
        // A gRPC proxy also exports the gauge, but has no member ID.
        return scrape.memberId().isPresent()
                && scrape.value(Scrape.HAS_LEADER, "").orElse(1) == 0;
    }

    private Set<Endpoint> metricsListeners(Optional<Endpoint> client) {
        Set<Endpoint> listeners = new LinkedHashSet<>();
        metricsUrl.ifPresent(url -> {
            listeners.add(url);
            client.ifPresent(own -> listeners.add(Endpoint.parse(own.host() + ":" + url.port(), url.isSecure())));
        });
        return listeners;
    }

    private MemberCertificates certificates(ObservedMember member, MemberFacts facts, boolean readsServer) {
        MemberCertificates previous = facts.certificates();
        Optional<TlsHandshake.Presented> server = previous.server();
        if (readsServer) {
            boolean checksName = !member.observedState().isUp();
            server = member.clientUrl()
                    .map(Endpoint::new)
                    .filter(Endpoint::isSecure)
                    .flatMap(url -> TlsHandshake.of(options, TIMEOUT).inspect(url, checksName));
        }
        Instant now = options.scheduler().instant();
        boolean hasReturned = member.observedState().isUp() && facts.presence() != Presence.RESPONDING;
        boolean hasRestarted = facts.process().restarts().stream().anyMatch(previous.peerReadAt()::isBefore);
        boolean isPeerDue = hasReturned || hasRestarted || previous.isPeerDue(now);
        if (options.tunnel().isPresent() || !isPeerDue) {
            return new MemberCertificates(server, previous.peer(), previous.peerReadAt());
        }
        Optional<Endpoint> peer = MemberCertificates.peerAddress(member, directPeers);
        peer.ifPresent(directPeers::add);
        return new MemberCertificates(
                server,
                peer.flatMap(TlsHandshake.of(options, SHORT_TIMEOUT)::inspectPeer),
                peer.isPresent() ? now : previous.peerReadAt());
    }

    boolean acceptsConnections(Endpoint address) {
        try (var _ = TlsHandshake.of(options, SHORT_TIMEOUT).connect(address)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the metrics URL, if the member there reports that it has no leader. */
    Optional<Endpoint> leaderlessMetricsUrl() throws InterruptedException {
        if (metricsUrl.isEmpty()) {
            return Optional.empty();
        }
        return scrape(metricsUrl.get(), SHORT_TIMEOUT)
                .filter(FactsReader::isLeaderless)
                .flatMap(_ -> metricsUrl);
    }

    /**
     * Tries each possible metrics URL, and returns the first scrape that has the member's ID. If no scrape has that ID,
     * returns the scrape of the member's client URL. Behind a proxy, that scrape may come from another member.
     */
    private Optional<Scrape> scrape(ObservedMember member) throws InterruptedException {
        Endpoint client = member.address();
        Set<Endpoint> candidates = new LinkedHashSet<>();
        Optional.ofNullable(sources.get(client)).ifPresent(candidates::add);
        candidates.addAll(metricsListeners(Optional.of(client)));
        candidates.add(client);
        Optional<Scrape> proxied = Optional.empty();
        for (Endpoint source : candidates) {
            Optional<Scrape> scrape =
                    member.route().kind().isShared() ? scrapeShared(source, member) : scrape(source, TIMEOUT);
            if (scrape.isPresent() && isFrom(member, scrape.get())) {
                sources.put(client, source);
                return scrape;
            }
            proxied = source.equals(client) ? scrape : proxied;
        }
        return proxied;
    }

    private Optional<Scrape> scrape(Endpoint source, Duration timeout) throws InterruptedException {
        return readMetrics(source, timeout)
                .map(text -> Scrape.parse(text, options.scheduler().instant()));
    }

    /** Reads until a load balancer selects the member. What it reads from other members is kept for their turn. */
    private Optional<Scrape> scrapeShared(Endpoint source, ObservedMember member) throws InterruptedException {
        Instant oldest = options.scheduler().instant().minus(MAX_UNCLAIMED_AGE);
        unclaimed.values().removeIf(scrape -> scrape.at().isBefore(oldest));
        // The load balancer may select a member that hangs, so a timeout is short, and does not end the search.
        int failures = 0;
        for (int i = 0;
                i < MAX_SHARED_SCRAPES && failures < MAX_SHARED_FAILURES && !unclaimed.containsKey(member.id());
                i++) {
            Optional<Scrape> scrape = scrape(source, SHORT_TIMEOUT);
            Optional<String> id = scrape.flatMap(Scrape::memberId);
            id.ifPresent(found -> unclaimed.put(found, scrape.orElseThrow()));
            failures += id.isEmpty() ? 1 : 0;
        }
        return Optional.ofNullable(unclaimed.remove(member.id()));
    }

    private static boolean isFrom(ObservedMember member, Scrape scrape) {
        return scrape.memberId().equals(Optional.of(member.id()));
    }

    public OptionalLong quota(Endpoint member) throws InterruptedException {
        return metrics(member).map(Space::parseQuota).orElse(OptionalLong.empty());
    }

    public Optional<String> metrics(Endpoint member) throws InterruptedException {
        return metrics(member, TIMEOUT);
    }

    /** Returns the text of {@code /metrics} for the member with this client URL. */
    public Optional<String> metrics(Endpoint member, Duration timeout) throws InterruptedException {
        return readMetrics(sources.getOrDefault(member, member), timeout);
    }

    /** Returns the metrics for the polls of the members, which thereby share this reader's other reads. */
    public PeerConnections.Metrics forPolls(Duration timeout) {
        return new PeerConnections.Metrics() {
            @Override
            public Optional<String> read(Endpoint member) throws InterruptedException {
                return metrics(member, timeout);
            }

            @Override
            public Optional<PublishedStatus> latest(String memberId) {
                return Optional.ofNullable(published.get(memberId));
            }
        };
    }

    private Optional<String> readMetrics(Endpoint source, Duration timeout) throws InterruptedException {
        long requestedNanos = options.scheduler().nanoTime();
        Optional<String> text = get(source, METRICS, timeout);
        text.flatMap(metrics -> PublishedStatus.parse(metrics, requestedNanos))
                .ifPresent(status -> published.merge(status.memberId(), status, FactsReader::newer));
        return text;
    }

    private static PublishedStatus newer(PublishedStatus known, PublishedStatus next) {
        return next.requestedNanos() - known.requestedNanos() >= 0 ? next : known;
    }

    /**
     * Reads the first alarm from {@code /health}, which needs no login and does not name the alarm's member. Returns
     * empty if the response does not show whether there is an alarm.
     */
    Optional<Errors> alarms(Endpoint member) throws InterruptedException {
        // With serializable=true, etcd checks the alarms and does not wait for a quorum.
        String health = get(sources.getOrDefault(member, member), "/health?serializable=true", TIMEOUT)
                .orElse("");
        Matcher alarm = ALARM.matcher(health);
        if (!alarm.find()) {
            return HEALTHY.matcher(health).find() ? Optional.of(Errors.NONE) : Optional.empty();
        }
        return Optional.of(Errors.parse(List.of("alarm:" + alarm.group(1))));
    }

    private Optional<String> get(Endpoint source, String target, Duration timeout) throws InterruptedException {
        ClientLimits limits = ClientLimits.defaults().withReadTimeout(timeout).withMaxReplyBytes(MAX_METRICS_BYTES);
        try (V2Client http = new V2Client(List.of(source), options.withLimits(limits))) {
            return Optional.of(
                    http.send(Request.parse("GET", target, Optional.empty())).body());
        } catch (EtcdException _) {
            return Optional.empty();
        }
    }
}
