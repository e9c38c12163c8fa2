package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.timeline.History.Lane;
import io.e3fx.app.cluster.timeline.TimelineEvent.Elected;
import io.e3fx.app.cluster.timeline.TimelineEvent.WriteGap;
import io.e3fx.app.cluster.timeline.Track.Span;
import io.e3fx.app.ui.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Draws the elections, a lane for each member, the lane of the write probe, and the time axis below them. */
record LanePainter(Pen pen, TimeAxis axis, History history, TimelineTexts texts) {

    private static final double HEADER_EM = 1.8;
    private static final double LANE_EM = 2.3;
    private static final double BAR_EM = 1.9;
    private static final double AXIS_EM = 1.8;
    private static final double GAP_LABEL_EM = 16;

    static double height(History history, double em) {
        return (HEADER_EM + (history.lanes().size() + 1) * LANE_EM + AXIS_EM) * em;
    }

    void paint() {
        double em = pen.em();
        List<Lane> lanes = history.lanes();
        for (int i = 0; i < lanes.size(); i++) {
            background(lanes.get(i).name(), top(i));
            for (Span<Role> span : lanes.get(i).roles().since(axis.from())) {
                bar(fill(span.value()), span.from(), span.to(), top(i));
            }
        }
        elections(top(lanes.size()));
        for (int i = 0; i < lanes.size(); i++) {
            for (Span<Role> span : lanes.get(i).roles().since(axis.from())) {
                label(fill(span.value()), texts.role(span.value()), span, top(i));
            }
            faults(lanes.get(i), top(i));
            instantFaults(lanes.get(i), top(i));
        }
        background(texts.get("writes"), top(lanes.size()));
        sparse(top(lanes.size()));
        writes(top(lanes.size()));
        double top = top(lanes.size() + 1);
        for (Instant tick : axis.ticks(7 * em)) {
            String label = Texts.time(tick);
            double left = axis.x(tick) - pen.width(label) / 2;
            pen.fill(Ink.MUTED, axis.x(tick), top - 0.3 * em, 1, 0.3 * em);
            if (left + pen.width(label) <= axis.right()) {
                pen.text(Ink.MUTED, label, left, top + 0.7 * em);
            }
        }
    }

    /** Marks the periods with few samples by dashes above each lane. The label uses the lane of the paused write probe. */
    private void sparse(double writesTop) {
        double em = pen.em();
        for (Span<Boolean> span : history.sparse().since(axis.from())) {
            double right = axis.x(span.to());
            for (double x = axis.x(span.from()); x < right; x += 0.6 * em) {
                dashes(x, Math.min(0.3 * em, right - x));
            }
            label(Ink.SURFACE, texts.sparse(), span, writesTop);
        }
    }

    private void dashes(double left, double width) {
        int laneCount = history.lanes().size();
        for (int lane = 0; lane <= laneCount; lane++) {
            pen.fill(Ink.MUTED, left, top(lane) - 0.25 * pen.em(), width, 2);
        }
    }

    private void background(String name, double top) {
        double height = BAR_EM * pen.em();
        pen.text(Ink.TEXT, pen.elide(name, axis.left() - pen.em()), 0, top + height / 2);
        pen.hatch(axis.left(), top, axis.right(), height);
    }

    private double top(int lane) {
        return (HEADER_EM + lane * LANE_EM) * pen.em();
    }

    static Ink fill(Role role) {
        return switch (role) {
            case LEADER -> Ink.LEADER;
            case FOLLOWER, LEARNER, UP -> Ink.FOLLOWER;
            case NO_LEADER, ISOLATED, UNRESPONSIVE, PAUSED, STARTING, UNSTARTED -> Ink.WARNING_FILL;
            case UNREACHABLE -> Ink.GRID;
            case DOWN, STOPPED, KILLED, CRASHED -> Ink.DANGER_FILL;
        };
    }

    /** Draws each fault as a frame around the lane's roles, with the fault's name at the right end. */
    private void faults(Lane lane, double top) {
        double height = BAR_EM * pen.em();
        for (Span<List<Fault>> span : lane.faults().since(axis.from())) {
            if (span.value().isEmpty()) {
                continue;
            }
            double left = axis.x(span.from());
            double width = axis.x(span.to()) - left;
            pen.fill(Ink.WARNING, left, top - 1, width, 2);
            pen.fill(Ink.WARNING, left, top + height - 1, width, 2);
            pen.fill(Ink.WARNING, left, top, 2, height);
            String name = texts.faults(span.value());
            double tagWidth = pen.width(name) + pen.em();
            double tagLeft = left + width - tagWidth;
            // Draw the name only if it does not cover the role's label.
            if (tagLeft > axis.x(lastRoleChange(lane, span)) + 6 * pen.em()) {
                pen.fill(Ink.WARNING, tagLeft, top, tagWidth, height);
                pen.text(Ink.SURFACE, name, tagLeft + pen.em() / 2, top + height / 2);
            }
        }
    }

