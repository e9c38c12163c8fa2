/** The views of the key tree and the directory table, with the clipboard and drag and drop. */
@NullMarked
package io.e3fx.app.keys.browser;

import org.jspecify.annotations.NullMarked;
