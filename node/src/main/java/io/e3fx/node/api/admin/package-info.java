/**
 * Member administration beyond etcd's API: Raft status, leadership transfer, snapshots and fault injection. Requires
 * the admin token or the root role (docs/members.md).
 */
@NullMarked
package io.e3fx.node.api.admin;

import org.jspecify.annotations.NullMarked;
