/** The directories and name rules of the v2 API, for plans and undo. */
@NullMarked
package io.e3fx.keyspace.v2;

import org.jspecify.annotations.NullMarked;
