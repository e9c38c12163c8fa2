package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Group;
import io.e3fx.node.config.NodeConfig.CorruptionChecks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The flags and feature gates of optional cluster features. An invalid combination does not prevent startup: earlier
 * e3fx releases ignored these settings, and a configuration that worked then must still start.
 */
final class ClusterFlags {

    static final FlagTable TABLE = new FlagTable();
    private static final Flag<Long> MAX_LEARNERS = supportedFlag(
            "max-learners",
            FlagTypes.lenient(FlagTypes.COUNT),
            "1",
            "The maximum number of learners; enforced by the member that receives the add request.");
    private static final Flag<Long> EXPERIMENTAL_MAX_LEARNERS = supportedFlag(
            "experimental-max-learners",
            FlagTypes.COUNT,
            "1",
            "Former name of --max-learners, which takes precedence.");
    static final Flag<List<String>> GATES = supportedFlag(
            "feature-gates",
            FlagTypes.NAMES,
            "",
            "Comma-separated NAME=true or NAME=false; a gate takes precedence over its experimental flag.");
    private static final Flag<Boolean> CHECKPOINT = supportedFlag(
            "experimental-enable-lease-checkpoint",
            FlagTypes.SWITCH,
            "false",
            "Gate LeaseCheckpoint: a new leader continues the remaining TTL of leases, to within 5 minutes.");
    private static final Flag<Boolean> CHECKPOINT_PERSIST = supportedFlag(
            "experimental-enable-lease-checkpoint-persist",
            FlagTypes.SWITCH,
            "false",
            "Gate LeaseCheckpointPersist: checkpoints survive a restart. As in etcd 3.6, they do"
                    + " even without this gate.");
    private static final Flag<Boolean> INITIAL_CHECK = supportedFlag(
            "experimental-initial-corrupt-check",
            FlagTypes.SWITCH,
            "false",
            "Gate InitialCorruptCheck: a restarted member exits if its v3 keys differ from those of its peers.");
    private static final Flag<String> CHECK_TIME = supportedFlag(
            "corrupt-check-time",
            FlagTypes.lenient(FlagTypes.DURATION),
            "0s",
            "Interval at which the leader compares all members and raises CORRUPT on a mismatch;" + " 0 disables it.");
    private static final Flag<String> EXPERIMENTAL_CHECK_TIME = supportedFlag(
            "experimental-corrupt-check-time",
            FlagTypes.DURATION,
            "0s",
            "The name of --corrupt-check-time before etcd 3.6; the newer name takes precedence.");
    private static final Flag<Boolean> COMPACT_CHECK = supportedFlag(
            "experimental-compact-hash-check-enabled",
            FlagTypes.lenient(FlagTypes.SWITCH),
            "false",
            "Gate CompactHashCheck: the leader compares all members after a compaction and"
                    + " raises CORRUPT on a mismatch.");
    private static final Flag<String> COMPACT_CHECK_TIME = supportedFlag(
            "compact-hash-check-time",
            FlagTypes.lenient(FlagTypes.DURATION),
            "1m",
            "Interval between CompactHashCheck runs.");
    private static final Flag<String> EXPERIMENTAL_COMPACT_CHECK_TIME = supportedFlag(
            "experimental-compact-hash-check-time",
            FlagTypes.lenient(FlagTypes.DURATION),
            "1m",
            "The name of --compact-hash-check-time before etcd 3.6; the newer name takes precedence.");

    /** Maps each supported feature gate to the equivalent etcd 3.5 flag. */
    private static final Map<String, Flag<Boolean>> FLAGS_BY_GATE = Map.of(
            "LeaseCheckpoint",
            CHECKPOINT,
            "LeaseCheckpointPersist",
            CHECKPOINT_PERSIST,
            "InitialCorruptCheck",
            INITIAL_CHECK,
            "CompactHashCheck",
            COMPACT_CHECK);

    /** The feature gate that sets the default for all other supported gates. */
    private static final String ALL_ALPHA = "AllAlpha";

    private ClusterFlags() {}

    static int maxLearners(FlagValues settings) {
        return (int) Math.min(
                settings.value(preferredIfSet(settings, MAX_LEARNERS, EXPERIMENTAL_MAX_LEARNERS)), Integer.MAX_VALUE);
    }

    static boolean checkpointsLeases(FlagValues settings) {
        return isEnabled(settings, CHECKPOINT);
    }

    static CorruptionChecks corruptionChecks(FlagValues settings) {
        return new CorruptionChecks(
                isEnabled(settings, INITIAL_CHECK),
                interval(settings, CHECK_TIME, EXPERIMENTAL_CHECK_TIME),
                isEnabled(settings, COMPACT_CHECK)
                        ? interval(settings, COMPACT_CHECK_TIME, EXPERIMENTAL_COMPACT_CHECK_TIME)
                        : Duration.ZERO);
    }

    /** Returns the flag's interval, or its default if the value is not positive. */
    static Duration interval(FlagValues settings, Flag<String> preferred, Flag<String> old) {
        Flag<String> flag = preferredIfSet(settings, preferred, old);
        return V3Flags.period(settings.value(flag))
                .filter(Duration::isPositive)
                .or(() -> V3Flags.period(flag.defaultText()))
                .orElseThrow();
    }

    static List<String> warnings(FlagValues settings) {
        List<String> warnings = new ArrayList<>();
        for (String entry : settings.value(GATES)) {
            if (!entry.isEmpty() && value(entry).isEmpty()) {
                warnings.add("--feature-gates: %s is ignored; use NAME=true or NAME=false."
                        .formatted(FlagTexts.quote(entry)));
            } else if (!entry.isEmpty()
                    && !FLAGS_BY_GATE.containsKey(name(entry))
                    && !name(entry).equals(ALL_ALPHA)) {
                warnings.add("--feature-gates: %s has no effect; this member does not have that feature."
                        .formatted(FlagTexts.quote(name(entry))));
            }
        }
        if (isEnabled(settings, CHECKPOINT_PERSIST) && !checkpointsLeases(settings)) {
            warnings.add("LeaseCheckpointPersist has no effect without LeaseCheckpoint.");
        }
        return warnings;
    }

    private static boolean isEnabled(FlagValues settings, Flag<Boolean> flag) {
        Map<String, Boolean> gates = new HashMap<>();
        settings.value(GATES).forEach(entry -> value(entry).ifPresent(value -> gates.put(name(entry), value)));
        for (Map.Entry<String, Boolean> gate : gates.entrySet()) {
            if (flag.equals(FLAGS_BY_GATE.get(gate.getKey()))) {
                return gate.getValue();
            }
        }
        return settings.isGiven(flag) ? settings.value(flag) : gates.getOrDefault(ALL_ALPHA, false);
    }

    private static String name(String entry) {
        return entry.split("=", 2)[0].strip();
    }

    /** Parses the value of a {@code NAME=BOOLEAN} entry; returns empty for any other form. */
    private static Optional<Boolean> value(String entry) {
        String[] parts = entry.split("=", 2);
        try {
            return parts.length == 2 ? Optional.of(FlagTypes.SWITCH.parse(parts[1].strip())) : Optional.empty();
        } catch (InvalidValueException _) {
            return Optional.empty();
        }
    }

    private static <T> Flag<T> preferredIfSet(FlagValues settings, Flag<T> preferred, Flag<T> old) {
        return settings.isGiven(preferred) ? preferred : old;
    }

    private static <T> Flag<T> supportedFlag(String name, FlagType<T> type, String defaultText, String help) {
        return TABLE.define(name, type, defaultText, Group.CLUSTER, help);
    }
}
