/** Certificates and keys in PEM files. */
@NullMarked
package io.e3fx.pem;

import org.jspecify.annotations.NullMarked;
