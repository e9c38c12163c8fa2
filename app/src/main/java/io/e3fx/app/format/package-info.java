/** Detects and decodes binary values, measures values, and warns before a damaging save. Free of side effects. */
@NullMarked
package io.e3fx.app.format;

import org.jspecify.annotations.NullMarked;
