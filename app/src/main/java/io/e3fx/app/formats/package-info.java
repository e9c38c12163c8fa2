/** Format detection, validation, reformatting and syntax highlighting of values. Free of side effects. */
@NullMarked
package io.e3fx.app.formats;

import org.jspecify.annotations.NullMarked;
