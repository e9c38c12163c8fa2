/**
 * Storage and crash recovery for the Raft log, term and snapshots. Also makes Ratis handle appends, votes and snapshots
 * from peers one at a time.
 */
@NullMarked
package io.e3fx.node.raft.log;

import org.jspecify.annotations.NullMarked;
