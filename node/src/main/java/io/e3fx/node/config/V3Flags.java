package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Group;
import io.e3fx.node.config.NodeConfig.Gateway;
import io.e3fx.node.config.NodeConfig.V3Api;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Defines the supported v3 API flags and builds the v3 settings from them. */
final class V3Flags {

    static final FlagTable TABLE = new FlagTable();
    static final Flag<Boolean> GATEWAY = supportedFlag(
            "enable-grpc-gateway",
            FlagTypes.SWITCH,
            "true",
            "Enable the gRPC gateway, which serves the v3 API as JSON under /v3/.");
    static final Flag<Long> MAX_TXN_OPS = supportedFlag(
            "max-txn-ops",
            FlagTypes.COUNT,
            "128",
            "The maximum number of comparisons or operations in each list of a v3 transaction.");
    static final Flag<Long> MAX_REQUEST_BYTES = supportedFlag(
            "max-request-bytes",
            FlagTypes.COUNT,
            "1572864",
            "The maximum size of a v3 request in bytes. A value above the default needs a heap about 36 times that size.");
    static final Flag<Long> QUOTA = supportedFlag(
            "quota-backend-bytes",
            FlagTypes.INTEGER,
            "0",
            "Quota for v3 keys and history in bytes; the smallest among all members applies."
                    + " 0 derives it from the heap.");
    static final Flag<String> COMPACTION_MODE = supportedFlag(
            "auto-compaction-mode",
            FlagTypes.TEXT,
            "periodic",
            "How to interpret --auto-compaction-retention: 'periodic' for a duration, 'revision'" + " for revisions.");
    static final Flag<String> COMPACTION_RETENTION = supportedFlag(
            "auto-compaction-retention",
            FlagTypes.TEXT,
            "0",
            "How much v3 history to retain: hours, a duration such as 30m, or a number of"
                    + " revisions; 0 keeps all.");

    static final Flag<Boolean> COMPACTION_NEAR_QUOTA = supportedFlag(
            "auto-compaction-near-quota",
            FlagTypes.SWITCH,
            "false",
            "Also compact, regardless of the retention, when the history is about to exhaust the quota.");

    static final Flag<String> PROGRESS_INTERVAL = supportedFlag(
            "watch-progress-notify-interval",
            FlagTypes.lenient(FlagTypes.DURATION),
            "10m",
            "Time between progress notifications to an idle watcher that requests them; at least 100ms.");
    static final Flag<String> EXPERIMENTAL_PROGRESS_INTERVAL = supportedFlag(
            "experimental-watch-progress-notify-interval",
            FlagTypes.DURATION,
            "10m",
            "The name of --watch-progress-notify-interval before etcd 3.6; the newer name takes precedence.");

    private static final Duration MIN_PROGRESS_INTERVAL = Duration.ofMillis(100);
    private static final Pattern NUMBER = Pattern.compile("\\+?[0-9]+");

    private V3Flags() {}

    static V3Api api(FlagValues settings) {
        Retention retention = retention(settings).orElseGet(Retention.Everything::new);
        return new V3Api(
                settings.value(GATEWAY) ? Gateway.SERVED : Gateway.OFF,
                (int) Math.min(settings.value(MAX_TXN_OPS), Integer.MAX_VALUE),
                settings.value(MAX_REQUEST_BYTES),
                Math.max(0, settings.value(QUOTA)),
                settings.value(COMPACTION_NEAR_QUOTA) ? new Retention.WithinQuota(retention) : retention,
                progressInterval(settings));
    }

    /** Returns the progress notification interval. As in etcd, a value that is not positive selects the default. */
    private static Duration progressInterval(FlagValues settings) {
        Duration interval = ClusterFlags.interval(settings, PROGRESS_INTERVAL, EXPERIMENTAL_PROGRESS_INTERVAL);
        return interval.compareTo(MIN_PROGRESS_INTERVAL) < 0 ? MIN_PROGRESS_INTERVAL : interval;
    }

    /**
     * Returns warnings for invalid auto-compaction settings. Such settings do not prevent startup, because earlier e3fx
     * releases accepted any value.
     */
    static List<String> warnings(FlagValues settings) {
        if (retention(settings).isPresent()) {
            return List.of();
        }
        return List.of(
                ("auto compaction is disabled: --auto-compaction-mode=%s with --auto-compaction-retention=%s is not valid;"
                                + " use periodic with hours or a duration, or revision with a number.")
                        .formatted(
                                FlagTexts.quote(settings.value(COMPACTION_MODE)),
                                FlagTexts.quote(settings.value(COMPACTION_RETENTION))));
    }

    /** Returns the configured retention, or empty if its value is not valid for the compaction mode. */
    private static Optional<Retention> retention(FlagValues settings) {
        String text = settings.value(COMPACTION_RETENTION);
        Optional<Duration> period = text.isEmpty() ? Optional.of(Duration.ZERO) : period(text);
        if (period.filter(Duration::isZero).isPresent()) {
            return Optional.of(new Retention.Everything());
        }
        return switch (settings.value(COMPACTION_MODE)) {
            case "revision" -> revisions(text);
            case "periodic" -> period.map(Retention.Period::new);
            default -> Optional.empty();
        };
    }

    private static Optional<Retention> revisions(String text) {
        try {
            return NUMBER.matcher(text).matches()
                    ? Optional.of(new Retention.Revisions(Long.parseLong(text)))
                    : Optional.empty();
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    /**
     * Parses a duration with units, or a bare number of hours. Longer durations are capped at 292 years, the most that
     * fits in 64 bits of nanoseconds.
     */
    static Optional<Duration> period(String text) {
        return Durations.parse(NUMBER.matcher(text).matches() ? text + "h" : text)
                .filter(period -> !period.isNegative());
    }

    private static <T> Flag<T> supportedFlag(String name, FlagType<T> type, String defaultText, String help) {
        return TABLE.define(name, type, defaultText, Group.V3, help);
    }
}
