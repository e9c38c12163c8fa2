/** Finds the members of a cluster and observes their state. */
@NullMarked
package io.e3fx.client.members;

import org.jspecify.annotations.NullMarked;
