/**
 * Loads the member's TLS identity and client verification rules from the PEM files named by etcd's flags. Independent
 * of Jetty and Ratis.
 */
@NullMarked
package io.e3fx.node.tls;

import org.jspecify.annotations.NullMarked;
