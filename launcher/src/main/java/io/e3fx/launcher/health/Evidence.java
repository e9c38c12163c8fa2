package io.e3fx.launcher.health;

import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.transport.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the requests of a {@link HealthProbe} have shown. Immutable.
 *
 * @param startedAt when the last completed round began
 * @param readFailures the addresses at which the last linearizable read failed
 * @param committedAt when the last proposal was sent, if it committed
 * @param isCommitPeriodic whether proposals are repeated. If not, the last one counts until a member changes.
 * @param commitFailure present if the last proposal failed
 * @param errors the alarms, if the last round read them
 */
public record Evidence(
        Instant startedAt,
        AddressSurvey survey,
        Map<Endpoint, Failure> readFailures,
        Optional<Instant> committedAt,
        boolean isCommitPeriodic,
        Optional<Failure> commitFailure,
        Optional<Maintenance.Errors> errors) {

    /** The evidence before the first round has ended. */
    public static final Evidence NONE = new Evidence(
            Instant.EPOCH, AddressSurvey.NONE, Map.of(), Optional.empty(), true, Optional.empty(), Optional.empty());

    /**
     * A request that has failed each time since {@code since}.
     *
     * @param isPersistent whether it has failed at least twice, and for longer than an election takes. A healthy
     *     cluster drops single requests when its leader changes.
     * @param hadLeader whether the member reported a leader before the last attempt. If not, other findings explain the
     *     failure.
     */
    public record Failure(Instant since, String problem, boolean isPersistent, boolean hadLeader) {

        static Failure after(
                Optional<Failure> previous, Instant sentAt, Instant now, String problem, boolean hadLeader) {
            Instant since = previous.map(Failure::since).orElse(sentAt);
            boolean isLong = Duration.between(since, now).compareTo(Observations.MAX_ELECTION) >= 0;
            return new Failure(since, problem, previous.isPresent() && isLong, hadLeader);
        }

        boolean isFinding() {
            return isPersistent && hadLeader;
        }
    }

    /** Whether a request has failed, and further rounds must show whether the failure persists. */
    boolean isUndecided() {
        return failures().anyMatch(failure -> !failure.isPersistent());
    }

    /** Whether a failure needs another round, or this round has found other problems than the earlier one. */
    public boolean hasNewsSince(Evidence before) {
        return isUndecided() || !problems().equals(before.problems());
    }

    private List<?> problems() {
        return List.of(
                failures().filter(Failure::isFinding).count(),
                survey.isSplit(),
                survey.divergedRevisions().keySet(),
                errors.orElse(Maintenance.Errors.NONE));
    }

    Stream<Failure> failures() {
        return Stream.concat(readFailures.values().stream(), commitFailure.stream());
    }
}
