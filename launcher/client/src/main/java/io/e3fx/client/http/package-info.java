/** The HTTP/1.1 transport and JSON response parsing, also used for the v3 JSON gateway. */
@NullMarked
package io.e3fx.client.http;

import org.jspecify.annotations.NullMarked;
