package io.e3fx.launcher.health;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.members.AddressSurvey.Visit;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.health.Evidence.Failure;
import io.e3fx.launcher.health.Finding.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which {@link HealthCheck}s the evidence proves, and derives the findings that disprove them. Pure. */
record Proofs(ObservedCluster cluster, HealthHistory history, Evidence evidence, Instant now) {

    /** The age at which a round proves nothing: the pause, and two rounds in which an address does not respond. */
    private static final Duration MAX_ROUND_AGE = HealthProbe.INTERVAL.plusSeconds(15);

    private static final Duration MAX_COMMIT_AGE =
            MAX_ROUND_AGE.plus(HealthProbe.INTERVAL.multipliedBy(HealthProbe.ROUNDS_PER_PROPOSAL));

    Proofs {
        // Old evidence, as after the computer has slept, shows neither health nor a problem.
        if (!isRecent(evidence.startedAt(), MAX_ROUND_AGE, now)) {
            evidence = Evidence.NONE;
        }
    }

    Set<HealthCheck> proven() {
        return Stream.of(HealthCheck.values())
                .filter(check -> cluster.upCount() > 0 && isProven(check))
                .collect(Collectors.toSet());
    }

    private boolean isProven(HealthCheck check) {
        return switch (check) {
            case CLUSTER -> survey().isOneCluster();
            case LEADER -> hasOneLeader();
            case READS -> readsSucceed();
            case COMMITS ->
                evidence.committedAt()
                        .filter(at -> !evidence.isCommitPeriodic() || isRecent(at, MAX_COMMIT_AGE, now))
                        .isPresent();
            case ALARMS -> !reportedErrors().isEmpty() && hasConnected();
            case REVISIONS -> revisionsAgree();
        };
    }

    /** If the members hide their roles from this user, a linearizable read at each shows that it has a leader. */
    private boolean hasOneLeader() {
        return up().allMatch(member -> member.observedState().isConnected())
                && (cluster.reportedLeader().isPresent() || readsSucceed());
    }

    private boolean readsSucceed() {
        return evidence.readFailures().isEmpty()
                && upVoters().findAny().isPresent()
                && upVoters()
                        .allMatch(
                                member -> visit(member).filter(Visit::hasQuorum).isPresent());
    }

    /** A busy cluster's members are never seen at one index, so there the survey compares them by ordered reads. */
    private boolean revisionsAgree() {
        if (cluster.upCount() < 2) {
            long started = cluster.members().stream()
                    .filter(member -> member.observedState() != ObservedMember.ObservedState.UNSTARTED)
                    .count();
            return started == 1 && !cluster.isGrpcProxy();
        }
        Set<Optional<HealthHistory.Position>> positions =
                up().map(HealthHistory.Position::of).collect(Collectors.toSet());
        if (positions.size() == 1 && !positions.contains(Optional.empty())) {
            return true;
        }
        return (upVoters().count() > 1 || cluster.voters().size() == 1)
                && upVoters()
                        .allMatch(member -> visit(member)
                                .filter(visit -> visit.revision().isPresent())
                                .isPresent());
    }

    /**
     * Returns the errors from each source that has responded. If there is a leader, reports from partitioned members
     * are ignored, because they may include an alarm that has since been disarmed.
     */
    List<Maintenance.Errors> reportedErrors() {
        List<Maintenance.Errors> polled = cluster.members().stream()
                .filter(member -> !hasConnected() || member.observedState().isConnected())
                .flatMap(member -> member.status().stream())
                .map(Maintenance.Status::errors)
                .toList();
        return polled.isEmpty() ? evidence.errors().stream().toList() : polled;
    }

    /** Returns the findings; failed requests are omitted if a lost quorum already explains them. */
    Stream<Finding> findings(boolean lacksQuorum) {
        return Stream.<Stream<? extends Finding>>of(
                        survey().isSplit() ? Stream.of(new Finding.DifferentClusters(survey().clusters())) : leaders(),
                        lacksQuorum ? Stream.empty() : failedRequests(),
                        survey().isSplit() ? Stream.empty() : divergence().stream(),
                        unknownErrors())
                .flatMap(Function.identity());
    }

    /** Raft elects at most one leader per term, and a leader of an older term has been marked as isolated. */
    private Stream<Finding> leaders() {
        List<String> leaders = up().filter(ObservedMember::isLeader)
                .filter(member -> member.status().isPresent())
                .map(ObservedMember::name)
                .toList();
        return leaders.size() > 1 ? Stream.of(new Finding.SeveralLeaders(leaders)) : Stream.empty();
    }

    private Stream<Finding> failedRequests() {
        Map<String, String> problems = new TreeMap<>();
        evidence.readFailures().forEach((address, failure) -> {
            if (failure.isFinding()) {
                problems.put(name(address), failure.problem());
            }
        });
        Severity severity =
                survey().visits().stream().anyMatch(Visit::hasQuorum) ? Severity.WARNING : Severity.CRITICAL;
        return Stream.concat(
                evidence.commitFailure().filter(Failure::isFinding).stream()
                        .map(failure -> new Finding.CommitsFail(failure.problem())),
                problems.values().stream()
                        .limit(1)
                        .map(problem -> new Finding.ReadsFail(List.copyOf(problems.keySet()), problem, severity)));
    }

    /** The history covers learners, which reject the survey's linearizable reads. */
    private Optional<Finding> divergence() {
        Map<String, Long> revisions = new TreeMap<>();
        survey().divergedRevisions().forEach((address, revision) -> revisions.put(name(address), revision));
        if (revisions.isEmpty()) {
            revisions.putAll(history.divergedRevisions(now));
        }
        return revisions.isEmpty() ? Optional.empty() : Optional.of(new Finding.Diverged(revisions));
    }

    private Stream<Finding> unknownErrors() {
        List<String> errors = reportedErrors().stream()
                .flatMap(reported -> reported.unknown().stream())
                .distinct()
                .sorted(Comparator.naturalOrder())
                .toList();
        return errors.isEmpty() ? Stream.empty() : Stream.of(new Finding.UnknownErrors(errors));
    }

    /** Names the entered addresses that do not respond, unless another finding reports the member there. */
    List<String> silentAddresses() {
        if (cluster.upCount() == 0 || survey().isSplit()) {
            return List.of();
        }
        return survey().unidentified().stream()
                .filter(address -> cluster.members().stream()
                        .noneMatch(member -> member.route().advertised().contains(address.uri())
                                || member.clientUrl().equals(Optional.of(address.uri()))))
                .map(Endpoint::authority)
                .toList();
    }

    private AddressSurvey survey() {
        return evidence.survey();
    }

    private Optional<Visit> visit(ObservedMember member) {
        return survey().visits().stream()
                .filter(visit -> cluster.at(visit.address()).equals(Optional.of(member)))
                .findFirst();
    }

    private String name(Endpoint address) {
        return cluster.at(address).map(ObservedMember::name).orElse(address.authority());
    }

    private boolean hasConnected() {
        return up().anyMatch(member -> member.observedState().isConnected());
    }

    private Stream<ObservedMember> up() {
        return cluster.members().stream()
                .filter(member -> member.observedState().isUp());
    }

    private Stream<ObservedMember> upVoters() {
        return up().filter(member -> !member.isLearner());
    }

    private static boolean isRecent(Instant at, Duration maxAge, Instant now) {
        return Duration.between(at, now).abs().compareTo(maxAge) <= 0;
    }
}
