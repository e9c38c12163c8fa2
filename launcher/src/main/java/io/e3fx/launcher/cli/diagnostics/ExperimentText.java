package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.experiment.Experiment;
import io.e3fx.launcher.experiment.ExperimentEvent;
import io.e3fx.launcher.experiment.Observation;
import io.e3fx.launcher.experiment.Outcome;
import java.time.Duration;
import java.util.Locale;

/** The command line's text for experiments. */
final class ExperimentText {

    private ExperimentText() {}

    static String expectation(Experiment experiment) {
        return switch (experiment) {
            case KILL_LEADER -> "Writes pause until the others elect a leader. The old leader restarts and catches up.";
            case PARTITION_LEADER ->
                "The others elect a leader. The old one serves only serializable reads until it is healed.";
            case LOSE_QUORUM ->
                "There is no leader. Writes and linearizable reads fail; serializable reads are served.";
            case ROLLING_RESTART ->
                "Members restart one at a time, the leader last. No write through a running member fails.";
            case SLOW_FOLLOWER ->
                "One follower lags, and writes through it are slow. The leader stays, and no write fails.";
            case WIPE_AND_REJOIN -> "A follower loses its data, rejoins with a new ID and catches up. No write fails.";
        };
    }

    static String event(ExperimentEvent event) {
        return switch (event) {
            case ExperimentEvent.ActionStarted(var _, var action, var member) -> action(action, member);
            case ExperimentEvent.Holding(var _, var remaining) -> "Holding for " + formatDuration(remaining);
            case ExperimentEvent.Observed(var _, var observation, var _) -> observation(observation);
        };
    }

    private static String action(ExperimentEvent.Action action, String member) {
        return switch (action) {
            case KILL -> "Killing " + member;
            case STOP -> "Stopping " + member;
            case PARTITION -> "Partitioning " + member + " from the other members";
            case DELAY -> "Delaying the peer traffic of " + member + " by " + formatDuration(Experiment.DELAY);
            case WIPE -> "Wiping " + member + " and adding it again";
            case START -> "Starting " + member;
            case HEAL -> "Healing " + member;
        };
    }

    private static String observation(Observation observation) {
        return switch (observation) {
            case Observation.Leader(var member, var term) -> member + " is the leader in term " + term;
            case Observation.Elected(var member, var term, var after) ->
                member + " was elected in term " + term + " after " + formatDuration(after);
            case Observation.NoLeader() -> "There is no leader";
            case Observation.Request(var member, var operation, var isServed, var took) ->
                "A " + operation.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " on " + member
                        + (isServed ? " succeeded in " : " did not succeed within ") + formatDuration(took);
            case Observation.ReadsSkipped() -> "Reads were not measured, because auth is enabled";
            case Observation.Writes(var acknowledged, var failed, var longestWait) ->
                "Writes: " + acknowledged + " acknowledged, " + failed + " failed or timed out; longest wait "
                        + formatDuration(longestWait);
            case Observation.Lag(var member, var entries) ->
                member + " lagged by up to " + entries + (entries == 1 ? " Raft entry" : " Raft entries");
            case Observation.CaughtUp(var member, var after) -> member + " caught up after " + formatDuration(after);
            case Observation.Rejoined(var member, var id) -> member + " rejoined with ID " + id;
        };
    }

    static String outcome(Outcome outcome, String cluster) {
        return switch (outcome) {
            case Outcome.Completed(var isAsExpected) ->
                isAsExpected
                        ? "Completed as expected. The cluster is healed."
                        : "Completed, but not as expected. The cluster is healed.";
            case Outcome.Cancelled() -> "Cancelled. The cluster is healed.";
            case Outcome.Failed(var cause) -> "the experiment failed, and left no fault behind: " + cause.getMessage();
            case Outcome.ClusterStopped() -> "the cluster was stopped during the experiment";
            case Outcome.NotHealed(var members) ->
                String.join(", ", members) + " did not recover: see '" + ClusterName.commandLine("status", cluster)
                        + "' and '" + ClusterName.optionCommandLine("logs", cluster) + "'";
            case Outcome.Rejected(var reason, var subjects) ->
                "experiment not started: " + reason(reason, String.join(", ", subjects), cluster);
        };
    }

    private static String reason(Outcome.Reason reason, String subjects, String cluster) {
        return switch (reason) {
            case NOT_RUNNING ->
                "the cluster is not running; start it with '" + ClusterName.commandLine("up", cluster) + "'";
            case ALREADY_RUNNING -> "another experiment is running on this cluster";
            case TOO_SMALL ->
                "it needs at least " + Experiment.MIN_MEMBERS + " members; use '"
                        + ClusterName.optionCommandLine("add", cluster) + "'";
            case MEMBER_DOWN ->
                "stopped or paused: " + subjects + "; use '" + ClusterName.optionCommandLine("start", cluster)
                        + "' or '" + ClusterName.optionCommandLine("resume", cluster) + "'";
            case FAULT_ACTIVE ->
                "a fault is active on " + subjects + "; use '" + ClusterName.optionCommandLine("heal", cluster) + "'";
            case UNHEALTHY -> "not healthy: " + subjects + "; see '" + ClusterName.commandLine("status", cluster) + "'";
            case ALARM ->
                "an alarm is active: " + subjects + "; see '" + ClusterName.commandLine("status", cluster) + "'";
            case DISK_FULL -> "the disk is full";
            case OTHER_VOTERS ->
                "the voting members differ from those that e3fx manages; see 'e3fx etcdctl member list' with the variables from '"
                        + ClusterName.commandLine("env", cluster) + "'";
            case LEARNERS -> "the experiment cannot run while the cluster has a learner; promote or remove it first";
            case NOT_REPLICATED -> "not all data is on the disk of " + subjects + " yet; try again with less load";
        };
    }

    private static String formatDuration(Duration time) {
        return time.toMillis() < 1000 ? time.toMillis() + " ms" : seconds(time);
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
