/** The client interface that both APIs implement, and the members of a cluster. */
@NullMarked
package io.e3fx.client.cluster;

import org.jspecify.annotations.NullMarked;
