package io.e3fx.node.api.http.rpc;

import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.stats.CallMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The served methods, indexed by path. Immutable. */
public final class Rpcs {
    /** An instance without methods. Using it disables both gRPC and the gateway. */
    public static final Rpcs NONE = new Rpcs(List.of());

    private final Map<String, Rpc<?, ?>> byPath = new HashMap<>();
    private final Map<String, Rpc<?, ?>> byGatewayPath = new HashMap<>();
    private final BooleanSupplier isAuthEnabled;

    /** Indexes the methods. Their paths must be unique. */
    public Rpcs(List<? extends Rpc<?, ?>> methods) {
        this(methods, () -> false);
    }

    /** Indexes the methods of a member that can have auth enabled. */
    public Rpcs(List<? extends Rpc<?, ?>> methods, BooleanSupplier isAuthEnabled) {
        this.isAuthEnabled = isAuthEnabled;
        for (Rpc<?, ?> method : methods) {
            add(byPath, method.path(), method);
            method.gatewayPaths().forEach(path -> add(byGatewayPath, path, method));
        }
    }

    private static void add(Map<String, Rpc<?, ?>> methods, String path, Rpc<?, ?> method) {
        if (methods.put(path, method) != null) {
            throw new IllegalArgumentException("duplicate method path " + path);
        }
    }

    /** Returns a copy that serves only gRPC. */
    public Rpcs withoutGateway() {
        Rpcs same = new Rpcs(List.of(), isAuthEnabled);
        same.byPath.putAll(byPath);
        return same;
    }

    /** Returns a copy that records call metrics. */
    public Rpcs counted(CallMetrics metrics) {
        Rpcs same = new Rpcs(List.of(), isAuthEnabled);
        byPath.forEach((path, method) -> same.byPath.put(path, method.counted(metrics)));
        byGatewayPath.forEach(
                (path, method) -> same.byGatewayPath.put(path, same.byPath.getOrDefault(method.path(), method)));
        return same;
    }

    /** Returns whether the methods now authenticate their callers. */
    public boolean isAuthEnabled() {
        return isAuthEnabled.getAsBoolean();
    }

    public boolean isEmpty() {
        return byPath.isEmpty();
    }

    public boolean hasGateway() {
        return !byGatewayPath.isEmpty();
    }

    public Optional<Rpc<?, ?>> byPath(String path) {
        return Optional.ofNullable(byPath.get(path));
    }

    /** Looks up a method by its path relative to {@code /v3/}. */
    public Optional<Rpc<?, ?>> byGatewayPath(String path) {
        return Optional.ofNullable(byGatewayPath.get(path));
    }

    /** Returns gRPC's status for an unknown method or service. */
    public CallStatus unknown(String path) {
        int end = path.lastIndexOf('/');
        String service = path.substring(Math.min(1, path.length()), Math.max(1, end));
        boolean isKnown = byPath.keySet().stream().anyMatch(known -> known.startsWith("/" + service + "/"));
        return new CallStatus(
                StatusCode.UNIMPLEMENTED,
                isKnown
                        ? "unknown method " + path.substring(end + 1) + " for service " + service
                        : "unknown service " + service);
    }
}
