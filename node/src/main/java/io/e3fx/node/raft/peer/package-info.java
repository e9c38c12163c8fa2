/** The peer protocol: message types, senders and handlers. */
@NullMarked
package io.e3fx.node.raft.peer;

import org.jspecify.annotations.NullMarked;
