package io.e3fx.app.page;

/**
 * A notification about a cluster.
 *
 * @param open shows the details, after the cluster's page has been brought to the front
 * @param markSeen runs when the user has opened or closed the notice
 */
public record Notice(String message, Runnable open, Runnable markSeen) {}
