/** The Timeline section: a cluster's roles, elections, faults, write outages and metrics in the last hour. */
@NullMarked
package io.e3fx.app.cluster.timeline;

import org.jspecify.annotations.NullMarked;
