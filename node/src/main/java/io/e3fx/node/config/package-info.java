/**
 * Turns flags, environment variables and a configuration file into an immutable {@link io.e3fx.node.config.NodeConfig}.
 * No other package reads these sources. The only I/O is reading the file. Every error is a {@link
 * io.e3fx.node.config.ConfigException} with a message and an exit status.
 *
 * <p>{@link io.e3fx.node.config.Flags} is the table of all flags. Each source ({@link io.e3fx.node.config.CommandLine},
 * {@link io.e3fx.node.config.Environment}, {@link io.e3fx.node.config.ConfigFile}) validates values with the flag's
 * {@link io.e3fx.node.config.FlagType} and stores them in {@link io.e3fx.node.config.FlagValues}. The remaining code
 * does not depend on the source.
 *
 * <p>These differences from etcd are deliberate, besides those in docs/members.md:
 * <ul>
 * <li>{@code --listen-client-urls} still serves HTTP when {@code --listen-client-http-urls} is set.
 * <li>{@code --max-learners} is enforced only by the member that receives the request.
 * <li>{@code --initial-cluster} defaults to this member. URLs are compared as text, without DNS lookups.
 * <li>Numbers are always decimal, and {@code --cors} origins need no port.
 * <li>A JWT {@code priv-key} for ECDSA or EdDSA also needs {@code pub-key}.
 * <li>A {@code unix://} URL replaces only a stale socket, and cannot be a peer URL.
 * <li>A URL with a user, query or fragment is rejected, and so are {@code http} and {@code https} on one port.
 * <li>A file may have any scalar type, and durations with a unit. An unknown or duplicate key, a certificate key
 *     outside its section, a second document and invalid UTF-8 are rejected, because etcd serves without TLS if
 *     {@code client-transport-security} is misspelled.
 * <li>The warning about an unknown variable omits its value, which may be a password. {@code ETCD_VERSION} is ignored.
 * <li>An unusable metrics URL, JWT key, peer client certificate, TLS version, interval, compaction setting or feature
 *     gate is ignored, mostly with a warning. So is an experimental flag beside its newer name.
 * </ul>
 */
@NullMarked
package io.e3fx.node.config;

import org.jspecify.annotations.NullMarked;
