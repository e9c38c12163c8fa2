/**
 * Expiry of v3 leases. The set of leases is replicated, but only the leader tracks their deadlines, in memory. It
 * revokes expired leases through the log.
 */
@NullMarked
package io.e3fx.node.lease;

import org.jspecify.annotations.NullMarked;
