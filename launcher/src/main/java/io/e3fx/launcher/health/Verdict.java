package io.e3fx.launcher.health;

import io.e3fx.launcher.health.Finding.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The health of a cluster, as the app and {@code doctor} report it. The absence of findings does not make a cluster
 * healthy: every {@link HealthCheck} must also have passed. Immutable.
 *
 * @param findings sorted by severity, the most severe first
 * @param proven the checks for which there is recent evidence
 */
public record Verdict(List<Finding> findings, Set<HealthCheck> proven) {

    public enum Level {
        HEALTHY,
        /** No problem was found, but something was not checked. */
        INCOMPLETE,
        /** The worst finding is a warning. */
        DEGRADED,
        /** A finding is critical. */
        UNHEALTHY,
        /** No member responds any more. From here, a dead cluster and a broken link look the same. */
        UNREACHABLE
    }

    public enum Result {
        PASSED,
        FAILED,
        NOT_CHECKED
    }

    public Verdict {
        findings = findings.stream()
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
        proven = Set.copyOf(proven);
    }

    /** Returns this verdict with further findings. */
    public Verdict with(Stream<? extends Finding> more) {
        return new Verdict(Stream.<Finding>concat(more, findings.stream()).toList(), proven);
    }

    public Level level() {
        return switch (findings.isEmpty() ? Severity.INFO : findings.getFirst().severity()) {
            case CRITICAL -> Level.UNHEALTHY;
            case WARNING -> hasLostAllMembers() ? Level.UNREACHABLE : Level.DEGRADED;
            case UNCHECKED -> Level.INCOMPLETE;
            case INFO -> proven.size() == HealthCheck.values().length ? Level.HEALTHY : Level.INCOMPLETE;
        };
    }

    private boolean hasLostAllMembers() {
        return findings.contains(new Finding.Unchecked(Finding.Check.MEMBERS, List.of()))
                && findings.stream()
                        .anyMatch(finding -> finding.isDown()
                                || finding instanceof Finding.Unresponsive
                                || finding instanceof Finding.Waiting);
    }

    public Result result(HealthCheck check) {
        if (cause(check).isPresent()) {
            return Result.FAILED;
        }
        return proven.contains(check) ? Result.PASSED : Result.NOT_CHECKED;
    }

    /** Returns the most severe finding that fails the check. */
    public Optional<Finding> cause(HealthCheck check) {
        return findings.stream().filter(finding -> finding.fails(check)).findFirst();
    }
}
