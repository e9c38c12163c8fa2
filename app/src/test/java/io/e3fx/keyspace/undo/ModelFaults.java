package io.e3fx.keyspace.undo;

import io.e3fx.app.CuttableProxy;
import java.util.regex.Pattern;

/**
 * Injects one network fault into an operation of the app, and lets a second client write while the app waits for the
 * affected response. Thread-safe.
 */
final class ModelFaults {

    enum Kind {
        NONE,
        DROP_REQUEST,
        DROP_RESPONSE,
        /** The request arrives late, just before one of the app's next four requests. */
        DELAY_REQUEST,
        /** The request arrives after the operation has ended. */
        DELAY_PAST_END
    }

    /**
     * Matches the remaining TTL in a protobuf-encoded LeaseTimeToLiveResponse. The proxy replaces that TTL with 0, so
     * that this test's leases always seem about to expire but never do, like short leases that are kept alive.
     */
    private static final Pattern REMAINING_TTL =
            Pattern.compile("\\x18[\\x01-\\x7f](?=\\x20\\x%02x)".formatted(ModelRun.LEASE_SECONDS));

    private final CuttableProxy proxy;
    private Kind kind = Kind.NONE;
    private String marker = "";
    private int skippedRequests;
    private Runnable concurrently = () -> {};
    private boolean dropsResponse;
    private int requestsUntilDelivery = -1;
    private int injectedCount;

    ModelFaults(CuttableProxy proxy) {
        this.proxy = proxy;
        proxy.interceptRequests(this::request);
        proxy.dropResponseIf(this::response);
        proxy.editResponses(bytes -> REMAINING_TTL.matcher(bytes).replaceAll("\u0018\u0000"));
    }

    /**
     * Injects the fault into a request that contains {@code text}, after letting {@code skipped} such requests pass.
     */
    synchronized void arm(Kind fault, String text, int skipped, Runnable action) {
        kind = fault;
        marker = text;
        skippedRequests = skipped;
        concurrently = action;
    }

    /** Stops injecting faults, and delivers any delayed request. */
    synchronized void disarm() {
        kind = Kind.NONE;
        dropsResponse = false;
        requestsUntilDelivery = -1;
        proxy.deliverDelayed();
    }

    synchronized int injectedCount() {
        return injectedCount;
    }

    private synchronized CuttableProxy.ProxyAction request(String bytes) {
        if (!bytes.contains(marker)) {
            return CuttableProxy.ProxyAction.FORWARD;
        }
        if (requestsUntilDelivery-- == 0) {
            proxy.deliverDelayed();
        }
        if (kind == Kind.NONE || skippedRequests-- > 0) {
            return CuttableProxy.ProxyAction.FORWARD;
        }
        Kind fault = kind;
        kind = Kind.NONE;
        injectedCount++;
        if (fault == Kind.DROP_RESPONSE) {
            dropsResponse = true;
            return CuttableProxy.ProxyAction.FORWARD;
        }
        concurrently.run();
        requestsUntilDelivery = fault == Kind.DELAY_REQUEST ? injectedCount % 4 : -1;
        return fault == Kind.DROP_REQUEST ? CuttableProxy.ProxyAction.DROP : CuttableProxy.ProxyAction.DELAY;
    }

    private synchronized boolean response() {
        if (!dropsResponse) {
            return false;
        }
        dropsResponse = false;
        concurrently.run();
        return true;
    }
}
