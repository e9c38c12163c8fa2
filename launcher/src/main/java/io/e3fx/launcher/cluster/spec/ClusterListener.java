package io.e3fx.launcher.cluster.spec;

/** Receives the events of a local cluster. */
@FunctionalInterface
public interface ClusterListener {

    /**
     * Handles an event. Calls are sequential and in event order, but may come from different threads. Must return
     * quickly and must not call back into the cluster.
     */
    void onEvent(ClusterEvent event);
}
