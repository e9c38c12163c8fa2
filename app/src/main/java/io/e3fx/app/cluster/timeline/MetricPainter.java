package io.e3fx.app.cluster.timeline;

import io.e3fx.app.cluster.timeline.Track.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.canvas.GraphicsContext;

/**
 * Draws the metric charts below the timeline's lanes. Each chart is labelled with its value at the cursor. If there is
 * no cursor, the label shows the newest value.
 */
record MetricPainter(Pen pen, TimeAxis axis, History history, TimelineTexts texts, Optional<Instant> cursor) {

    private static final double MIN_CHART_EM = 5;

    /**
     * A horizontal segment of a chart: the metric has this value from the x coordinate {@code left} to {@code right}.
     */
    private record Step(double left, double right, double value) {}

    static double minHeight(List<List<Metric>> charts, double em) {
        return charts.size() * MIN_CHART_EM * em;
    }

    void paint(List<List<Metric>> charts, double top, double bottom) {
        double height = (bottom - top) / charts.size();
        for (int i = 0; i < charts.size(); i++) {
            chart(charts.get(i), top + i * height + 0.6 * pen.em(), top + (i + 1) * height - 0.3 * pen.em());
        }
    }

    /**
     * Rounds a chart's maximum up to the next number in the series 10, 20, 50, 100 and so on. The series starts at 10,
     * so that tiny fluctuations do not fill the chart's height.
     */
    private static double roundUp(double value) {
        double power = Math.pow(10, Math.floor(Math.log10(Math.max(10, value))));
        return power * (value <= power ? 1 : value <= 2 * power ? 2 : value <= 5 * power ? 5 : 10);
    }

    private void chart(List<Metric> series, double top, double bottom) {
        double em = pen.em();
        Metric first = series.getFirst();
        List<List<Step>> steps = series.stream().map(this::steps).toList();
        double peak = steps.stream()
                .flatMap(List::stream)
                .mapToDouble(Step::value)
                .max()
                .orElse(0);
        double unit = switch (first) {
            case DB_SIZE -> peak < 1_000 << 10 ? 1 << 10 : 1 << 20;
            case FAILED -> 0.1;
            default -> 1;
        };
        double max = unit * roundUp(peak / unit);

        pen.fill(Ink.GRID, axis.left(), top, axis.right() - axis.left(), 1);
        pen.fill(Ink.GRID, axis.left(), bottom, axis.right() - axis.left(), 1);
        axis.ticks(7 * em).forEach(tick -> pen.fill(Ink.GRID, axis.x(tick), top, 1, bottom - top));
        pen.text(Ink.TEXT, texts.get("chart." + first), 0, top + 0.6 * em);
        for (int i = 0; i < series.size(); i++) {
            Metric metric = series.get(i);
            Ink ink = i == 0 ? Ink.LINE : Ink.SECOND_LINE;
            plot(steps.get(i), ink, bottom, (bottom - top) / max);
            Track<Double> track = history.metric(metric);
            String value = cursor.map(track::at)
                    .orElseGet(track::current)
                    .map(known -> texts.value(metric, known))
                    .orElse(texts.get("noData"));
            pen.text(
                    ink,
                    series.size() == 1 ? value : texts.get("series." + metric, value),
                    0,
                    top + (2 + 1.3 * i) * em);
        }
        if (steps.stream().anyMatch(drawn -> !drawn.isEmpty())) {
            pen.text(Ink.MUTED, texts.value(first, max), axis.left() + 0.4 * em, top + 0.8 * em);
        }
    }

    /**
     * Converts the metric's history to steps in pixel coordinates. Values that start at the same pixel are merged into
     * one step with the highest of them.
     */
    private List<Step> steps(Metric metric) {
        List<Step> steps = new ArrayList<>();
        for (Span<Double> span : history.metric(metric).since(axis.from())) {
            Step step = new Step(Math.rint(axis.x(span.from())), Math.rint(axis.x(span.to())), span.value());
            if (!steps.isEmpty() && steps.getLast().left() == step.left()) {
                step = new Step(
                        step.left(),
                        step.right(),
                        Math.max(step.value(), steps.removeLast().value()));
            }
            steps.add(step);
        }
        return steps;
    }

    private void plot(List<Step> steps, Ink ink, double bottom, double scale) {
        if (ink == Ink.LINE) {
            steps.forEach(step -> pen.fill(
                    Ink.AREA,
                    step.left(),
                    Math.rint(bottom - step.value() * scale),
                    step.right() - step.left(),
                    Math.rint(bottom) - Math.rint(bottom - step.value() * scale)));
        }
        GraphicsContext graphics = pen.graphics();
        graphics.setStroke(pen.palette().paint(ink));
        graphics.setLineWidth(ink == Ink.LINE ? 1.5 : 1);
        graphics.beginPath();
        double end = Double.NEGATIVE_INFINITY;
        for (Step step : steps) {
            double y = Math.rint(bottom - step.value() * scale) + 0.5;
            if (step.left() > end) {
                graphics.moveTo(step.left() + 0.5, y);
            } else {
                graphics.lineTo(step.left() + 0.5, y);
            }
            end = step.right();
            graphics.lineTo(Math.max(end, step.left() + 1) + 0.5, y);
        }
        graphics.stroke();
    }
}
