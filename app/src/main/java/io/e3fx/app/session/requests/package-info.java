/** The log of sent requests, and requests that the user writes by hand. */
@NullMarked
package io.e3fx.app.session.requests;

import org.jspecify.annotations.NullMarked;
