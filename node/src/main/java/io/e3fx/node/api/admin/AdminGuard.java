package io.e3fx.node.api.admin;

import io.e3fx.node.api.http.ServerExchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authorizes admin requests. A caller needs the member's admin token or the credentials of a user with the root role.
 * Requests from web pages are always rejected. Thread-safe and non-blocking.
 */
public final class AdminGuard {
    private static final Logger LOG = LoggerFactory.getLogger(AdminGuard.class);
    private static final String FETCHED_BY_PAGE = "Sec-Fetch-Site";

    private final AdminToken token;
    private final Users users;

    /** Authenticates users who may administer the member. */
    @FunctionalInterface
    public interface Users {
        /** Runs {@code granted} if the request has a root user's name and password; otherwise responds with 401. */
        void require(ServerExchange exchange, Runnable granted);
    }

    /** Creates a guard that falls back to {@code users} for requests without the token. */
    public AdminGuard(AdminToken token, Users users) {
        this.token = token;
        this.users = users;
    }

    /**
     * Runs {@code granted} if the caller is authorized. A request from a web page, or at an address without the admin API, gets 403; any other unauthorized
     * request gets 401 without a reason.
     */
    void require(ServerExchange exchange, Runnable granted) {
        if (!exchange.mayAdminister()) {
            exchange.respondMessage(403, "the admin API is served only at 127.0.0.1");
        } else if (exchange.hasHeader("Origin") || exchange.hasHeader(FETCHED_BY_PAGE)) {
            LOG.debug("admin request from a web page rejected");
            exchange.respondMessage(403, "requests from web pages are not allowed");
        } else if (token.isPresentedBy(exchange)) {
            granted.run();
        } else {
            users.require(exchange, granted);
        }
    }

    /**
     * Runs {@code granted} only if the request has the admin token. Root users are rejected, so that the root user of
     * one API (v2 or v3) cannot gain control of the other.
     */
    void requireToken(ServerExchange exchange, Runnable granted) {
        if (token.isPresentedBy(exchange)) {
            granted.run();
        } else {
            exchange.respondMessage(403, "this request requires the admin token");
        }
    }
}
