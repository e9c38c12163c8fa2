/** Unsaved edits and the files that store them. */
@NullMarked
package io.e3fx.app.keys.drafts;

import org.jspecify.annotations.NullMarked;
