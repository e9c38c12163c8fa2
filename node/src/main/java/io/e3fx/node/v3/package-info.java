/**
 * The immutable v3 store: versioned keys, revisions, transactions, compaction and leases.
 *
 * <p>This package uses no I/O, clocks, threads, locks or logging. Applying a {@link io.e3fx.node.v3.V3Request} to a
 * {@link io.e3fx.node.v3.V3Store} returns a new store and leaves the old one valid, so readers need no lock. Names
 * follow etcd's v3 API.
 *
 * <p>Keys are stored in {@link io.e3fx.node.v3.PersistentList}, a custom persistent B+ tree. A range's count is the
 * distance between two positions, and its result is a view rather than a copy. pcollections' {@code TreePMap} has no
 * positional access, so counting would scan the range. {@code TreePVector} has positional access, but with 100,000 keys
 * it used 40 bytes per element instead of 6, and each version is in three lists.
 */
@NullMarked
package io.e3fx.node.v3;

import org.jspecify.annotations.NullMarked;