    /**
     * Draws a mark for each injected fault that has no duration. The mark needs no label, because the event list names
     * the fault.
     */
    private void instantFaults(Lane lane, double top) {
        for (TimelineEvent event : history.events()) {
            if (event instanceof TimelineEvent.FaultInjected(Instant _, Instant at, String member, Fault fault)
                    && member.equals(lane.name())
                    && at.isAfter(axis.from())
                    && fault.client()
                            .filter(client -> !client.kind().hasDuration())
                            .isPresent()) {
                pen.fill(Ink.WARNING, axis.x(at) - 1, top, 3, BAR_EM * pen.em());
                pen.fill(Ink.WARNING, axis.x(at) - 4, top - 3, 9, 5);
            }
        }
    }

    private static Instant lastRoleChange(Lane lane, Span<?> during) {
        return lane.roles().since(during.from()).stream()
                .map(Span::from)
                .filter(from -> from.isAfter(during.from()) && from.isBefore(during.to()))
                .reduce(during.from(), (_, later) -> later);
    }

    private void writes(double top) {
        String acknowledged = texts.get("writes.acknowledged");
        double height = BAR_EM * pen.em();
        for (Span<Boolean> span : history.writes().since(axis.from())) {
            if (Duration.between(span.from(), span.to()).compareTo(ProbeSchedule.SHOWN) < 0) {
                // Draw an isolated probe as a short tick. When the timeline is zoomed out, full-height marks would
                // merge and look like continuous probing.
                pen.fill(Ink.WRITES, axis.x(span.from()), top + 0.7 * height, 1, 0.3 * height);
            } else {
                bar(Ink.WRITES, span.from(), span.to(), top);
            }
            if (axis.x(span.to()) - axis.x(span.from()) > GAP_LABEL_EM * pen.em() + pen.width(acknowledged)) {
                label(Ink.WRITES, acknowledged, span, top);
            }
        }
        double labelledFrom = axis.right();
        List<WriteGap> gaps = history.gaps().stream()
                .filter(gap -> gap.until().isAfter(axis.from()))
                .toList();
        boolean isLaneEmpty = gaps.isEmpty()
                && history.writes().since(axis.from()).isEmpty()
                && history.sparse().since(axis.from()).isEmpty();
        if (isLaneEmpty) {
            label(Ink.SURFACE, texts.get("writes.unmeasured"), new Span<>(axis.from(), axis.to(), true), top);
        }
        gaps.forEach(gap -> bar(Ink.DANGER, gap.at(), gap.until(), top));
        for (WriteGap gap : gaps.reversed()) {
            // Draw the label inside the gap if it fits. Most gaps are too narrow, so their label goes to the left.
            String label = texts.event(gap);
            double width = pen.width(label) + pen.em();
            double start = axis.x(gap.at());
            if (axis.x(gap.until()) - start >= width) {
                pen.text(Ink.SURFACE, label, start + pen.em() / 2, top + height / 2);
            } else if (start <= labelledFrom && start - width >= axis.left() && isClear(gaps, start - width, start)) {
                labelledFrom = start - width;
                pen.fill(Ink.SURFACE, labelledFrom, top + 2, width, height - 4);
                pen.text(Ink.DANGER, label, labelledFrom + pen.em() / 2, top + height / 2);
            }
        }
    }

    private boolean isClear(List<WriteGap> gaps, double left, double right) {
        return gaps.stream().noneMatch(gap -> axis.x(gap.until()) > left && axis.x(gap.at()) < right);
    }

    private void elections(double bottom) {
        double em = pen.em();
        double labelledFrom = axis.right();
        for (TimelineEvent event : history.events()) {
            if (event instanceof Elected elected && elected.at().isAfter(axis.from())) {
                // The exact time of the election is unknown, so draw a bracket over the interval in which it happened.
                double x = axis.x(elected.earliest());
                double end = axis.x(elected.at());
                boolean isBelowLabel = end > labelledFrom;
                double top = (isBelowLabel ? HEADER_EM - 0.2 : 0.3) * em;
                pen.fill(Ink.TEXT, x, top, end - x, 1);
                pen.fill(Ink.TEXT, x, top, 1, bottom - top);
                pen.fill(Ink.TEXT, end, top, 1, bottom - top);
                String label = elected.term().isPresent()
                        ? texts.get("term", elected.term().getAsLong())
                        : texts.get("election");
                double left = x - pen.width(label) - 0.4 * em;
                if (x <= labelledFrom) {
                    pen.text(Ink.TEXT, label, left, 0.9 * em);
                    labelledFrom = left - 0.4 * em;
                }
            }
        }
    }

    private void bar(Ink ink, Instant from, Instant to, double top) {
        pen.fill(ink, axis.x(from), top, axis.x(to) - axis.x(from), BAR_EM * pen.em());
    }

    /** Draws a label on a filled background, so that an election's line does not strike through the text. */
    private void label(Ink fill, String text, Span<?> span, double top) {
        double em = pen.em();
        double width = axis.x(span.to()) - axis.x(span.from());
        if (width > 2 * em && width >= pen.width(text) + em) {
            double left = axis.x(span.from()) + em / 2;
            pen.fill(fill, left, top + 0.3 * em, pen.width(text), (BAR_EM - 0.6) * em);
            pen.text(fill == Ink.LEADER ? Ink.ON_LEADER : Ink.TEXT, text, left, top + BAR_EM * em / 2);
        }
    }
}
