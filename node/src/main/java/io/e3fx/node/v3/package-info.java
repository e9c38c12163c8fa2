/**
 * The immutable v3 store: versioned keys, revisions, transactions, compaction and leases.
 *
 * <p>This package uses no I/O, clocks, threads, locks or logging. Applying a {@link io.e3fx.node.v3.V3Request} to a
 * {@link io.e3fx.node.v3.V3Store} returns a new store and leaves the old one valid, so readers need no lock. Names
 * follow etcd's v3 API.
 *
 * <p>Keys are stored in {@link io.e3fx.node.v3.PersistentList}, a custom persistent B+ tree with access by position.
 * Counting the keys in a range only subtracts two positions, and reading a range returns a view rather than a copy.
 *
 * <p>The PCollections classes do not fit. {@code TreePMap} has no access by position, so counting would scan the range.
 * {@code TreePVector} needs too much memory: 40 bytes per element instead of 6, measured with 100,000 keys. That cost
 * is tripled, because each version of a key is in three lists.
 */
@NullMarked
package io.e3fx.node.v3;

import org.jspecify.annotations.NullMarked;
