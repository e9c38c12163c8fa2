package io.e3fx.app.connect;

import io.e3fx.app.session.connection.Origin;

/**
 * A cluster in Home's Recent list. Immutable.
 *
 * @param addresses comma-separated
 * @param user who has signed in last; empty for nobody
 */
public record RecentCluster(String addresses, String user) {

    public Origin origin() {
        return Origin.at(addresses);
    }
}
