/** Applies any number of v3 writes in guarded batches, from a log on disk. */
@NullMarked
package io.e3fx.keyspace.run;

import org.jspecify.annotations.NullMarked;
