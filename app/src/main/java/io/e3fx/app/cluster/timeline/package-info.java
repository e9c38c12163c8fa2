/** The last hour of a cluster: roles, elections, faults, gaps without writes, and charts. */
@NullMarked
package io.e3fx.app.cluster.timeline;

import org.jspecify.annotations.NullMarked;
