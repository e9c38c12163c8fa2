/** The Jetty server: listeners, HTTP/2 settings, routing and the guard against cross-origin requests. */
@NullMarked
package io.e3fx.node.api.http.server;

import org.jspecify.annotations.NullMarked;
