/**
 * Cluster membership as immutable values: the cluster ID and the members' IDs, names and URLs. Uses no I/O and no
 * clock.
 */
@NullMarked
package io.e3fx.node.cluster;

import org.jspecify.annotations.NullMarked;
