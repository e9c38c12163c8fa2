/** The app's glyphs as SVG path data, and the application icon in several sizes. */
@NullMarked
package io.e3fx.icons;

import org.jspecify.annotations.NullMarked;
