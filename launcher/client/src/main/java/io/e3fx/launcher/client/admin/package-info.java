/** The administration of our members beyond etcd's API. */
@NullMarked
package io.e3fx.launcher.client.admin;

import org.jspecify.annotations.NullMarked;
