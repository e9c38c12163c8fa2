/**
 * The immutable v2 data: the keyspace ({@link io.e3fx.node.v2.V2Store}: directories, files, indexes, expirations and
 * event history), and users, roles and permissions ({@link io.e3fx.node.v2.Auth}).
 *
 * <p>This package uses no I/O, clocks, threads, locks or logging, and sees passwords only as bcrypt hashes. Each
 * operation returns a new value and leaves the old one valid, so readers need no lock.
 */
@NullMarked
package io.e3fx.node.v2;

import org.jspecify.annotations.NullMarked;
