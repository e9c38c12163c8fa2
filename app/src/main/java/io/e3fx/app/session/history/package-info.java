/** Reads earlier versions of keys, and deleted keys. */
@NullMarked
package io.e3fx.app.session.history;

import org.jspecify.annotations.NullMarked;
