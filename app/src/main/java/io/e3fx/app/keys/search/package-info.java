/** Cluster-wide search by name, value and TTL. The search itself is pure; the view-model runs it. */
@NullMarked
package io.e3fx.app.keys.search;

import org.jspecify.annotations.NullMarked;
