/**
 * Loads the member's TLS identity and client verification rules from the PEM files named by etcd's flags. Independent
 * of Jetty and Ratis.
 *
 * <p>These differences from etcd are deliberate, besides those in docs/members.md:
 * <ul>
 * <li>If a renewed certificate and key are unreadable or do not match, the previous ones stay in use.
 * <li>A member does not start with an empty CA file or an unreadable CRL, or if {@code --peer-auto-tls} is combined
 *     with a flag that authenticates peers.
 * <li>A client certificate identifies a user only by its own common name, never by its CA's.
 * <li>Plain HTTP on a TLS port gets 400, and only the cipher suites of the JDK are accepted.
 * </ul>
 */
@NullMarked
package io.e3fx.node.tls;

import org.jspecify.annotations.NullMarked;
