/**
 * The replicated state machine. {@link io.e3fx.node.machine.State} is the immutable state, which only a {@link
 * io.e3fx.node.machine.Command} can change. Also contains their codecs and {@link io.e3fx.node.machine.Consensus}, the
 * interface through which the rest of the node proposes and reads.
 */
@NullMarked
package io.e3fx.node.machine;

import org.jspecify.annotations.NullMarked;
