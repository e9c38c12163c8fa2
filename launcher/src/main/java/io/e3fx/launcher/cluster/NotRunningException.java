package io.e3fx.launcher.cluster;

/** The cluster does not run, and the request needs a running one. */
public final class NotRunningException extends ClusterException {

    private static final long serialVersionUID = 1L;

    NotRunningException(String cluster) {
        super("cluster '" + cluster + "' is not running: start it with 'e3fx up"
                + (cluster.equals(ClusterHome.DEFAULT_CLUSTER) ? "" : " " + cluster) + "'");
    }
}
