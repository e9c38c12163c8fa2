/** Manages a cluster's users, roles and permissions, and enables or disables authentication. */
@NullMarked
package io.e3fx.app.cluster.auth;

import org.jspecify.annotations.NullMarked;
