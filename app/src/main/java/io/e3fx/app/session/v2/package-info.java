/** What the error codes of the v2 API mean to a user. */
@NullMarked
package io.e3fx.app.session.v2;

import org.jspecify.annotations.NullMarked;
