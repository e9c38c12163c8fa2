package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.app.cluster.timeline.TimelineEvent.Elected;
import io.e3fx.app.cluster.timeline.TimelineEvent.WriteGap;
import io.e3fx.app.session.members.PollPace;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.cluster.owner.IssuedCommand;
import io.e3fx.launcher.health.MetricsWindow;
import io.e3fx.launcher.health.Signal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The last hour of a cluster's roles, events and metrics, in bounded memory. Has no clock and does no I/O. Not
 * thread-safe.
 */
final class History {

    static final Duration RETENTION = Duration.ofHours(1);
    static final List<Duration> RANGES =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(5), Duration.ofMinutes(15), RETENTION);
    static final int MAX_EVENTS = 1_000;
    static final int MAX_LANES = 32;

    /** The longest gap between polls that is drawn as continuous. Timeouts can delay a poll by a few seconds. */
    static final Duration MAX_SILENCE = Duration.ofSeconds(6);

    /** A hidden tab's polls are marked as sparse if they are further apart than this. */
    private static final Duration MAX_DENSE_GAP = Duration.ofSeconds(2);

    /** The longest gap between two acknowledged write probes that still counts as continuous availability. */
    private static final Duration MAX_WRITE_SILENCE = Duration.ofMillis(700);

    /**
     * The sampling interval of write latencies. It is long enough that an hour of samples does not exceed the capacity
     * of a {@code Track}.
     */
    private static final Duration LATENCY_STEP = Duration.ofMillis(500);

    record Lane(String name, Track<Role> roles, Track<List<Fault>> faults) {}

    private final Map<String, Lane> lanes = new LinkedHashMap<>();
    private final Map<Metric, Track<Double>> metrics = new EnumMap<>(Metric.class);
    private final Map<Metric, Track<String>> highest = new EnumMap<>(Metric.class);
    private final Track<Boolean> writes = new Track<>(MAX_WRITE_SILENCE);
    private final Deque<TimelineEvent> events = new ArrayDeque<>();
    private final NavigableSet<Instant> faultTimes = new TreeSet<>();
    private final GapDetector gaps = new GapDetector();
    private final PauseDetector pauses = new PauseDetector();
    private @Nullable Observation previous;
    private @Nullable ObservedMember leader;
    private Optional<Instant> lastPoll = Optional.empty();
    private Optional<Instant> lastPollStart = Optional.empty();
    private Optional<Instant> lastPollBeforeElection = Optional.empty();
    private Instant nextLatency = Instant.MIN;
    private Duration slowestWrite = Duration.ZERO;
    private final Track<Boolean> sparse = new Track<>(RETENTION);
    private Duration maxSilence = MAX_SILENCE;
    private boolean isHidden;
    private boolean wasHiddenSincePoll;

    /** The time of the previous poll, if the current one is sparse. */
    private Optional<Instant> sparseSince = Optional.empty();

    /** The same for faults, which are read after one poll and reported with the next. */
    private Optional<Instant> faultsSince = Optional.empty();

    History() {
        for (Metric metric : Metric.values()) {
            metrics.put(metric, new Track<>(() -> maxSilence));
        }
    }

    /** Returns the shortest range that shows an event of this age, or else the longest. */
    static Duration rangeCovering(Duration age) {
        return RANGES.stream()
                .filter(range -> range.compareTo(age) > 0)
                .findFirst()
                .orElse(RETENTION);
    }

    /** Records a poll, and returns whether a role, a fault or the leader has changed. */
    boolean record(Observation now) {
        Optional<TimelineEvent> newest = Optional.ofNullable(events.peekLast());
        dropBefore(now.at().minus(RETENTION));
        if (!now.cards().isEmpty()) {
            recordPace(now.at());
        }
        recordAbsent(now);
        now.faults().stream()
                .filter(fault -> !fault.hasDuration())
                .map(fault -> new TimelineEvent.FaultInjected(
                        fault.endsAt(), fault.endsAt(), fault.member(), Fault.of(fault)))
                .filter(event -> !events.contains(event))
                .forEach(this::add);
        now.cards().forEach(card -> recordMember(now, card));
        now.cluster().reportedLeader().ifPresent(member -> recordLeader(now.at(), member));
        recordMetrics(now);
        previous = now;
        if (!now.cards().isEmpty()) {
            lastPoll = Optional.of(now.at());
            lastPollStart = Optional.of(now.startedAt());
            if (!hasNewLeader(now)) {
                lastPollBeforeElection = lastPollStart;
            }
        }
        return !events.isEmpty() && !newest.equals(Optional.of(events.getLast()));
    }

    /** Sets whether the tab is hidden, so that long gaps between polls are expected. */
    void setHidden(boolean isNowHidden) {
        isHidden = isNowHidden;
        wasHiddenSincePoll |= isHidden;
    }

    /** The periods in which the tab was hidden and polled rarely. */
    Track<Boolean> sparse() {
        return sparse;
    }

    private void recordPace(Instant now) {
        maxSilence = wasHiddenSincePoll ? PollPace.HIDDEN.plus(MAX_SILENCE) : MAX_SILENCE;
        Optional<Instant> before = sparseSince;
        sparseSince = lastPoll.filter(last -> wasHiddenSincePoll && now.isAfter(last.plus(MAX_DENSE_GAP)));
        faultsSince = before.or(() -> sparseSince);
        wasHiddenSincePoll = isHidden;
        // A longer gap, as when the computer has slept, was not sampled at all.
        sparseSince
                .filter(last -> !now.isAfter(last.plus(maxSilence)))
                .ifPresentOrElse(
                        last -> {
                            sparse.observe(last, true);
                            sparse.observe(now, true);
                        },
                        sparse::interrupt);
    }

    /** Records the current metrics. {@code windows} is keyed by member name. */
    void record(Instant at, Map<String, MetricsWindow> windows) {
        for (Signal signal : Signal.values()) {
            Metric metric = Metric.valueOf(signal.name());
            Map<String, Double> values = new TreeMap<>();
            windows.forEach((name, window) -> window.value(signal).ifPresent(value -> values.put(name, value)));
            values.values().stream()
                    .reduce(signal.isLatency() ? Double::max : Double::sum)
                    .ifPresentOrElse(value -> metric(metric).observe(at, value), metric(metric)::interrupt);
            values.entrySet().stream()
                    .filter(member -> member.getValue() > 0)
                    .max(Map.Entry.comparingByValue())
                    .ifPresentOrElse(top -> highest(metric).observe(at, top.getKey()), highest(metric)::interrupt);
        }
    }

    void record(ProbeEvent event) {
        Optional<WriteGap> gap = gaps.accept(event);
        gap.ifPresent(this::add);
        pauses.accept(event)
                .filter(measured ->
                        gaps().stream().noneMatch(listed -> listed.until().isAfter(measured.from())))
                .ifPresent(measured -> add(new TimelineEvent.WritePause(measured.pausedAt(), measured.longestPause())));
        if (gap.isPresent() || gaps.open().isPresent() || event instanceof ProbeEvent.Interrupted) {
            writes.interrupt();
            metric(Metric.WRITE_LATENCY).interrupt();
        }
        if (event instanceof ProbeEvent.Acknowledged(Instant at, Duration latency)) {
            writes.observe(at, true);
            slowestWrite = latency.compareTo(slowestWrite) > 0 ? latency : slowestWrite;
            if (!at.isBefore(nextLatency)
                    || metric(Metric.WRITE_LATENCY).current().isEmpty()) {
                metric(Metric.WRITE_LATENCY).observe(at, millis(slowestWrite));
                nextLatency = at.plus(LATENCY_STEP);
                slowestWrite = Duration.ZERO;
            }
        }
    }

    /**
     * Forgets the previous poll when another session takes over the polling. That session may use the other keyspace
     * (v2 or v3), whose revisions are not comparable.
     */
    void switchKeyspace() {
        previous = null;
    }

    /** Returns one lane per member, sorted by name, including members that were removed in the last hour. */
    List<Lane> lanes() {
        return lanes.values().stream().sorted(Comparator.comparing(Lane::name)).toList();
    }

    Track<Double> metric(Metric metric) {
        return Objects.requireNonNull(metrics.get(metric));
    }

    /** Tracks the name of the member that has the highest value of the metric. */
    Track<String> highest(Metric metric) {
        return highest.computeIfAbsent(metric, _ -> new Track<>(() -> maxSilence));
    }

    /** The periods in which write probes were acknowledged. */
    Track<Boolean> writes() {
        return writes;
    }

    /** Returns the events, newest first, including any write gap that is still in progress. */
    List<TimelineEvent> events() {
        return Stream.concat(gaps.open().stream(), events.reversed().stream())
                .map(event -> event instanceof WriteGap gap ? startingAtFault(gap) : event)
                .sorted(Comparator.comparing(TimelineEvent::at)
                        .thenComparing(event -> event instanceof WriteGap)
                        .reversed())
                .toList();
    }

    List<WriteGap> gaps() {
        return Stream.concat(events.stream(), gaps.open().stream())
                .filter(WriteGap.class::isInstance)
                .map(WriteGap.class::cast)
                .map(this::startingAtFault)
                .toList();
    }

    /**
     * Corrects a write gap that seems to begin just before the fault that caused it. This happens when the fault hits a
     * probe that was already in flight. The returned gap then starts at the time of the fault.
     */
    private WriteGap startingAtFault(WriteGap gap) {
        Instant fault = faultTimes.ceiling(gap.at());
        return fault == null || fault.isAfter(gap.at().plus(GapDetector.MIN_GAP))
                ? gap
                : new WriteGap(
                        fault,
                        gap.atLeast().minus(Duration.between(gap.at(), fault)),
                        gap.lastWrite(),
                        gap.until(),
                        gap.hasEnded());
    }

    private void recordAbsent(Observation now) {
        lanes.forEach((id, lane) -> {
            if (now.cards().stream().noneMatch(card -> card.member().id().equals(id))) {
                if (!now.cards().isEmpty() && lane.roles().current().isPresent()) {
                    add(new TimelineEvent.Removed(sparseSince.orElse(now.at()), now.at(), lane.name()));
                }
                lane.roles().interrupt();
                lane.faults().interrupt();
            }
        });
    }

    private void recordMember(Observation now, Card card) {
        String name = card.member().name();
        Lane known = predecessor(now, name)
                .map(lanes::remove)
                .orElse(lanes.get(card.member().id()));
        if (known == null && lanes.size() >= MAX_LANES) {
            return;
        }
        // Rebuild the lane with the current name, because a member gets its name only when it first starts.
        Lane lane = known == null
                ? new Lane(name, new Track<>(() -> maxSilence), new Track<>(() -> maxSilence))
                : new Lane(name, known.roles(), known.faults());
        lanes.put(card.member().id(), lane);

        recordRole(now, card, lane, known == null && lastPoll.isPresent());
        recordFaults(now, lane);
    }

    private void recordRole(Observation now, Card card, Lane lane, boolean hasJoined) {
        Optional<IssuedCommand> command = now.lastFault().apply(lane.name());
        command.map(IssuedCommand::at).ifPresent(faultTimes::add);
        Optional<Role> before = lane.roles().current();
        Role polled = Role.of(card, command);
        // Just after an election, a member may report no leader only because it has not learned the result yet. Do not
        // mark it as isolated, unless it already was.
        Role role = polled == Role.ISOLATED && !before.equals(Optional.of(polled)) && hasNewLeader(now)
                ? Role.NO_LEADER
                : polled;
        Optional<Instant> knownTime = command.filter(
                        issued -> Role.causedBy(issued).equals(Optional.of(role)))
                .map(IssuedCommand::at);
        if (before.map(old -> isSignificantChange(old, role)).orElse(hasJoined)) {
            Instant at = knownTime.orElse(now.at());
            add(new TimelineEvent.RoleChanged(knownTime.or(() -> lastPollStart).orElse(at), at, lane.name(), role));
        }
        if (before.isPresent() && before.get() != role) {
            // If a command caused the role change, the new role starts at the command's time. Otherwise the time of the
            // change is unknown, so show no role between the previous poll and this one.
            knownTime.ifPresentOrElse(at -> lane.roles().backdate(at, role), lane.roles()::interrupt);
        }
        lane.roles().observe(now.at(), role);
    }

    private boolean hasNewLeader(Observation now) {
        return now.cluster()
                .leader()
                .filter(current -> leader != null && !leader.id().equals(current.id()))
                .isPresent();
    }

    private void recordFaults(Observation now, Lane lane) {
        String name = lane.name();

        List<Fault> before = lane.faults().current().orElse(List.of());
        List<Fault> faults = now.faultsOf(name);
        before.stream()
                .filter(fault -> !faults.contains(fault))
                .forEach(fault ->
                        add(new TimelineEvent.FaultCleared(faultsSince.orElse(now.at()), now.at(), name, fault)));
        faults.stream().filter(fault -> !before.contains(fault)).forEach(fault -> {
            Optional<Instant> knownTime = now.lastFault()
                    .apply(name)
                    .filter(issued -> fault.isCausedBy(issued, now.at()))
                    .map(IssuedCommand::at);
            Instant at = knownTime.orElse(now.at());
            add(new TimelineEvent.FaultInjected(knownTime.or(() -> faultsSince).orElse(at), at, name, fault));
            lane.faults().backdate(at, faults);
        });
        lane.faults().observe(now.at(), faults);
    }

    /**
     * Returns the ID of a former member with this name, if any. A wiped member rejoins with its old name and a new ID,
     * and should keep its lane in the timeline.
     */
    private Optional<String> predecessor(Observation now, String name) {
        return lanes.entrySet().stream()
                .filter(lane -> lane.getValue().name().equals(name))
                .map(Map.Entry::getKey)
                .filter(id -> now.cards().stream()
                        .noneMatch(card -> card.member().id().equals(id)))
                .findAny();
    }

    /**
     * Whether a role change is listed as an event. Winning an election or learning its result is not listed, because
     * the election has its own event.
     */
    private static boolean isSignificantChange(Role before, Role role) {
        return role != before
                && !(role.isHealthy() && (before == Role.NO_LEADER || (role == Role.LEADER && before.isHealthy())));
    }

    private void recordLeader(Instant at, ObservedMember member) {
        OptionalLong term = member.raftTerm();
        OptionalLong knownTerm = leader == null ? OptionalLong.empty() : leader.raftTerm();
        boolean isSameMember = leader != null && leader.id().equals(member.id());
        if (isSameMember && term.isEmpty()) {
            return;
        }
        // Ignore a leader that reports a stale term. Either it has been deposed, or it was just elected and still
        // reports the previous term.
        if (term.isPresent() && term.getAsLong() < knownTerm.orElse(0) + (isSameMember ? 0 : 1)) {
            return;
        }
        if (isSameMember ? knownTerm.isPresent() && !term.equals(knownTerm) : leader != null) {
            Elected election = new Elected(lastPollBeforeElection.orElse(at), at, member.name(), term);
            add(election);
            pauses.accept(election);
        }
        leader = member;
    }

    private void recordMetrics(Observation now) {
        ObservedCluster cluster = now.cluster();
        List<ObservedMember> members = cluster.members();
        OptionalDouble rate = revisionsPerSecond(now);
        // The rate is the mean since the previous poll, so draw it there if that was long ago.
        sparseSince.ifPresent(
                since -> rate.ifPresent(mean -> metric(Metric.REVISIONS).backdate(since, mean)));
        observe(Metric.REVISIONS, now, rate);
        observe(
                Metric.STATUS_LATENCY,
                now,
                members.stream()
                        .flatMap(member -> member.latency().stream())
                        .mapToDouble(History::millis)
                        .max());
        observe(
                Metric.LAG,
                now,
                members.stream()
                        .flatMapToLong(member -> cluster.lag(member).stream())
                        .asDoubleStream()
                        .max());
        observe(
                Metric.DB_SIZE,
                now,
                members.stream()
                        .flatMapToLong(member -> member.dbSizeBytes().stream())
                        .asDoubleStream()
                        .max());
    }

    /**
     * Returns the revisions per second between the last two polls, or empty if that is unknown. Members without a
     * leader are ignored: their revision may be stale, and catching up would look like a burst of writes.
     */
    private OptionalDouble revisionsPerSecond(Observation now) {
        if (previous == null) {
            return OptionalDouble.empty();
        }
        OptionalLong from = revision(previous);
        OptionalLong to = revision(now);
        long millis = Duration.between(previous.at(), now.at()).toMillis();
        if (from.isEmpty()
                || to.isEmpty()
                || to.getAsLong() < from.getAsLong()
                || millis <= 0
                || millis > maxSilence.toMillis()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of((to.getAsLong() - from.getAsLong()) * 1000.0 / millis);
    }

    private static OptionalLong revision(Observation poll) {
        return poll.cluster().members().stream()
                .filter(member -> member.observedState().isConnected())
                .flatMapToLong(member -> member.etcdIndex().stream())
                .max();
    }

    private void observe(Metric metric, Observation now, OptionalDouble value) {
        value.ifPresentOrElse(known -> metric(metric).observe(now.at(), known), metric(metric)::interrupt);
    }

    private void add(TimelineEvent event) {
        events.addLast(event);
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
    }

    private void dropBefore(Instant oldest) {
        for (Lane lane : lanes.values()) {
            lane.roles().dropBefore(oldest);
            lane.faults().dropBefore(oldest);
        }
        lanes.values().removeIf(lane -> lane.roles().isEmpty());
        metrics.values().forEach(track -> track.dropBefore(oldest));
        highest.values().forEach(track -> track.dropBefore(oldest));
        writes.dropBefore(oldest);
        sparse.dropBefore(oldest);
        faultTimes.headSet(oldest).clear();
        events.removeIf(event -> (event instanceof WriteGap gap ? gap.until() : event.at()).isBefore(oldest));
    }

    private static double millis(Duration duration) {
        return duration.toNanos() / 1e6;
    }
}
