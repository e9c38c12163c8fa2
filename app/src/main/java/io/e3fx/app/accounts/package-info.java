/** Manages a cluster's users, roles and permissions, and enables or disables authentication. */
@NullMarked
package io.e3fx.app.accounts;

import org.jspecify.annotations.NullMarked;
