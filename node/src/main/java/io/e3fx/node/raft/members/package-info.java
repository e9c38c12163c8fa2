/** Manages cluster membership, the Raft voters, and which members may campaign. */
@NullMarked
package io.e3fx.node.raft.members;

import org.jspecify.annotations.NullMarked;
