package io.e3fx.launcher.health;

import io.e3fx.client.EtcdDefect;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.members.AddressSurvey.Read;
import io.e3fx.client.members.AddressSurvey.Visit;
import io.e3fx.client.members.AddressSurveyor;
import io.e3fx.client.members.MaintenanceMembers;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Defects;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.V3Client;
import io.e3fx.launcher.health.Evidence.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Collects the {@link Evidence} that status polls cannot give. Each round surveys the addresses, which includes a
 * linearizable read at each, and every third round sends one proposal, unless that is {@linkplain #proposeOnlyOnChange disabled}.
 * No key is written. With the v2 API, only cluster
 * IDs are compared. Thread-safe.
 */
public final class HealthProbe {

    /** The pause between rounds for a connection that stays open. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    static final int ROUNDS_PER_PROPOSAL = 3;

    /** The pause before a failed request is first repeated. */
    public static final Duration WHILE_UNDECIDED = Duration.ofSeconds(1);

    private static final Duration SPARING_SURVEY_AGE = Duration.ofSeconds(50);
    private static final Duration WHILE_FAILING = Duration.ofSeconds(5);

    private volatile List<Endpoint> entered;
    private final boolean isV3;
    private final AddressSurveyor surveyor;
    private final FactsReader facts;
    private final Scheduler clock;
    private final Duration interval;
    private volatile Evidence evidence = Evidence.NONE;
    private volatile Instant surveyedAt = Instant.MIN;
    private volatile boolean isSparing;
    private volatile boolean isCommitPeriodic = true;

    /** The members' states when the last round began. This field and the next two are guarded by {@code this}. */
    private List<?> probedStates = List.of();

    private Instant due = Instant.MIN;
    private boolean isRunning;

    /**
     * Creates a probe that sends nothing until it is refreshed.
     *
     * @param client a client for the entered addresses that accepts responses from any cluster
     * @param interval the pause between rounds while nothing fails or changes; at most {@link #INTERVAL}
     */
    public HealthProbe(ClusterClient client, FactsReader facts, Scheduler clock, Duration interval) {
        this.entered = client.endpoints();
        this.isV3 = client instanceof V3Client;
        this.surveyor = new AddressSurveyor(client, isV3, clock);
        this.facts = facts;
        this.clock = clock;
        this.interval = interval;
    }

    public Evidence evidence() {
        return evidence;
    }

    /** Stops the periodic proposals, so that an idle cluster's Raft index stands still while nothing fails or changes. */
    public void proposeOnlyOnChange() {
        isCommitPeriodic = false;
    }

    /** Makes the next refresh start a round with a proposal. */
    public synchronized void checkAgain() {
        probedStates = List.of();
    }

    /** Replaces the entered addresses. If they differ, the next refresh starts a round. */
    public synchronized void useAddresses(List<Endpoint> others) {
        if (!others.equals(entered)) {
            entered = List.copyOf(others);
            probedStates = List.of();
        }
    }

    /**
     * Sets whether to save requests, for a caller that refreshes rarely. While nothing fails or changes, the
     * addresses are then surveyed only about once a minute.
     */
    public synchronized void setSparing(boolean shouldSpare) {
        if (isSparing && !shouldSpare && clock.instant().isAfter(surveyedAt.plus(interval))) {
            due = Instant.MIN;
        }
        isSparing = shouldSpare;
    }

    /** Starts a round on the executor if one is due, or if a member's role or term has changed. Does not block. */
    public synchronized void refresh(ObservedCluster cluster, Executor executor) {
        List<?> states = cluster.members().stream()
                .map(member -> List.of(member.id(), member.observedState(), member.raftTerm()))
                .toList();
        boolean hasChanged = !states.equals(probedStates);
        // A single address cannot lead to two clusters, so survey it only for what the v3 API can add.
        boolean isUseful = cluster.upCount() > 0 ? isV3 || entered.size() > 1 : isV3 && entered.size() > 1;
        if (isRunning || !isUseful || (!hasChanged && clock.instant().isBefore(due))) {
            return;
        }
        isRunning = true;
        probedStates = states;
        executor.execute(() -> {
            try {
                run(cluster, hasChanged);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | Error defect) {
                Defects.report(defect);
            } finally {
                ended();
            }
        });
    }

    private synchronized void ended() {
        boolean isFailing = evidence.failures().findAny().isPresent();
        Duration pause = evidence.isUndecided() ? WHILE_UNDECIDED : isFailing ? WHILE_FAILING : interval;
        due = clock.instant().plus(pause);
        isRunning = false;
    }

    /** Runs one round on the calling thread. */
    void run(ObservedCluster cluster, boolean hasChanged) throws InterruptedException {
        Evidence before = evidence;
        Instant start = clock.instant();
        Optional<ObservedMember> proposer = proposer(cluster, before);
        boolean needsAlarms =
                proposer.filter(member -> member.status().isEmpty()).isPresent();
        boolean hasRecentCommit = before.committedAt()
                .filter(at -> start.isBefore(at.plus(interval.multipliedBy(ROUNDS_PER_PROPOSAL))))
                .isPresent();
        boolean isInDoubt = hasChanged || before.failures().findAny().isPresent();
        boolean isProposalDue =
                isCommitPeriodic ? !hasRecentCommit : before.committedAt().isEmpty();
        boolean proposes = isInDoubt || isProposalDue;
        boolean surveys = isInDoubt || !isSparing || start.isAfter(surveyedAt.plus(SPARING_SURVEY_AGE));
        try (ExecutorService threads = clock.executor("health-probe")) {
            Future<Proposal> proposal = threads.submit(() -> proposer.isPresent() && proposes
                    ? propose(cluster, proposer.get(), before, start)
                    : new Proposal(
                            before.committedAt().filter(_ -> proposer.isPresent()),
                            Optional.empty(),
                            needsAlarms ? alarmsWithoutProposal(proposer.orElseThrow(), before) : Optional.empty()));
            AddressSurvey survey = surveys ? surveyor.run(addresses(cluster)) : before.survey();
            surveyedAt = surveys ? start : surveyedAt;
            Proposal sent = proposal.get();
            evidence = new Evidence(
                    start,
                    survey,
                    readFailures(survey, cluster, before, start),
                    sent.committedAt(),
                    isCommitPeriodic,
                    sent.failure(),
                    sent.errors());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw new IllegalStateException("cannot send a proposal", e);
        }
    }

    /** Prefers the last list while {@code /health} agrees with it, because only the list names the members. */
    private Optional<Maintenance.Errors> alarmsWithoutProposal(ObservedMember member, Evidence before)
            throws InterruptedException {
        Optional<Maintenance.Errors> published = facts.alarms(member.address());
        if (!isCommitPeriodic || before.errors().isEmpty()) {
            return published;
        }
        boolean hadAlarm = !before.errors().get().alarms().isEmpty();
        return published.filter(now -> now.alarms().isEmpty() == hadAlarm).or(before::errors);
    }

    /** Omits the learners that the poll has identified, because they reject every request of a survey. */
    private List<Endpoint> addresses(ObservedCluster cluster) {
        List<Endpoint> voters = cluster.voters().stream()
                .filter(member -> member.observedState().isUp())
                .map(ObservedMember::address)
                .toList();
        // Behind a load balancer, each voter is surveyed. The address alone could lead to any member, even a learner.
        List<Endpoint> balancers = voters.stream()
                .filter(voter -> voter.memberId().isPresent())
                .map(Endpoint::toAnyMember)
                .toList();
        return Stream.concat(entered.stream().filter(address -> !balancers.contains(address)), voters.stream())
                .filter(address -> !cluster.isLearnerAt(address))
                .distinct()
                .toList();
    }

    private Map<Endpoint, Failure> readFailures(
            AddressSurvey survey, ObservedCluster cluster, Evidence before, Instant start) {
        Map<Endpoint, Failure> failures = new HashMap<>();
        for (Visit visit : survey.visits()) {
            Optional<ObservedMember.ObservedState> state =
                    cluster.at(visit.address()).map(ObservedMember::observedState);
            boolean responds = visit.clusterId().isPresent()
                    || state.filter(ObservedMember.ObservedState::isUp).isPresent();
            if (isV3 && responds && visit.read() instanceof Read.Failed(EtcdException failure)) {
                failures.put(
                        visit.address(),
                        Failure.after(
                                Optional.ofNullable(before.readFailures().get(visit.address())),
                                start,
                                clock.instant(),
                                FailureText.of(failure),
                                state.map(ObservedMember.ObservedState::isConnected)
                                        .orElse(true)));
            }
        }
        return Map.copyOf(failures);
    }

    /** Selects the voter that is most likely to commit a proposal, so that a failure is the whole cluster's. */
    private Optional<ObservedMember> proposer(ObservedCluster cluster, Evidence before) {
        return cluster.voters().stream()
                .filter(member -> isV3 && member.observedState().isUp())
                .max(Comparator.comparing((ObservedMember member) ->
                                member.observedState().isConnected())
                        .thenComparing(member -> !before.readFailures().containsKey(member.address()))
                        .thenComparing(ObservedMember::isLeader));
    }

    private record Proposal(
            Optional<Instant> committedAt, Optional<Failure> failure, Optional<Maintenance.Errors> errors) {
        Proposal(Optional<Instant> committedAt) {
            this(committedAt, Optional.empty(), Optional.empty());
        }
    }

    /**
     * Lists the alarms, which is a proposal. etcd 3.5.28 and 3.6.9 allow that only for root, so any other user reads
     * the alarms from {@code /health} and proposes an empty transaction.
     */
    private Proposal propose(ObservedCluster cluster, ObservedMember member, Evidence before, Instant start)
            throws InterruptedException {
        V3Client client = (V3Client) surveyor.at(member.address());
        Optional<Maintenance.Errors> errors = Optional.empty();
        try {
            if (isAlarmListUnsafe(cluster)) {
                return proposeWithoutAlarmRequest(cluster, client, start);
            }
            try {
                errors = Optional.of(client.listAlarms());
            } catch (EtcdException failure) {
                if (!isNotAllowed(failure) || failure.needsLogin()) {
                    throw failure;
                }
                errors = facts.alarms(member.address());
                client.commitNoOp();
            }
            return new Proposal(Optional.of(start), Optional.empty(), errors);
        } catch (EtcdException failure) {
            Failure failed = Failure.after(
                    before.commitFailure(),
                    start,
                    clock.instant(),
                    FailureText.of(failure),
                    member.observedState().isConnected());
            return new Proposal(
                    Optional.empty(), isNotAllowed(failure) ? Optional.empty() : Optional.of(failed), errors);
        }
    }

    /** Every member applies a proposal, so the version of each one counts. */
    private static boolean isAlarmListUnsafe(ObservedCluster cluster) {
        return cluster.members().stream()
                .flatMap(member -> member.status().stream())
                .anyMatch(status -> EtcdDefect.isAlarmListUnsafeIn(status.version()));
    }

    private static Proposal proposeWithoutAlarmRequest(ObservedCluster cluster, V3Client client, Instant start)
            throws EtcdException, InterruptedException {
        // During an alarm, etcd rejects the transaction, and a full member then proposes an Alarm request itself.
        if (!new MaintenanceMembers(cluster).alarms().isEmpty()) {
            return new Proposal(Optional.empty());
        }
        client.commitNoOp();
        return new Proposal(Optional.of(start));
    }

    private static boolean isNotAllowed(EtcdException failure) {
        return failure.is(Reason.PERMISSION_DENIED) || failure.is(Reason.READ_ONLY) || failure.is(Reason.NOT_ETCD);
    }
}
