/** The Storage page: what fills the database of a cluster or a snapshot. */
@NullMarked
package io.e3fx.app.cluster.usage;

import org.jspecify.annotations.NullMarked;
