package io.e3fx.launcher.health;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.launcher.health.Finding.Check;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The inputs of the health checks; {@link #verdict} is a pure function of them.
 *
 * @param history the history up to and including this poll
 * @param facts each member's facts, by member ID; a member has no entry until it has been probed
 * @param evidence what the {@link HealthProbe} has found
 * @param causes the known reasons why members are impaired, by member name
 * @param isQuorumDenied whether the cluster rejects linearizable reads for lack of a quorum
 */
public record Observations(
        ObservedCluster cluster,
        HealthHistory history,
        Map<String, MemberFacts> facts,
        Evidence evidence,
        Map<String, KnownCause> causes,
        Optional<CertificateChain> clientCertificate,
        boolean isQuorumDenied,
        Instant now) {

    /**
     * The longest that a normal election takes. A cluster that has no leader for longer is reported as having lost its
     * quorum.
     */
    static final Duration MAX_ELECTION = Duration.ofSeconds(4);

    public Verdict verdict() {
        List<Finding> findings = Stream.of(
                        quorum(),
                        proofs().findings(lacksQuorum()),
                        silentAddresses(),
                        alarms(),
                        new SpaceFindings(cluster, facts)
                                .findings(alarms(Alarm.Kind.NOSPACE).findAny().isPresent()),
                        members(),
                        new RedundancyFindings(cluster, history, facts, now).findings(),
                        lag(),
                        new ProcessFindings(cluster, history, facts, now).findings(),
                        performance(_ -> true),
                        versions(),
                        CertificateFindings.of(this),
                        unchecked())
                .flatMap(Function.identity())
                .toList();
        return new Verdict(findings, proofs().proven());
    }

    private Proofs proofs() {
        return new Proofs(cluster, history, evidence, now);
    }

    private boolean lacksQuorum() {
        return isQuorumDenied || (history.leaderlessSince().isPresent() && !history.isElecting(now));
    }

    /**
     * Checks for a lost quorum. Unreachable members are not taken as evidence, because members that this client cannot
     * reach may still reach each other.
     */
    private Stream<Finding> quorum() {
        if (lacksQuorum()) {
            int responding = names(member ->
                            !member.isLearner() && member.observedState().isUp())
                    .size();
            return Stream.of(new Finding.NoQuorum(responding, cluster.voters().size()));
        }
        return history.leaderlessSince().stream().map(_ -> new Finding.Unchecked(Check.LEADER, List.of()));
    }

    private Stream<Finding> alarms() {
        return Stream.of(Alarm.Kind.values())
                .filter(kind -> alarms(kind).findAny().isPresent())
                .map(kind -> new Finding.AlarmActive(
                        kind,
                        alarms(kind)
                                .map(Alarm::memberId)
                                .filter(id -> !id.equals(Alarm.NO_MEMBER))
                                .map(id -> names(member -> member.id().equals(id)).stream()
                                        .findFirst()
                                        .orElse(id))
                                .distinct()
                                .sorted()
                                .toList()));
    }

    private Stream<Alarm> alarms(Alarm.Kind kind) {
        return proofs().reportedErrors().stream()
                .flatMap(errors -> errors.alarms().stream())
                .filter(alarm -> alarm.kind() == kind);
    }

    private Stream<Finding> members() {
        Predicate<ObservedMember> isReplaced = member -> member.route().report() == MemberRoute.Report.REPLACED;
        Predicate<ObservedMember> isDown =
                isReplaced.negate().and(member -> member.observedState() == ObservedState.DOWN);
        Predicate<ObservedMember> isWaiting =
                member -> facts.getOrDefault(member.id(), MemberFacts.NONE).presence() == MemberFacts.Presence.WAITING;
        return Stream.of(
                        causes.entrySet().stream().map(known -> impaired(known.getKey(), known.getValue())),
                        findingIfAny(unexplained(isReplaced), Finding.Replaced::new),
                        findingIfAny(
                                names(_ -> cluster.isGrpcProxy()),
                                proxies -> new Finding.Unchecked(Finding.Check.GRPC_PROXY, proxies)),
                        findingIfAny(unexplained(isDown.and(isWaiting.negate())), Finding.Down::new),
                        findingIfAny(unexplained(isDown.and(isWaiting)), Finding.Waiting::new),
                        findingIfAny(
                                names(member -> member.observedState().isUp()
                                        && member.route().kind() == MemberRoute.Kind.PROXIED),
                                members -> new Finding.Unchecked(Finding.Check.PROXIED, members)),
                        findingIfAny(unexplained(ObservedMember::isUnresponsive), Finding.Unresponsive::new),
                        Stream.of(MemberRoute.Kind.values()).flatMap(this::unreachable),
                        advertisedUrlsUnreachable(),
                        findingIfAny(
                                unexplained(member -> member.observedState() == ObservedState.ISOLATED),
                                Finding.Isolated::new),
                        findingIfAny(
                                unexplained(member -> member.isLearner()
                                        && (member.observedState().isConnected()
                                                || member.route().report().isRunning())),
                                Finding.Learners::new),
                        unstarted(false),
                        unstarted(true))
                .flatMap(Function.identity());
    }

    private Finding impaired(String name, KnownCause cause) {
        Predicate<ObservedMember> isStarting = member -> cause == KnownCause.STARTING
                || (cause == KnownCause.STOPPED && member.observedState() == ObservedState.UNSTARTED);
        boolean isStartingLearner =
                names(isStarting.and(ObservedMember::isLearner)).contains(name);
        return isStartingLearner ? new Finding.Learners(List.of(name)) : new Finding.Impaired(name, cause);
    }

    private Stream<Finding> unstarted(boolean areLearners) {
        return findingIfAny(
                unexplained(member ->
                        member.observedState() == ObservedState.UNSTARTED && member.isLearner() == areLearners),
                members -> new Finding.Unstarted(members, areLearners));
    }

    private Stream<Finding> silentAddresses() {
        List<String> addresses = proofs().silentAddresses();
        List<String> members = membersAtSilentAddresses();
        if (members.isEmpty()) {
            return findingIfAny(addresses, silent -> new Finding.Unchecked(Check.ADDRESSES, silent));
        }
        boolean isSuspect = names(member -> member.route().report() == MemberRoute.Report.DISCONNECTED).stream()
                .anyMatch(members::contains);
        return Stream.of(new Finding.EnteredAddressesSilent(members, addresses, isSuspect));
    }

    /** Returns the members that may be down and have no known address, if a silent entered address is left for each. */
    private List<String> membersAtSilentAddresses() {
        List<String> members = unexplained(member -> member.observedState() == ObservedState.UNREACHABLE
                && member.route().kind() == MemberRoute.Kind.AMBIGUOUS
                && !member.route().report().isRunning());
        return members.size() <= proofs().silentAddresses().size() ? members : List.of();
    }

    private Stream<Finding> unreachable(MemberRoute.Kind route) {
        List<String> reported = membersAtSilentAddresses();
        Predicate<ObservedMember> applies = member -> member.observedState() == ObservedState.UNREACHABLE
                && !member.isUnresponsive()
                && !causes.containsKey(member.name())
                && !reported.contains(member.name())
                && member.route().kind() == route;
        boolean areRunning = names(applies.and(member -> member.clientUrl().isPresent()
                        || !member.route().report().isRunning()))
                .isEmpty();
        boolean isSuspect = cluster.members().stream()
                .filter(applies)
                .anyMatch(member ->
                        member.clientUrl().isPresent() || member.route().report() == MemberRoute.Report.DISCONNECTED);
        return findingIfAny(
                names(applies),
                members -> new Finding.Unreachable(members, route, advertised(applies), areRunning, isSuspect));
    }

    private Stream<Finding> advertisedUrlsUnreachable() {
        Predicate<ObservedMember> applies =
                member -> member.observedState().isUp() && member.route().kind() == MemberRoute.Kind.ENTERED;
        return findingIfAny(
                names(applies),
                members -> new Finding.AdvertisedUrlsUnreachable(
                        members, urls(applies, member -> member.clientUrl().stream()), advertised(applies)));
    }

    private List<String> advertised(Predicate<ObservedMember> condition) {
        return urls(condition, member -> member.route().advertised().stream());
    }

    private List<String> urls(Predicate<ObservedMember> condition, Function<ObservedMember, Stream<URI>> urls) {
        return cluster.members().stream()
                .filter(condition)
                .flatMap(urls)
                .map(URI::toString)
                .distinct()
                .toList();
    }

    private Stream<Finding> lag() {
        long due = Math.min(
                history.expectedRaftIndex(now).orElse(0), cluster.raftIndex().orElse(0));
        return cluster.members().stream()
                .filter(member -> member.observedState().isConnected()
                        && !causes.containsKey(member.name())
                        && member.raftIndex().orElse(due) < due)
                .map(member ->
                        new Finding.Lagging(member.name(), cluster.lag(member).orElseThrow()));
    }

    /** Returns the performance problems that the selected members' metrics show. */
    public Stream<Finding> performance(Predicate<ObservedMember> selected) {
        List<ObservedMember> running = cluster.members().stream()
                .filter(member -> member.observedState() != ObservedState.DOWN && !causes.containsKey(member.name()))
                .toList();
        List<Thresholds> measured = running.stream()
                .filter(selected)
                .flatMap(member -> facts(member).stream().map(known -> new Thresholds(member.name(), known.metrics())))
                .filter(member -> member.window().isCurrent(now))
                .toList();
        return Thresholds.findings(measured, running);
    }

    private Stream<Finding> versions() {
        Map<String, List<String>> versions = new TreeMap<>();
        cluster.members()
                .forEach(member -> member.version()
                        .ifPresent(version -> versions.computeIfAbsent(version, _ -> new ArrayList<>())
                                .add(member.name())));
        Stream<Finding> downgrade = cluster.members().stream()
                .filter(member -> member.observedState().isConnected())
                .flatMap(member -> member.status().flatMap(Maintenance.Status::downgradeTarget).stream())
                .limit(1)
                .map(Finding.DowngradeEnabled::new);
        return versions.size() > 1
                ? Stream.concat(downgrade, Stream.of(new Finding.MixedVersions(versions)))
                : downgrade;
    }

    private Stream<Finding> unchecked() {
        if (cluster.upCount() == 0) {
            return evidence.survey().isSplit()
                    ? Stream.empty()
                    : Stream.of(new Finding.Unchecked(Check.MEMBERS, List.of()));
        }
        if (cluster.isAnonymous()) {
            return Stream.of(new Finding.Unchecked(Check.LOGIN, List.of()));
        }
        return Stream.of(
                        unchecked(Check.STATUS, member -> member.dbSizeBytes().isEmpty()),
                        unchecked(
                                Check.LAG,
                                member -> member.raftIndex().isEmpty()
                                        && cluster.members().size() > 1),
                        unchecked(Check.PENDING, member -> facts(member).isEmpty()),
                        unchecked(
                                Check.METRICS,
                                member -> facts(member)
                                        .filter(known ->
                                                known.metrics().scrapes().isEmpty())
                                        .isPresent()),
                        unchecked(
                                Check.QUOTA,
                                member -> facts(member).isPresent()
                                        && member.dbSizeBytes().isPresent()
                                        && facts(member)
                                                .orElseThrow()
                                                .quotaBytes()
                                                .isEmpty()),
                        unchecked(
                                Check.CERTIFICATE,
                                member -> facts(member).isPresent()
                                        && isSecure(member)
                                        && certificate(member).isEmpty()))
                .flatMap(Function.identity());
    }

    private Stream<Finding> unchecked(Check check, Predicate<ObservedMember> isUnknown) {
        return findingIfAny(
                names(isUnknown.and(member -> member.observedState().isUp())),
                members -> new Finding.Unchecked(check, members));
    }

    private static boolean isSecure(ObservedMember member) {
        return member.clientUrl().filter(url -> "https".equals(url.getScheme())).isPresent();
    }

    private Optional<TlsHandshake.Presented> certificate(ObservedMember member) {
        return facts(member).flatMap(known -> known.certificates().server());
    }

    private Optional<MemberFacts> facts(ObservedMember member) {
        return Optional.ofNullable(facts.get(member.id()));
    }

    private List<String> unexplained(Predicate<ObservedMember> symptom) {
        return names(symptom.and(member -> !causes.containsKey(member.name())));
    }

    private List<String> names(Predicate<ObservedMember> condition) {
        return cluster.members().stream()
                .filter(condition)
                .map(ObservedMember::name)
                .toList();
    }

    private static Stream<Finding> findingIfAny(List<String> members, Function<List<String>, Finding> finding) {
        return members.isEmpty() ? Stream.empty() : Stream.of(finding.apply(members));
    }
}
