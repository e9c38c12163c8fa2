package io.e3fx.app.session.check;

import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.client.ApiVersion;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The progress of a connection check. Immutable.
 *
 * @param steps the completed and skipped steps, in order
 * @param api the API to open the cluster with, once detected
 */
public record CheckResult(Map<CheckStep, Step> steps, Optional<ApiVersion> api) {

    public sealed interface Step {

        /**
         * The step succeeded.
         *
         * @param detail the text to display, such as an address, issuer or version
         */
        record Passed(Duration duration, String detail) implements Step {}

        /** The step found a problem, but the connection is usable. */
        record Warned(Duration duration, ConnectionFinding finding) implements Step {}

        /** The step failed, and later ones were not tried. */
        record Failed(Duration duration, ConnectionFinding finding) implements Step {}

        /** The step does not apply to this connection. */
        record Skipped() implements Step {}
    }

    /** The state before the first step. */
    public static final CheckResult NOTHING = new CheckResult(Map.of(), Optional.empty());

    public CheckResult {
        steps = java.util.Collections.unmodifiableMap(new TreeMap<>(steps));
    }

    public CheckResult with(CheckStep which, Step step) {
        Map<CheckStep, Step> more = new TreeMap<>(steps);
        more.put(which, step);
        return new CheckResult(more, api);
    }

    CheckResult with(ApiVersion found) {
        return new CheckResult(steps, Optional.of(found));
    }

    /** Returns the result of a step; absent if it has not finished. */
    public Optional<Step> step(CheckStep which) {
        return Optional.ofNullable(steps.get(which));
    }

    /** Returns the current or next step; absent if all steps have finished or one has failed. */
    public Optional<CheckStep> next() {
        if (failure().isPresent()) {
            return Optional.empty();
        }
        for (CheckStep step : CheckStep.values()) {
            if (!steps.containsKey(step)) {
                return Optional.of(step);
            }
        }
        return Optional.empty();
    }

    /** The reason why the cluster can't be used. */
    public Optional<ConnectionFinding> failure() {
        return steps.values().stream()
                .flatMap(step -> step instanceof Step.Failed failed
                        ? java.util.stream.Stream.of(failed.finding())
                        : java.util.stream.Stream.empty())
                .findFirst();
    }

    /** Whether the connection is usable, and the cluster has checked its password. */
    public boolean hasAcceptedLogin() {
        return isUsable() && steps.get(CheckStep.AUTH) instanceof Step.Passed;
    }

    /** Whether all steps have finished without a failure. */
    public boolean isUsable() {
        return failure().isEmpty() && next().isEmpty();
    }
}
