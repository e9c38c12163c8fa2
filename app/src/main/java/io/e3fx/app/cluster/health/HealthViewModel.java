package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.ui.Badge;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.health.Evidence;
import io.e3fx.launcher.health.Finding;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.health.HealthHistory;
import io.e3fx.launcher.health.KnownCause;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.launcher.health.MemberQuotas;
import io.e3fx.launcher.health.Observations;
import io.e3fx.launcher.health.Verdict;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/** Derives the health verdict from each poll of the members. Sends no requests. Confined to the FX thread. */
public final class HealthViewModel {

    private final KeyspaceSession session;
    private final MemberActions actions;
    private final PlannedElections planned = new PlannedElections();
    private final Texts texts;
    private final InstantSource clock;
    private final ReadOnlyObjectWrapper<List<FindingText>> findings = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<FindingText>> banners = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Verdict> verdict = new ReadOnlyObjectWrapper<>();
    private final ReadOnlyObjectWrapper<Optional<Instant>> committedAt = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final BooleanProperty isBelowQuota = new SimpleBooleanProperty();
    private Optional<Badge> badge = Optional.empty();
    private OptionalLong usedPercent = OptionalLong.empty();
    private HealthHistory history = HealthHistory.EMPTY;

    /** The members that are known to be local, and so restart only when the user asks for it. */
    private final Set<String> localMembers = new HashSet<>();

    private Instant polledAt = Instant.EPOCH;
    private Optional<Finding.Compared> mismatch = Optional.empty();

    /** Creates a model whose health is unknown until the first poll. */
    public HealthViewModel(KeyspaceSession session, MemberActions actions, Texts texts, InstantSource clock) {
        this.session = session;
        this.actions = actions;
        this.texts = texts;
        this.clock = clock;
        accept(ObservedCluster.NOTHING, Map.of(), ConnectionStatus.CONNECTING);
    }

    ReadOnlyObjectProperty<Verdict> verdictProperty() {
        return verdict.getReadOnlyProperty();
    }

    /** When a proposal last committed; empty if the last one failed, or if that check is periodic. */
    ReadOnlyObjectProperty<Optional<Instant>> committedAtProperty() {
        return committedAt.getReadOnlyProperty();
    }

    /** Whether the databases are known to have space, so that disarming is enough to end a NOSPACE alarm. */
    ObservableValue<Boolean> belowQuotaProperty() {
        return isBelowQuota;
    }

    static boolean isNoSpace(Finding finding) {
        return finding instanceof Finding.AlarmActive alarm && alarm.kind() == Alarm.Kind.NOSPACE;
    }

    private FindingText text(Finding finding, Instant now) {
        FindingText text = FindingText.of(finding, now, texts::get);
        return isNoSpace(finding) && isBelowQuota.get()
                ? new FindingText(text.cause(), finding, text.title(), texts.get("maintenance.disarmNoSpace.remedy"))
                : text;
    }

    void checkAgain() {
        session.checkHealthAgain();
    }

    /** One finding per cause, the most severe first. */
    ReadOnlyObjectProperty<List<FindingText>> findingsProperty() {
        return findings.getReadOnlyProperty();
    }

    /**
     * The critical findings to show as banners. A lost quorum is omitted while the stale-connection banner already
     * reports it.
     */
    ReadOnlyObjectProperty<List<FindingText>> bannersProperty() {
        return banners.getReadOnlyProperty();
    }

    /** The title of the first finding that is shown as a banner. */
    public Optional<String> criticalProblem() {
        return banners.get().stream().findFirst().map(FindingText::title);
    }

    /** The most severe alarm, outage or lack of space, short enough for a tab. */
    public Optional<Badge> badge() {
        return badge;
    }

    /** The {@link #badge} or else the verdict, and how much of its quota the fullest database uses. */
    public Badge summary() {
        Badge health = badge.orElseGet(this::level);
        if (usedPercent.isEmpty()) {
            return health;
        }
        String usage = texts.get("badge.full", usedPercent.getAsLong());
        if (usage.equals(health.text())) {
            return health;
        }
        return new Badge(health.text() + " \u00b7 " + usage, health.tone());
    }

    private Badge level() {
        Verdict.Level level = verdict.get().level();
        Banner.Tone tone = switch (level) {
            case HEALTHY, INCOMPLETE -> Banner.Tone.INFO;
            case DEGRADED -> Banner.Tone.WARNING;
            case UNHEALTHY, UNREACHABLE -> Banner.Tone.DANGER;
        };
        return new Badge(texts.get("health.level." + level), tone);
    }

    private Optional<String> badgeOf(Finding finding) {
        if (finding instanceof Finding.NearQuota full) {
            return Optional.of(texts.get("badge.full", full.percent()));
        }
        if (finding.isIsolated()) {
            return Optional.of(texts.get("badge.isolated"));
        }
        if (finding instanceof Finding.AlarmActive alarm) {
            return Optional.of(alarm.kind().name());
        }
        if (finding.isDown()) {
            return Optional.of(texts.get("badge.down"));
        }
        if (finding instanceof Finding.Unresponsive
                || (finding instanceof Finding.Impaired impaired && impaired.cause() == KnownCause.PAUSED)) {
            return Optional.of(texts.get("badge.unresponsive"));
        }
        if (finding instanceof Finding.NoQuorum) {
            return Optional.of(texts.get("badge.noQuorum"));
        }
        return finding.severity() == Finding.Severity.CRITICAL
                ? Optional.of(texts.get("health.level." + Verdict.Level.UNHEALTHY))
                : Optional.empty();
    }

