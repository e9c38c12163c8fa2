package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Group;
import io.e3fx.node.config.NodeConfig.Auth;
import io.e3fx.node.config.NodeConfig.Grpc;
import io.e3fx.node.config.NodeConfig.Jwt;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Flags for the connections and authentication of v3 clients. An invalid {@code --auth-token} or {@code --bcrypt-cost}
 * causes only a warning, because earlier releases ignored these flags.
 */
final class ClientFlags {

    static final FlagTable TABLE = new FlagTable();
    private static final Duration DEFAULT_TOKEN_TTL = Duration.ofMinutes(5);

    /** The minimum keepalive interval, as in grpc-go. */
    private static final Duration MIN_KEEPALIVE_INTERVAL = Duration.ofSeconds(1);

    private static final Flag<Long> MAX_STREAMS = TABLE.define(
            "max-concurrent-streams",
            FlagTypes.COUNT,
            "4294967295",
            Group.V3,
            "The maximum number of open gRPC calls on one connection; at most 100000.");
    private static final Flag<String> KEEPALIVE_INTERVAL = TABLE.define(
            "grpc-keepalive-interval",
            FlagTypes.DURATION,
            "2h",
            Group.V3,
            "Idle time after which a gRPC client is pinged; at least 1s, or 0 to disable pings.");
    private static final Flag<String> KEEPALIVE_TIMEOUT = TABLE.define(
            "grpc-keepalive-timeout",
            FlagTypes.DURATION,
            "20s",
            Group.V3,
            "Time to wait for a ping response before closing the connection; 0 disables pings.");
    private static final Flag<String> KEEPALIVE_MIN_TIME = TABLE.define(
            "grpc-keepalive-min-time",
            FlagTypes.DURATION,
            "0",
            Group.V3,
            "Minimum ping interval for gRPC clients without TLS; faster ones are disconnected."
                    + " 0: no limit (etcd: 5s).");
    private static final Flag<Optional<Jwt>> AUTH_TOKEN = TABLE.define(
            "auth-token",
            FlagTypes.lenient(ClientFlags::jwt),
            "simple",
            Group.SECURITY,
            "Type of v3 auth tokens: 'simple', or" + " 'jwt,sign-method=RS256,pub-key=FILE,priv-key=FILE,ttl=5m'.");
    private static final Flag<Long> AUTH_TOKEN_TTL = TABLE.define(
            "auth-token-ttl",
            FlagTypes.COUNT,
            "300",
            Group.SECURITY,
            "TTL of a simple token in seconds, counted from its last use.");
    private static final Flag<Integer> BCRYPT_COST = TABLE.define(
            "bcrypt-cost",
            FlagTypes.lenient(ClientFlags::bcryptCost),
            "10",
            Group.SECURITY,
            "The bcrypt cost of new v3 passwords, from 4 to 31.");

    private ClientFlags() {}

    static Grpc grpc(FlagValues settings) {
        long streams = settings.value(MAX_STREAMS);
        Duration interval = V3Flags.period(settings.value(KEEPALIVE_INTERVAL)).orElse(Duration.ZERO);
        return new Grpc(
                streams == 0 ? Integer.MAX_VALUE : (int) Math.min(streams, Integer.MAX_VALUE),
                interval.isPositive() && interval.compareTo(MIN_KEEPALIVE_INTERVAL) < 0
                        ? MIN_KEEPALIVE_INTERVAL
                        : interval,
                V3Flags.period(settings.value(KEEPALIVE_TIMEOUT)).orElse(Duration.ZERO),
                V3Flags.period(settings.value(KEEPALIVE_MIN_TIME)).orElse(Duration.ZERO));
    }

    static Auth auth(FlagValues settings) {
        long ttlSeconds = Math.min(settings.value(AUTH_TOKEN_TTL), Integer.MAX_VALUE);
        return new Auth(
                ttlSeconds == 0 ? DEFAULT_TOKEN_TTL : Duration.ofSeconds(ttlSeconds),
                settings.value(BCRYPT_COST),
                settings.value(AUTH_TOKEN));
    }

    private static int bcryptCost(String text) throws InvalidValueException {
        long cost = FlagTypes.COUNT.parse(text);
        if (cost < 4 || cost > 31) {
            throw new InvalidValueException("the cost must be from 4 to 31");
        }
        return (int) cost;
    }

    /** Parses {@code --auth-token}; returns empty for simple tokens. */
    private static Optional<Jwt> jwt(String text) throws InvalidValueException {
        List<String> words = List.of(text.split(",", -1));
        if (text.isEmpty() || words.getFirst().equals("simple")) {
            return Optional.empty();
        }
        Map<String, String> options = new HashMap<>();
        for (String word : words.subList(1, words.size())) {
            String[] option = word.split("=", 2);
            options.put(option[0], option.length == 2 ? option[1] : "");
        }
        String method = options.getOrDefault("sign-method", "");
        if (!words.getFirst().equals("jwt") || !method.matches("[HRPE]S(256|384|512)|EdDSA")) {
            throw new InvalidValueException("expected simple, or jwt with a sign-method such as RS256");
        }
        String ttl = FlagTypes.DURATION.parse(options.getOrDefault("ttl", "0"));
        return Optional.of(new Jwt(
                method,
                path(options.getOrDefault("pub-key", "")),
                path(options.getOrDefault("priv-key", "")),
                V3Flags.period(ttl).filter(Duration::isPositive).orElse(DEFAULT_TOKEN_TTL)));
    }

    private static Optional<Path> path(String text) throws InvalidValueException {
        return text.isEmpty() ? Optional.empty() : Optional.of(FlagTypes.PATH.parse(text));
    }
}
