/**
 * Runs the same scripts with etcdctl and {@code e3fx ctl}, on etcd and on e3fx members. Output and exit statuses must
 * match. The scripts are in the resource directory {@code etcdctl}.
 */
@NullMarked
package io.e3fx.launcher.etcdctl;

import org.jspecify.annotations.NullMarked;