    /**
     * Records the result of a consistency check. A mismatch is reported from the next poll on, until a later check
     * clears it or one of the compared members is removed.
     */
    void compared(Finding.Compared result) {
        if (result.severity() == Finding.Severity.CRITICAL) {
            mismatch = Optional.of(result);
        } else {
            mismatch = mismatch.filter(
                    old -> !old.groups().stream().allMatch(result.groups().getFirst()::containsAll));
        }
    }

    /** Notes the leadership transfers among the app's requests, whichever feature has sent them. */
    public void acceptRequests(List<LoggedRequest> requests) {
        for (LoggedRequest sent : requests) {
            if (sent.request().path().equals(V3Method.MOVE_LEADER.gatewayPath())) {
                planned.userActed(sent.at());
            }
        }
    }

    /** Updates the findings from a poll of the members and the current connection status. */
    public void accept(ObservedCluster cluster, Map<String, KnownCause> causes, ConnectionStatus status) {
        polledAt = clock.instant();
        history = history.withObservation(cluster, polledAt);
        if (actions.isLocal()) {
            actions.lastCommandAt().ifPresent(planned::userActed);
            history = planned.removeFrom(history, causes, polledAt);
        }
        reassess(cluster, causes, status);
    }

    /**
     * Updates the findings between two polls. The last poll is judged at its own time: taken as a new one, it would show
     * members that have made no progress since.
     */
    public void reassess(ObservedCluster cluster, Map<String, KnownCause> causes, ConnectionStatus status) {
        Instant now = polledAt;
        Map<String, MemberFacts> facts = new HashMap<>();
        cluster.members().forEach(member -> session.facts(member).ifPresent(known -> facts.put(member.id(), known)));
        isBelowQuota.set(MemberQuotas.areAllBelow(cluster.members(), session::facts));
        Verdict observed = new Observations(
                        cluster,
                        history,
                        facts,
                        session.evidence(),
                        causes,
                        session.access().tls().flatMap(ConnectionSettings.Tls::clientCertificate),
                        cluster.upCount() > 0
                                && status.failure()
                                        .filter(failure -> failure.is(Reason.NO_QUORUM))
                                        .isPresent(),
                        now)
                .verdict();
        List<String> names =
                cluster.members().stream().map(ObservedMember::name).toList();
        mismatch =
                mismatch.filter(old -> names.isEmpty() || old.groups().stream().allMatch(names::containsAll));
        Verdict all = withoutPlannedChanges(observed, causes).with(mismatch.stream());
        if (actions.isDiskFull()) {
            all = all.with(Stream.of(new Finding.DiskFull()));
        }
        verdict.set(all);
        Evidence evidence = session.evidence();
        committedAt.set(evidence.isCommitPeriodic() ? Optional.empty() : evidence.committedAt());
        boolean isStopped = causes.containsValue(KnownCause.CLUSTER_STOPPED);
        // The members' findings would blame the wrong cause while another cluster has their addresses.
        List<Finding> found = isStopped || status.isDifferentCluster()
                ? List.of()
                : verdict.get().findings();
        usedPercent = MemberQuotas.highestPercent(cluster.members(), session::facts);
        badge = found.stream()
                // Among equally severe findings, that of a member is the news.
                .sorted(Comparator.comparing(Finding.NearQuota.class::isInstance))
                .flatMap(finding -> badgeOf(finding).map(text -> new Badge(text, tone(finding))).stream())
                .max(Comparator.comparing(Badge::tone));
        boolean isStale = status.state() == ConnectionStatus.State.STALE;
        update(
                findings,
                found.stream()
                        .filter(finding -> found.stream().noneMatch(other -> covers(other, finding)))
                        .map(finding -> text(finding, now))
                        .toList());
        update(
                banners,
                found.stream()
                        .filter(finding -> finding.severity() == Finding.Severity.CRITICAL)
                        .filter(finding -> !(isStale && finding instanceof Finding.NoQuorum))
                        .map(finding -> text(finding, now))
                        .toList());
    }

    private static void update(ReadOnlyObjectWrapper<List<FindingText>> property, List<FindingText> now) {
        if (!now.equals(property.get())) {
            property.set(now);
        }
    }

    /** Whether the second finding has the same cause as the first, and needs no remedy of its own. */
    private static boolean covers(Finding first, Finding second) {
        if (first instanceof Finding.Unchecked metrics && second instanceof Finding.Unchecked quota) {
            return metrics.check() == Finding.Check.METRICS
                    && quota.check() == Finding.Check.QUOTA
                    && metrics.members().containsAll(quota.members());
        }
        boolean isUnreachable = first instanceof Finding.Unreachable || first instanceof Finding.EnteredAddressesSilent;
        return isUnreachable && second instanceof Finding.AdvertisedUrlsUnreachable;
    }

    private Verdict withoutPlannedChanges(Verdict observed, Map<String, KnownCause> causes) {
        localMembers.addAll(causes.keySet());
        return new Verdict(
                observed.findings().stream()
                        .filter(finding -> !(finding instanceof Finding.Restarts restarts
                                && localMembers.contains(restarts.member())))
                        // A member's counter of leader changes includes those that the user has caused.
                        .filter(finding -> !(finding instanceof Finding.PastElections && actions.isLocal()))
                        .toList(),
                observed.proven());
    }

    /** The colour of the finding, wherever it is shown. */
    static Banner.Tone tone(Finding finding) {
        return switch (finding.severity()) {
            case CRITICAL -> Banner.Tone.DANGER;
            case WARNING -> finding.isDown() ? Banner.Tone.DANGER : Banner.Tone.WARNING;
            case UNCHECKED, INFO -> Banner.Tone.INFO;
        };
    }
}
