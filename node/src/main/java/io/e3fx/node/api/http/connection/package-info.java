/** Extensions of Jetty's connections that detect disconnects and control socket writes. */
@NullMarked
package io.e3fx.node.api.http.connection;

import org.jspecify.annotations.NullMarked;
