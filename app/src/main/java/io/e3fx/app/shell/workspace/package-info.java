/** The content of one cluster's tab, assembled from the features. */
@NullMarked
package io.e3fx.app.shell.workspace;

import org.jspecify.annotations.NullMarked;
