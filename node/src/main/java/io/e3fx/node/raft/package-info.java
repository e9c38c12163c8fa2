/**
 * Consensus based on Apache Ratis, which is used only by this package and its subpackages. {@link
 * io.e3fx.node.raft.RaftConsensus} batches commands into the replicated log, applies committed entries, writes and
 * installs snapshots, and communicates with peers. docs/contributing/ratis.md lists the additions to Ratis.
 *
 * <p>The peer port serves only calls between members, not Ratis's client and admin services.
 */
@NullMarked
package io.e3fx.node.raft;

import org.jspecify.annotations.NullMarked;
