/** Certificates and keys as people have them in files. */
@NullMarked
package io.e3fx.launcher.client.tls;

import org.jspecify.annotations.NullMarked;
