/** Temporary storage for more keys than fit in memory. */
@NullMarked
package io.e3fx.keyspace.disk;

import org.jspecify.annotations.NullMarked;
