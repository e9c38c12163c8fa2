/**
 * Detects and decodes binary values, computes value sizes, and warns before a save that would corrupt a value. Free of
 * side effects.
 */
@NullMarked
package io.e3fx.app.format;

import org.jspecify.annotations.NullMarked;
