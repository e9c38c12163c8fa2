/** The Leases page. In the v3 API, a key gets its TTL from a lease. */
@NullMarked
package io.e3fx.app.cluster.leases;

import org.jspecify.annotations.NullMarked;
