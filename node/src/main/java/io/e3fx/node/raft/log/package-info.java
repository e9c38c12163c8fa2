/**
 * Storage and crash recovery for the Raft log, term and snapshots. This package also ensures that Ratis handles only
 * one peer request (append, vote or snapshot) at a time.
 */
@NullMarked
package io.e3fx.node.raft.log;

import org.jspecify.annotations.NullMarked;
