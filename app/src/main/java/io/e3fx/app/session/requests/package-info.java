/** Logs the requests that the app sends, and supports requests that the user writes by hand. */
@NullMarked
package io.e3fx.app.session.requests;

import org.jspecify.annotations.NullMarked;
