/** Member-local statistics, such as peer traffic and client reads. Nothing here is replicated. */
@NullMarked
package io.e3fx.node.stats;

import org.jspecify.annotations.NullMarked;
