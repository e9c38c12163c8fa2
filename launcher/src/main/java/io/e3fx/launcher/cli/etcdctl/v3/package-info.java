/**
 * {@code e3fx etcdctl}: the commonly used v3 commands of etcdctl. {@link io.e3fx.launcher.cli.etcdctl.v3.CtlV3} is the
 * entry point; there is one class per command family, and one table of flags.
 *
 * <p>These differences from etcdctl are deliberate, besides those in docs/commands.md:
 * <ul>
 * <li>{@code --cluster} omits a member's Unix sockets, and {@code endpoint health} fails during an alarm, as in 3.5.
 * <li>{@code snapshot save} replaces its file only after it has verified the download. {@code snapshot status} counts
 *     as etcd 3.4 and 3.5 do, including old revisions, and verifies the checksum.
 * <li>{@code watch -i} opens a stream for each watch, so the events of different watches may print out of order.
 * <li>A running {@code watch} waits for the cluster without a time limit. It exits with 5 if its revision has been
 *     compacted, and with 1 if it finds an earlier revision or another cluster.
 * <li>{@code lock}, {@code elect} and {@code lease keep-alive} give up when no renewal has succeeded for a whole TTL.
 * </ul>
 */
@NullMarked
package io.e3fx.launcher.cli.etcdctl.v3;

import org.jspecify.annotations.NullMarked;
