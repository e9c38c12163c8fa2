/** Measures write rates by prefix and by key. */
@NullMarked
package io.e3fx.app.session.activity;

import org.jspecify.annotations.NullMarked;
