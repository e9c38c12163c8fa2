package io.e3fx.app.session;

import io.e3fx.launcher.client.ApiVersion;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How far a check has come. Immutable.
 *
 * @param steps the steps that are done or left out, in their order
 * @param api the API to show the cluster by, once that is known
 */
public record CheckResult(Map<CheckStep, Step> steps, Optional<ApiVersion> api) {

    /** The result of one step. */
    public sealed interface Step {

        /**
         * All is well.
         *
         * @param fact what was found: an address, an issuer, a version
         */
        record Passed(Duration duration, String fact) implements Step {}

        /** Something is not as it should be, but the connection is usable. */
        record Warned(Duration duration, ConnectionFinding finding) implements Step {}

        /** The step failed, and later ones were not tried. */
        record Failed(Duration duration, ConnectionFinding finding) implements Step {}

        /** The step is not needed here. */
        record LeftOut() implements Step {}
    }

    /** Nothing was tried yet. */
    public static final CheckResult NOTHING = new CheckResult(Map.of(), Optional.empty());

    public CheckResult {
        steps = java.util.Collections.unmodifiableMap(new TreeMap<>(steps));
    }

    /** With one more step. */
    public CheckResult with(CheckStep which, Step step) {
        Map<CheckStep, Step> more = new TreeMap<>(steps);
        more.put(which, step);
        return new CheckResult(more, api);
    }

    /** With this API. */
    CheckResult with(ApiVersion found) {
        return new CheckResult(steps, Optional.of(found));
    }

    /** The result of a step; absent before it. */
    public Optional<Step> step(CheckStep which) {
        return Optional.ofNullable(steps.get(which));
    }

    /** The step that is under way, or would be next; absent when all is done or one has failed. */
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

    /** Whether all was tried and the cluster can be used. */
    public boolean isUsable() {
        return failure().isEmpty() && next().isEmpty();
    }
}
