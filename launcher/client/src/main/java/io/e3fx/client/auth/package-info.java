/** Users, roles and permissions. */
@NullMarked
package io.e3fx.client.auth;

import org.jspecify.annotations.NullMarked;
