/**
 * Reads and writes etcd's snapshot files: a bbolt database, followed by its SHA-256. {@link io.e3fx.snapshot.SnapshotFile} reads
 * one in revision order, {@link io.e3fx.snapshot.SnapshotIndex} by key, and {@link io.e3fx.snapshot.SnapshotStream} writes one.
 */
@NullMarked
package io.e3fx.snapshot;

import org.jspecify.annotations.NullMarked;
