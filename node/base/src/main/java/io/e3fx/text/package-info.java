/** Durations, sizes and Go literals as text, and suggestions for mistyped words. */
@NullMarked
package io.e3fx.text;

import org.jspecify.annotations.NullMarked;
