package io.e3fx.keyspace.run;

/** What a cluster shows about whether an interrupted run took place in it. */
public enum Evidence {
    /** The cluster has a write of the run, or the user has confirmed the cluster. */
    CONFIRMED,
    /** The cluster lacks a confirmed write of the run, or had other keys before it. */
    CONTRADICTED,
    /** The cluster could as well be a clone. */
    NONE
}
