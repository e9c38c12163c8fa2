package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Treatment;
import io.e3fx.node.config.Flag.Treatment.Rejected;
import io.e3fx.node.config.Flag.Treatment.WithoutEffect;
import java.util.List;

/**
 * The etcd flags that this server does not implement. Flags that enable discovery or proxy mode are rejected, so that
 * users do not rely on them. The remaining flags are accepted with a warning, so that existing command lines work.
 *
 * <p>For harmless flags that etcd 3.4 lacks, see {@link OtherVersions}. To implement a flag, move it to {@link Flags}
 * and read it in {@link ConfigAssembly}.
 */
final class OtherFlags {
    private static final Treatment PEER_ADDRESS =
            new WithoutEffect("a peer's address is not verified against its certificate");
    private static final Treatment DISCOVERY =
            new Rejected("discovery is not supported in this version; specify the members with --initial-cluster");
    private static final Treatment PROXY =
            new Rejected("proxy mode is not supported; every member accepts every request");
    private static final Treatment FSYNC = new WithoutEffect("this member always fsyncs its log");
    private static final Treatment V2V3 = new WithoutEffect("v2 keys are never stored in the v3 store");

    private static final Treatment V3 =
            new WithoutEffect("it tunes etcd's storage engine, which this member does not use");
    private static final Treatment PROFILES = new WithoutEffect("this member has no Go profiles; use the JDK's tools");
    private static final Treatment STORAGE = new WithoutEffect("this member manages its log files automatically");
    private static final Treatment ELECTION = new WithoutEffect("this member uses a different election implementation");
    private static final Treatment LOGGING = new WithoutEffect("the only log format is plain text");

    /** Has no effect, but {@link LogAssembly} still rejects the logger names that etcd rejects. */
    static final Flag<String> LOGGER = new Flag<>("logger", FlagTypes.TEXT, "capnslog", LOGGING);

    private static final Treatment METRICS =
            new WithoutEffect("the gRPC latency histograms of 'extensive' are always served");
    private static final Treatment UNUSED_PROXY = new WithoutEffect("this member has no proxy mode");

    static final Flag<Boolean> PEER_SKIP_ADDRESS =
            new Flag<>("experimental-peer-skip-client-san-verification", FlagTypes.SWITCH, "false", PEER_ADDRESS);

    private static final Treatment UNUSED_DISCOVERY = new WithoutEffect("this member does not use discovery");

    /**
     * Discovery is not implemented. If --initial-cluster lists the members, this flag is ignored. Otherwise it is
     * rejected, because each member would bootstrap a separate cluster.
     */
    static final Flag<String> DISCOVERY_ENDPOINTS = new Flag<>("discovery-endpoints", FlagTypes.TEXT, "", DISCOVERY);

    static final List<Flag<?>> ALL = List.of(
            PEER_SKIP_ADDRESS,
            new Flag<>("discovery-token", FlagTypes.TEXT, "", UNUSED_DISCOVERY),
            DISCOVERY_ENDPOINTS,
            new Flag<>("discovery", FlagTypes.TEXT, "", DISCOVERY),
            new Flag<>("discovery-fallback", FlagTypes.oneOf("proxy", "exit"), "proxy", UNUSED_DISCOVERY),
            new Flag<>("discovery-proxy", FlagTypes.TEXT, "", DISCOVERY),
            new Flag<>("discovery-srv", FlagTypes.TEXT, "", DISCOVERY),
            new Flag<>("discovery-srv-name", FlagTypes.TEXT, "", DISCOVERY),
            new Flag<>("proxy", FlagTypes.oneOf("off", "readonly", "on"), "off", PROXY),
            new Flag<>("unsafe-no-fsync", FlagTypes.SWITCH, "false", FSYNC),
            new Flag<>("experimental-enable-v2v3", FlagTypes.TEXT, "", V2V3),
            new Flag<>("max-wals", FlagTypes.COUNT, "5", STORAGE),
            new Flag<>("initial-election-tick-advance", FlagTypes.SWITCH, "true", ELECTION),
            new Flag<>("pre-vote", FlagTypes.SWITCH, "false", ELECTION),
            new Flag<>("backend-batch-interval", FlagTypes.DURATION, "0", V3),
            new Flag<>("backend-batch-limit", FlagTypes.INTEGER, "0", V3),
            new Flag<>("experimental-backend-bbolt-freelist-type", FlagTypes.TEXT, "array", V3),
            new Flag<>("experimental-compaction-batch-limit", FlagTypes.INTEGER, "1000", V3),
            new Flag<>("experimental-warning-apply-duration", FlagTypes.DURATION, "100ms", V3),
            new Flag<>("enable-pprof", FlagTypes.SWITCH, "false", PROFILES),
            new Flag<>("metrics", FlagTypes.TEXT, "basic", METRICS),
            LOGGER,
            new Flag<>("log-package-levels", FlagTypes.TEXT, "", LOGGING),
            new Flag<>("proxy-failure-wait", FlagTypes.COUNT, "5000", UNUSED_PROXY),
            new Flag<>("proxy-refresh-interval", FlagTypes.COUNT, "30000", UNUSED_PROXY),
            new Flag<>("proxy-dial-timeout", FlagTypes.COUNT, "1000", UNUSED_PROXY),
            new Flag<>("proxy-write-timeout", FlagTypes.COUNT, "5000", UNUSED_PROXY),
            new Flag<>("proxy-read-timeout", FlagTypes.COUNT, "0", UNUSED_PROXY));

    private OtherFlags() {}
}
