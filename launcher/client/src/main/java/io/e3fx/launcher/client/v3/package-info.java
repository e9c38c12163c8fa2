/** A client of etcd's v3 API, which shows its keys as those of a tree. */
@NullMarked
package io.e3fx.launcher.client.v3;

import org.jspecify.annotations.NullMarked;
