/** Runs maintenance operations and selects the members for them. */
@NullMarked
package io.e3fx.app.session.maintenance;

import org.jspecify.annotations.NullMarked;
