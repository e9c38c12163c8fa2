package io.e3fx.node.api.http.server;

import io.e3fx.node.api.http.Api;
import io.e3fx.node.api.http.ApiLimits;
import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.Headers;
import io.e3fx.node.api.http.RequestTarget;
import io.e3fx.node.api.http.Resources;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.api.http.TimedResponse;
import io.e3fx.node.api.http.UnreadBody;
import io.e3fx.node.api.http.connection.ClientConnection;
import io.e3fx.node.stats.HttpMetrics;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Routes each request: rejects it if {@code WebGuard} suspects a foreign web page, adds CORS headers, redirects a
 * non-canonical path, and then dispatches to the API that serves the path. Thread-safe and non-blocking.
 *
 * <p>The recorded cases {@code cors} and {@code path-double-slash} show etcd's behaviour.
 */
final class RequestRouter extends Handler.Abstract.NonBlocking {
    private final Set<String> corsOrigins;
    private final WebGuard guard;
    private final int lineBytes;
    private final HttpMetrics requests;
    private final Resources resources;
    private final List<Api> apis;

    RequestRouter(ApiSettings settings, ApiLimits limits, HttpMetrics requests, Resources resources, List<Api> apis) {
        this.corsOrigins = settings.access().corsOrigins();
        this.guard = new WebGuard(settings.access(), settings.advertisedClientUrls());
        this.lineBytes = limits.head().lineBytes();
        this.requests = requests;
        this.resources = resources;
        this.apis = List.copyOf(apis);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        String rawTarget = ClientConnection.target(request);
        Optional<RequestTarget> target = RequestTarget.parse(rawTarget);
        String path = target.map(RequestTarget::path).orElse("");
        Optional<Api> api = api(path);
        HttpMetrics.Endpoint endpoint = api.map(found -> found.group(path)).orElse(HttpMetrics.Endpoint.OTHER);
        TimedResponse timed = new TimedResponse(requests, endpoint, request, response, callback);
        if (target.isEmpty()) {
            UnreadBody.drain(request, response, () -> Response.writeError(request, response, timed, 400));
            return true;
        }
        ServerExchange exchange = new ServerExchange(request, target.get(), response, timed, resources);
        int requestLineBytes = request.getMethod().length() + rawTarget.length() + 12;
        if (requestLineBytes > lineBytes) {
            response.getHeaders().add(HttpHeader.CONNECTION, "close");
            exchange.respondPlainText(414, "URI Too Long");
            return true;
        }
        Optional<WebGuard.Rejection> rejection = guard.check(
                request.getMethod(),
                target.get().authority(),
                endpoint == HttpMetrics.Endpoint.KEYS,
                request.getHeaders(),
                listener(request));
        if (rejection.isPresent()) {
            // Use the error format that etcdctl displays.
            exchange.respondMessage(rejection.get().status(), rejection.get().text());
            return true;
        }
        serve(exchange, api);
        return true;
    }

    private Optional<Api> api(String path) {
        for (Api api : apis) {
            if (api.serves(path)) {
                return Optional.of(api);
            }
        }
        return Optional.empty();
    }

    private static WebGuard.Listener listener(Request request) {
        if (!(request.getConnectionMetaData().getConnector() instanceof ClientConnector connector)) {
            return WebGuard.Listener.OTHER;
        }
        if (connector.isSecure()) {
            return WebGuard.Listener.SECURE;
        }
        return connector.isOnLoopback() || connector.isOfLocalCluster()
                ? WebGuard.Listener.LOOPBACK
                : WebGuard.Listener.OTHER;
    }

    private void serve(ServerExchange exchange, Optional<Api> api) {
        boolean isOptions = exchange.method().equals("OPTIONS");
        String path = exchange.target().path();
        if (path.equals("*")) {
            exchange.respondEmpty(isOptions ? 200 : 400);
            return;
        }
        if (api.isPresent() && !api.get().allowsCors()) {
            api.get().handle(exchange);
            return;
        }
        addCorsHeaders(exchange);
        if (isOptions) {
            exchange.respondEmpty(200);
        } else if (!exchange.target().cleanPath().equals(path)) {
            redirect(exchange);
        } else {
            api.ifPresentOrElse(found -> found.handle(exchange), exchange::respondNotFound);
        }
    }

    private void addCorsHeaders(ServerExchange exchange) {
        if (corsOrigins.contains("*")) {
            addCorsHeaders(exchange.headers(), Headers.ALLOW_ANY_ORIGIN);
            return;
        }
        String origin = exchange.request().getHeaders().get(HttpHeader.ORIGIN);
        if (origin != null && corsOrigins.contains(origin)) {
            addCorsHeaders(exchange.headers(), new HttpField(Headers.ALLOW_ORIGIN, origin));
        }
    }

    private static void addCorsHeaders(HttpFields.Mutable headers, HttpField allowOrigin) {
        headers.add(Headers.ALLOW_HEADERS);
        headers.add(Headers.ALLOW_METHODS);
        headers.add(allowOrigin);
    }

    private static void redirect(ServerExchange exchange) {
        String location = exchange.target().cleanLocation();
        exchange.headers().add(HttpHeader.LOCATION, location);
        switch (exchange.method()) {
            case "GET", "HEAD" -> {
                String page = "<a href=\"" + htmlEscaped(location) + "\">Moved Permanently</a>.\n\n";
                exchange.respondText(301, ContentType.HTML, page);
            }
            default -> exchange.respondEmpty(301);
        }
    }

    private static String htmlEscaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&#34;")
                .replace("'", "&#39;");
    }
}
