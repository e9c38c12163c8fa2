/** Tabs for the open keys and directories of one cluster, and their drafts. */
@NullMarked
package io.e3fx.app.keys.tabs;

import org.jspecify.annotations.NullMarked;
