package io.e3fx.node.api.metrics;

import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.stats.HttpMetrics;
import java.util.function.IntSupplier;

/** Serves the monitoring endpoints: version, health, {@code /metrics} and {@code /debug/vars}. Thread-safe. */
public final class MetricsApi implements Api {
    private final VersionEndpoint version;
    private final HealthEndpoints health;
    private final MetricsEndpoint metrics;
    private final DebugVars debugVars;

    /** Creates the API. The suppliers return the current numbers of v2 and v3 watchers. */
    public MetricsApi(ServedMember member, IntSupplier v2Watchers, IntSupplier v3Watchers) {
        version = new VersionEndpoint(member.consensus());
        health = new HealthEndpoints(member);
        metrics = new MetricsEndpoint(member, v2Watchers, v3Watchers);
        debugVars = new DebugVars(member);
    }

    /** Returns the subset of this API that {@code --listen-metrics-urls} serves: metrics and health checks. */
    public Api forMetricsListeners() {
        return new Api() {
            @Override
            public boolean serves(String path) {
                return MetricsApi.this.serves(path) && !path.equals("/version") && !path.equals("/debug/vars");
            }

            @Override
            public HttpMetrics.Endpoint group(String path) {
                return MetricsApi.this.group(path);
            }

            @Override
            public void handle(ServerExchange exchange) {
                MetricsApi.this.handle(exchange);
            }
        };
    }

    @Override
    public boolean serves(String path) {
        return switch (path) {
            case "/version", "/health", "/livez", "/readyz", "/metrics", "/debug/vars" -> true;
            default -> HealthEndpoints.SINGLE_CHECKS.contains(path);
        };
    }

    @Override
    public HttpMetrics.Endpoint group(String path) {
        return HttpMetrics.Endpoint.OTHER;
    }

    @Override
    public void handle(ServerExchange exchange) {
        switch (exchange.target().path()) {
            case "/version" -> exchange.requireMethod("GET", version::respond);
            case "/health" -> exchange.requireMethod("GET", health::health);
            case "/livez" -> exchange.requireMethod("GET", health::live);
            case "/readyz" -> exchange.requireMethod("GET", health::ready);
            case "/metrics" -> {
                if (exchange.method().equals("HEAD")) {
                    metrics.respond(exchange);
                } else {
                    exchange.requireMethod("GET", metrics::respond);
                }
            }
            case "/debug/vars" -> exchange.requireMethod("GET", debugVars::respond);
            default -> exchange.requireMethod("GET", health::singleCheck);
        }
    }
}
