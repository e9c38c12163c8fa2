/** Checks passwords and tokens for all APIs. */
@NullMarked
package io.e3fx.node.api.http.auth;

import org.jspecify.annotations.NullMarked;
