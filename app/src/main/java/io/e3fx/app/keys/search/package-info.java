/** Cluster-wide search by name, value and TTL, and bookmarks. */
@NullMarked
package io.e3fx.app.keys.search;

import org.jspecify.annotations.NullMarked;
