/** Loads TLS certificates and keys from files. */
@NullMarked
package io.e3fx.client.tls;

import org.jspecify.annotations.NullMarked;
