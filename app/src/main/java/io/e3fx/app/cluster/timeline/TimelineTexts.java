package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.timeline.TimelineEvent.WriteGap;
import io.e3fx.app.session.members.PollPace;
import io.e3fx.app.ui.Texts;
import io.e3fx.text.Sizes;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** The wording of the timeline's roles, events and values. */
record TimelineTexts(Texts texts) {

    /** Formats the time of an event, or the interval in which it happened, such as 12:00:01–03. */
    static String interval(TimelineEvent event) {
        String from = Texts.time(event.earliest());
        String to = Texts.time(event.at());
        int seconds = to.lastIndexOf(':') + 1;
        return from.equals(to) ? to : from + "–" + (from.regionMatches(0, to, 0, seconds) ? to.substring(seconds) : to);
    }

    String get(String name, Object... arguments) {
        return texts.get("timeline." + name, arguments);
    }

    String sparse() {
        return get("sparse", PollPace.HIDDEN.toSeconds());
    }

    String role(Role role) {
        return get("role." + role);
    }

    String faults(List<Fault> faults) {
        return faults.stream().map(this::fault).collect(Collectors.joining(", "));
    }

    String event(TimelineEvent event) {
        return switch (event) {
            case TimelineEvent.Elected elected ->
                elected.term().isPresent()
                        ? get("event.elected", elected.member(), elected.term().getAsLong())
                        : get("event.electedNoTerm", elected.member());
            case TimelineEvent.RoleChanged changed -> get("event.role", changed.member(), role(changed.role()));
            case TimelineEvent.Removed removed -> get("event.removed", removed.member());
            case TimelineEvent.FaultInjected injected ->
                get("event.injected", injected.member(), fault(injected.fault()));
            case TimelineEvent.FaultCleared cleared -> get("event.cleared", cleared.member(), fault(cleared.fault()));
            case TimelineEvent.WritePause pause -> get("event.pause", secondsRoundedUp(pause.atMost()));
            case WriteGap gap -> get("event.gap", length(gap));
        };
    }

    /**
     * Formats the duration of a write outage in seconds, to one decimal place. The lower bound is rounded down and the
     * upper bound is rounded up.
     */
    String length(WriteGap gap) {
        double atLeast = Math.floorDiv(gap.atLeast().toMillis(), 100) / 10.0;
        return gap.hasEnded()
                ? get("gap.between", atLeast, secondsRoundedUp(gap.atMost()))
                : get("gap.atLeast", atLeast);
    }

    /** Describes the last election and the last outage. Each has its own time, because they may be unrelated. */
    String summary(LatestEvents latest) {
        String election = latest.election()
                .map(elected -> get("summary.elected", elected.member(), interval(elected)))
                .orElse(get("summary.noElection"));
        String outage = latest.outage()
                .map(event -> get(
                        latest.isOutageEarlier() ? "summary.earlierOutage" : "summary.outage",
                        event(event),
                        Texts.time(event.at())))
                .orElse("");
        return texts.join(election, outage);
    }

    private static double secondsRoundedUp(Duration duration) {
        return Math.ceilDiv(duration.toMillis(), 100) / 10.0;
    }

    String value(Metric metric, double value) {
        double rounded = value < 10 ? value : Math.rint(value);
        return switch (metric) {
            case REVISIONS -> get("unit.perSecond", rounded);
            case STATUS_LATENCY, WRITE_LATENCY, FSYNC, COMMIT, ROUND_TRIP -> get("unit.millis", rounded);
            case FAILED, SLOW_APPLIES -> get("unit.rare", rounded);
            case PENDING, WATCHERS, SLOW_WATCHERS -> Texts.number(Math.round(value));
            case LAG -> get("unit.entries", rounded);
            case DB_SIZE -> Sizes.text(Math.round(value));
        };
    }

    private String fault(Fault fault) {
        if (fault.client().isPresent()) {
            return InjectedFault.name(fault.client().get(), texts);
        }
        String effect = fault.delay().isZero()
                ? get(fault.isPartial() ? "fault.partition" : "fault.isolation")
                : get("fault.delay", fault.delay().toMillis());
        return fault.isPartial() ? get("fault.partial", effect) : effect;
    }
}
