/** The journal of writes, with undo and redo. */
@NullMarked
package io.e3fx.keyspace.undo;

import org.jspecify.annotations.NullMarked;
