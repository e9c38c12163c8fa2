/**
 * The interface between a cluster's page and its features: the cluster, its status, and places for commands and panes.
 */
@NullMarked
package io.e3fx.app.page;

import org.jspecify.annotations.NullMarked;
