/** A Java client of etcd: the values that both APIs share, and the search for a member that answers. */
@NullMarked
package io.e3fx.launcher.client;

import org.jspecify.annotations.NullMarked;
