/** The keyspace that a plan writes to, and the state of each target in it. */
@NullMarked
package io.e3fx.keyspace.destination;

import org.jspecify.annotations.NullMarked;
