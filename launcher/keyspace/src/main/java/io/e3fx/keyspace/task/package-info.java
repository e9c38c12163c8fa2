/** Applies mutations as cancellable tasks, and reports what they did. */
@NullMarked
package io.e3fx.keyspace.task;

import org.jspecify.annotations.NullMarked;
