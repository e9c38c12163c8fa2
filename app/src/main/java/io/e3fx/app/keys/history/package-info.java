/** Browsing and restoring earlier versions of keys, as far back as the cluster's history goes. */
@NullMarked
package io.e3fx.app.keys.history;

import org.jspecify.annotations.NullMarked;
