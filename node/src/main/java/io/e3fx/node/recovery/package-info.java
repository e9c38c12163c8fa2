/** Recovers the v3 state from an etcd member's databases and WAL. It runs in a process of its own. */
@NullMarked
package io.e3fx.node.recovery;

import org.jspecify.annotations.NullMarked;
