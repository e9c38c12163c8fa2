package io.e3fx.node.api.admin;

import io.e3fx.node.api.http.ServerExchange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets callers administer a member who show its token, or the name and password of a user with all rights; never a web page,
 * whatever it shows. Thread-safe; nothing here blocks.
 */
public final class AdminGuard {
    private static final Logger LOG = LoggerFactory.getLogger(AdminGuard.class);
    private static final String FETCHED_BY_PAGE = "Sec-Fetch-Site";

    private final AdminToken token;
    private final Users users;

    /** Checks users that may administer the member, too. */
    @FunctionalInterface
    public interface Users {
        /** Runs {@code granted} for a caller with the right name and password, and answers 401 to all others. */
        void require(ServerExchange exchange, Runnable granted);
    }

    /** Asks the users where there is no token. */
    public AdminGuard(AdminToken token, Users users) {
        this.token = token;
        this.users = users;
    }

    /** Runs {@code granted}; or answers 403 to a web page, and 401 to all others without saying what was wrong. */
    void require(ServerExchange exchange, Runnable granted) {
        if (exchange.hasHeader("Origin") || exchange.hasHeader(FETCHED_BY_PAGE)) {
            LOG.debug("admin request from a web page rejected");
            exchange.answerMessage(403, "requests from web pages are not allowed");
        } else if (token.isPresentedBy(exchange)) {
            granted.run();
        } else {
            users.require(exchange, granted);
        }
    }
}
