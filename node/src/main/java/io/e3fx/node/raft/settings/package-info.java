/** The inputs to the Raft layer: its settings, and listeners for metrics and termination. */
@NullMarked
package io.e3fx.node.raft.settings;

import org.jspecify.annotations.NullMarked;
