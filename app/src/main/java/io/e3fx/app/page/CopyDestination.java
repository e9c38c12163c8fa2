package io.e3fx.app.page;

import io.e3fx.app.session.connection.ConnectionSettings;

/**
 * A keyspace of an open cluster that can receive a copy. Its page need not exist yet.
 *
 * @param tab the page that the cluster's tab showed when the command started
 * @param name the title of that tab, and whether it is production
 * @param apiName the label of the keyspace
 */
public record CopyDestination(ShownCluster tab, String name, String apiName, ConnectionSettings access) {}
