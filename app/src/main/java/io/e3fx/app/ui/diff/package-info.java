/** Line-by-line comparison and three-way merge of values, with their views. */
@NullMarked
package io.e3fx.app.ui.diff;

import org.jspecify.annotations.NullMarked;
