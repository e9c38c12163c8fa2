/** The step-by-step check that a cluster can be reached and used. */
@NullMarked
package io.e3fx.app.session.check;

import org.jspecify.annotations.NullMarked;
