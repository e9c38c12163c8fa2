/** A Java client for etcd: the types that both APIs share, and endpoint failover. */
@NullMarked
package io.e3fx.launcher.client;

import org.jspecify.annotations.NullMarked;
