/** The stored log of what the user has changed through each connection. */
@NullMarked
package io.e3fx.app.session.changes;

import org.jspecify.annotations.NullMarked;
