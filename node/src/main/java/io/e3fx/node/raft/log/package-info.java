/** Storage and crash recovery for the Raft log, term and snapshots, and ordering of the writes that peers request. */
@NullMarked
package io.e3fx.node.raft.log;

import org.jspecify.annotations.NullMarked;
