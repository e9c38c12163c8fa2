/** Records the keys and leases of a temporary cluster, and returns the cluster to them between tests. */
@NullMarked
package io.e3fx.launcher.reset;

import org.jspecify.annotations.NullMarked;
