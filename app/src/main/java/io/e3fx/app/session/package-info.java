/** One connection to a cluster: requests, the watch loop and member polling. Does not depend on JavaFX. */
@NullMarked
package io.e3fx.app.session;

import org.jspecify.annotations.NullMarked;
