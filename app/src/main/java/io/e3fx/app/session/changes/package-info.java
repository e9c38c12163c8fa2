/** The stored log of My changes, for each connection. {@code keys.changes} shows it. */
@NullMarked
package io.e3fx.app.session.changes;

import org.jspecify.annotations.NullMarked;
